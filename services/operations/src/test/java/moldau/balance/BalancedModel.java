package moldau.balance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntSupplier;
import moldau.balance.ModelCluster.Node;
import moldau.balance.ModelCluster.Part;
import moldau.balance.plan.BalancePolicy;
import moldau.balance.plan.MoveReason;
import moldau.balance.plan.PlannedMove;
import moldau.client.TopicPartition;

/// The real [Balancer] at work on a [ModelCluster]. Every order is checked against the invariants of balancing.
final class BalancedModel {
    static final long MINUTE_MS = 60_000;
    static final int ALL_STEPS = 5;

    final ModelCluster cluster = new ModelCluster();
    final Map<String, String> settings = new HashMap<>(Map.of(BalancePolicy.MODE, "act"));
    /// Every move that has started.
    final List<PlannedMove> moves = new ArrayList<>();
    /// The reassignments that an operator has started.
    final Set<TopicPartition> ofOperator = new HashSet<>();
    Balancer balancer = new Balancer();
    /// How far the orders of each step get.
    IntSupplier delivery = () -> ALL_STEPS;
    private final Map<Integer, Long> downSinceMs = new HashMap<>();

    void stop(int node) {
        cluster.nodes.get(node).isUp = false;
        downSinceMs.putIfAbsent(node, cluster.nowMs);
    }

    void start(int node) {
        cluster.nodes.get(node).isUp = true;
    }

    void reassignByHand(Part part, List<Integer> to) {
        cluster.reassign(part, to);
        ofOperator.add(part.name);
    }

    void run(long ms) {
        for (long endMs = cluster.nowMs + ms; cluster.nowMs < endMs;) step();
    }

    void step() {
        downSinceMs.keySet().removeIf(each -> cluster.nodes.get(each) instanceof Node it && it.isUp);
        ofOperator.removeIf(each -> cluster.parts.get(each).target == null);
        BalancePolicy policy = BalancePolicy.of(key -> cluster.settingsOf("").getOrDefault(key, settings.get(key)));
        MoveOrders orders = balancer.see(cluster.layout(), policy, true, cluster.nowMs, cluster.nowMs);
        for (TopicPartition each : orders.cancel()) assertTrue(!ofOperator.contains(each), "I82: cancelled " + each);
        for (PlannedMove each : orders.start()) check(each, policy);
        orders.reorder().forEach(this::checkReordered);
        int steps = delivery.getAsInt();
        cluster.carryOut(orders, steps);
        if (steps > 3) {
            moves.addAll(orders.start());
            for (PlannedMove each : orders.start()) checkStarted(each, policy);
        }
        cluster.pass(balancer.isBusy() ? 10_000 : 30_000);
    }

    private void check(PlannedMove move, BalancePolicy policy) {
        Part part = cluster.parts.get(move.partition());
        assertNull(part.target, () -> "I82: touched a running reassignment: " + move);
        assertEquals(part.replicas.size(), Set.copyOf(move.to()).size(), () -> "I80: replication factor: " + move);
        boolean isHealing = move.reason() == MoveReason.LOST_REPLICA;
        assertTrue(isHealing || move.copies() == 0
                || !cluster.settingsOf(part.name.topic()).containsKey(BalancePolicy.PINNED),
                () -> "I82: pinned: " + move);
        assertTrue(!isTooManyAway(), () -> "I84: too many brokers are away: " + move);
        for (int each : move.removing()) {
            boolean isLost = cluster.nowMs - downSinceMs.getOrDefault(each, cluster.nowMs) >= policy.lostBrokerMs();
            assertTrue(cluster.nodes.get(each).isUp || isLost, () -> "I84: the broker is not lost yet: " + move);
        }
        for (int each : move.adding()) assertTrue(cluster.nodes.get(each).isUp, () -> "I80: target is away: " + move);
        assertTrue(racks(running(move.to())) >= racks(running(move.from())), () -> "I80: loses a rack: " + move);
        if (isHealing && racks(move.to()) < racks(move.from())) {
            for (Node each : cluster.nodes.values()) {
                boolean isRoomy = each.otherBytes.length == 1 && cluster.used(each.id, 0) < each.diskBytes / 4;
                boolean addsRack = move.to().stream().noneMatch(id -> cluster.nodes.get(id).rack.equals(each.rack));
                assertTrue(!(each.isUp && isRoomy && addsRack),
                        () -> "I80: broker " + each.id + " has the rack: " + move);
            }
        }
    }

    private void checkReordered(PlannedMove move) {
        Part part = cluster.parts.get(move.partition());
        assertFalse(ofOperator.contains(part.name), () -> "I82: reordered an operator's reassignment: " + move);
        assertEquals(Set.copyOf(part.target == null ? part.replicas : part.target), Set.copyOf(move.to()), "I80");
    }

    private void checkStarted(PlannedMove move, BalancePolicy policy) {
        Part part = cluster.parts.get(move.partition());
        for (int id : move.adding()) {
            assertTrue(cluster.isThrottled(part, ThrottleSettings.FOLLOWER_REPLICAS, id)
                    && cluster.isThrottled(part, ThrottleSettings.LEADER_REPLICAS, part.leader), () -> "I85: " + move);
            int disk = part.copies.get(id).disk;
            long used = cluster.used(id, disk);
            int large = 0;
            for (Part other : cluster.parts.values()) {
                if (!other.adding().contains(id) || ofOperator.contains(other.name)) continue;
                if (other.copies.get(id).disk == disk) used += other.bytes - other.copies.get(id).bytes;
                if (other.bytes > 2 * ModelCluster.MB) large++;
            }
            double use = (double) used / cluster.nodes.get(id).diskBytes;
            assertTrue(use <= (move.reason() == MoveReason.LOST_REPLICA ? 0.9 : 0.8), () -> "I81: " + use + " " + move);
            assertTrue(large <= policy.movesPerBroker(), () -> "I85: too many at once: " + move);
        }
    }

    boolean isTooManyAway() {
        var away = new HashSet<Integer>();
        for (Part each : cluster.parts.values()) away.addAll(each.replicas);
        List<Integer> up = running(List.copyOf(cluster.nodes.keySet()));
        up.forEach(away::remove);
        var all = new ArrayList<>(up);
        all.addAll(away);
        return 3 * away.size() > all.size() || racks(all) - racks(up) > 1;
    }

    List<Integer> running(List<Integer> nodes) {
        return nodes.stream().filter(each -> cluster.nodes.get(each).isUp).toList();
    }

    long racks(List<Integer> nodes) {
        return nodes.stream().map(each -> cluster.nodes.get(each).rack).distinct().count();
    }

    /// The settings that belong to throttles, by topic.
    Map<String, String> throttles() {
        var found = new HashMap<String, String>();
        cluster.settings.forEach((name, its) -> its.forEach((key, value) -> {
            if ((key.contains("throttle") || key.startsWith("replica.alter")) && !value.isEmpty()) {
                found.put(name + " " + key, value);
            }
        }));
        return found;
    }
}
