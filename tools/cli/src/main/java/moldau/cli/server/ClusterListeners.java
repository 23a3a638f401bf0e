package moldau.cli.server;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.broker.config.BrokerSettings;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.ClusterAdmin;

/// Checks that a joining node has the cluster's listeners. Clients and followers use the same listener name on every
/// broker, so they could not reach the partitions of a node that lacks it.
final class ClusterListeners {
    private static final String OPEN = BrokerSettings.LISTENERS.key();
    private static final String ADVERTISED = BrokerSettings.ADVERTISED_LISTENERS.key();
    private static final String OF_CONTROLLERS = BrokerSettings.CONTROLLER_LISTENER_NAMES.key();

    private ClusterListeners() {}

    /// A listener that only some of the brokers have serves those brokers alone, and is not expected.
    ///
    /// @param own the new node's `listeners`, or only their names
    /// @throws Failure if the new node lacks a listener that all these brokers advertise
    static void expectIn(String own, ClusterAdmin admin, List<Integer> brokers) {
        if (brokers.isEmpty()) return;
        Set<String> lacking = advertised(admin, brokers.getFirst());
        for (int id : brokers.subList(1, brokers.size())) lacking.retainAll(advertised(admin, id));
        lacking.removeAll(names(own));
        if (lacking.isEmpty()) return;
        throw Failure.of(Exit.FAILED, "M-2022 CANNOT_JOIN", "the cluster's brokers have listeners that this node would"
                + " lack, so nobody could reach its partitions through them: " + String.join(", ", lacking))
                .hint("give it a file", "copy a broker's server.properties, and change node.id and the addresses")
                .hint("then format it", "kafka-storage.sh format --no-initial-controllers -t CLUSTER_ID -c FILE")
                .hint("and start it", "moldau server start -c FILE");
    }

    /// Returns the names of a broker's advertised listeners from its effective config, which can change dynamically.
    private static Set<String> advertised(ClusterAdmin admin, int broker) {
        var values = new HashMap<String, String>();
        for (var each : admin.configs().of(AdminConfigs.BROKER, Integer.toString(broker),
                List.of(OPEN, ADVERTISED, OF_CONTROLLERS))) {
            if (each.value() != null && !each.value().isBlank()) values.put(each.name(), each.value());
        }
        Set<String> names = names(values.getOrDefault(ADVERTISED, values.getOrDefault(OPEN, "")));
        names.removeAll(names(values.getOrDefault(OF_CONTROLLERS, "")));
        return names;
    }

    private static Set<String> names(String listeners) {
        return new TreeSet<>(Arrays.stream(listeners.split(","))
                .map(each -> each.replaceFirst("://.*", "").strip().toUpperCase(Locale.ROOT))
                .filter(each -> !each.isEmpty()).toList());
    }
}
