package moldau.status;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import moldau.client.Admin;
import moldau.client.Consumer;
import moldau.client.TopicPartition;
import moldau.wire.message.DescribeClusterResponse;

/// Computes the lag per partition of the groups that one broker coordinates. If every node reports its own groups, each
/// group is reported exactly once.
public final class GroupLag {
    /// @param offset the committed offset; -1 if there is none
    /// @param records the lag in records
    /// @param behindMs the age of the oldest unread record; 0 if there is none, -1 if unknown
    /// @param leftMs how long until retention may delete that record; -1 if it never does
    public record Row(
            String group, TopicPartition partition, long offset, long records, long behindMs, long leftMs) {}

    /// @param members the number of members of each group, if it is known
    public record Lags(List<Row> rows, Map<String, Integer> members) {}

    private final int broker;
    private final LagTimes times;

    /// @param broker the coordinator's broker id
    /// @param consumers creates a new consumer on each call
    public GroupLag(int broker, Supplier<Consumer> consumers) {
        this.broker = broker;
        this.times = new LagTimes(new WrittenAt(consumers), new Retention());
    }

    /// Returns the lag as of now, without the partitions that have no leader. Blocks while brokers are asked.
    public Lags lags(Admin admin) {
        List<GroupPosition> groups = GroupPosition.allAt(admin, broker);
        Map<String, List<PartitionLag>> lags = LagCount.of(admin, groups, LagCount.ends(admin, groups));
        times.learn(admin, lags.values().stream().flatMap(List::stream), admin.describeCluster().brokers().stream()
                .map(DescribeClusterResponse.Broker::brokerId).toList());
        long nowMs = System.currentTimeMillis();
        var rows = new ArrayList<Row>();
        var members = new HashMap<String, Integer>();
        for (GroupPosition group : groups) {
            if (group.members() >= 0) members.put(group.name(), group.members());
            for (PartitionLag it : times.added(lags.get(group.name()), nowMs)) {
                if (it.records() < 0) continue;
                rows.add(new Row(group.name(), it.partition(), it.offset(), it.records(), it.behindMs(), it.leftMs()));
            }
        }
        return new Lags(rows, members);
    }
}
