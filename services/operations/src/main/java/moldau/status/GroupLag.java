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

/// How far the groups are behind that one broker looks after, partition by partition. Each group has one such
/// broker, so that nodes that all tell theirs tell each group once.
public final class GroupLag {
    /// @param offset the committed one; -1 if there is none
    /// @param records still to come
    /// @param behindMs how long ago the first of them was written; 0 if there is none, -1 if unknown
    /// @param leftMs how long until retention may delete the first of them; -1 if it does not
    public record Row(
            String group, TopicPartition partition, long offset, long records, long behindMs, long leftMs) {}

    /// @param members of each group, as far as they are known
    public record Lags(List<Row> rows, Map<String, Integer> members) {}

    private final int broker;
    private final LagTimes times;

    /// @param broker its id
    /// @param consumers gives a new one each time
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
