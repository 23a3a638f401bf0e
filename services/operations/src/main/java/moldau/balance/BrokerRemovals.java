package moldau.balance;

import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import moldau.balance.plan.BalancePolicy;
import moldau.balance.plan.ClusterLayout;
import moldau.client.engine.admin.AdminConfigs;

/// Keeps the lists of drained and removed brokers, and ends the removal of a broker.
///
/// A broker that is running registers again as soon as it is unregistered. So `moldau broker remove` leaves such a
/// broker empty, cordoned and listed as removed, and the broker is unregistered when it has stopped.
final class BrokerRemovals {
    static final String CORDONED = "cordoned.log.dirs";

    private BrokerRemovals() {}

    /// Unregisters the removed brokers that have stopped, and takes brokers that are gone off both lists, so that a new
    /// broker with the same id gets its share.
    static void tidy(ClusterLayout layout, BalancePolicy policy, Set<Integer> stopped, MoveOrders orders) {
        for (int id : policy.removed()) {
            if (stopped.contains(id) && isRegistered(layout, id) && layout.heldBy(id).isEmpty()) unregister(id, orders);
        }
        keepRegistered(layout, BalancePolicy.DRAINED, policy.drained(), orders);
        keepRegistered(layout, BalancePolicy.REMOVED, policy.removed(), orders);
    }

    /// Uncordons a broker and then unregisters it. Its settings outlive its registration, but cannot be changed without
    /// one.
    static void unregister(int broker, MoveOrders orders) {
        liftCordon(broker, orders);
        orders.unregister().add(broker);
    }

    static void liftCordon(int broker, MoveOrders orders) {
        MoveOrders.set(orders.tidy(), AdminConfigs.BROKER, Integer.toString(broker), CORDONED, null);
    }

    /// Removes a broker from the lists of drained and removed brokers.
    static void unlist(int broker, BalancePolicy policy, MoveOrders orders) {
        unlist(broker, BalancePolicy.DRAINED, policy.drained(), orders);
        unlist(broker, BalancePolicy.REMOVED, policy.removed(), orders);
    }

    private static void unlist(int broker, String key, Set<Integer> listed, MoveOrders orders) {
        var left = new TreeSet<>(listed);
        if (left.remove(broker)) MoveOrders.set(orders.tidy(), AdminConfigs.BROKER, "", key, text(left));
    }

    private static void keepRegistered(ClusterLayout layout, String key, Set<Integer> listed, MoveOrders orders) {
        var left = new TreeSet<>(listed);
        if (left.removeIf(each -> !isRegistered(layout, each)) && layout.clusterSettings().containsKey(key)) {
            MoveOrders.set(orders.tidy(), AdminConfigs.BROKER, "", key, text(left));
        }
    }

    /// Returns null for an empty list.
    static String text(Set<Integer> brokers) {
        return brokers.isEmpty() ? null : brokers.stream().map(String::valueOf).collect(Collectors.joining(","));
    }

    private static boolean isRegistered(ClusterLayout layout, int id) {
        return layout.brokers().get(id) instanceof ClusterLayout.Broker it
                && it.presence() != ClusterLayout.Presence.UNREGISTERED;
    }
}
