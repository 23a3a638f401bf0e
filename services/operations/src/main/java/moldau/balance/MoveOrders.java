package moldau.balance;

import java.util.ArrayList;
import java.util.List;
import moldau.balance.plan.PlannedMove;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.ConfigOp;
import moldau.wire.message.IncrementalAlterConfigsRequest.Config;
import moldau.wire.message.IncrementalAlterConfigsRequest.Resource;

/// What to ask of the cluster after one survey, in this order.
///
/// @param history the new value of [MoveHistory#SETTING]
/// @param tidy the settings to remove
/// @param throttle the settings that must be in force before a copy starts
/// @param places the log directories of the replicas that `start` adds. A broker would choose the directory with the
///     fewest replicas, however full it is.
/// @param reorder running moves that get another preferred leader
/// @param elect the partitions whose preferred leader should lead
/// @param unregister the brokers whose removal is complete
public record MoveOrders(
        List<Resource> history, List<Resource> tidy, List<TopicPartition> cancel, List<Resource> throttle,
        List<Place> places, List<PlannedMove> start, List<PlannedMove> reorder, List<TopicPartition> elect,
        List<Integer> unregister) {

    public record Place(TopicPartition partition, int broker, String directory) {}

    static MoveOrders empty() {
        return new MoveOrders(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>(),
                new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    }

    public boolean isEmpty() {
        return history.isEmpty() && tidy.isEmpty() && cancel.isEmpty() && throttle.isEmpty() && start.isEmpty()
                && reorder.isEmpty() && elect.isEmpty() && unregister.isEmpty();
    }

    /// Adds a change of a setting. A request must name each resource only once.
    ///
    /// @param value null to remove the setting
    static void set(List<Resource> to, byte type, String name, String key, String value) {
        add(to, type, name, new Config(key, value == null ? ConfigOp.DELETE : ConfigOp.SET, value));
    }

    static void add(List<Resource> to, byte type, String name, Config change) {
        for (Resource each : to) {
            if (each.resourceType() != type || !each.resourceName().equals(name)) continue;
            each.configs().add(change);
            return;
        }
        to.add(new Resource(type, name, new ArrayList<>(List.of(change))));
    }
}
