package moldau.status;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Supplier;
import moldau.client.Admin;
import moldau.client.Consumer;
import moldau.client.Groups;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.wire.message.DescribeClusterResponse;
import moldau.wire.message.MetadataResponse;

/// How far the groups are behind that one broker looks after, partition by partition. Each group has one such
/// broker, so that nodes that all tell theirs tell each group once.
public final class GroupLag {
    /// @param offset where the group goes on reading
    /// @param records still to come
    /// @param behindMs how long ago the first of them was written; 0 if there is none, -1 if unknown
    /// @param leftMs how long until retention may delete the first of them; -1 if it does not
    public record Row(
            String group, TopicPartition partition, long offset, long records, long behindMs, long leftMs) {}

    /// @param members of each group, as far as they could be asked in time
    public record Lags(List<Row> rows, Map<String, Integer> members) {}

    /// Each group with members takes a question of its own.
    private static final long MEMBERS_NANOS = 1_000_000_000L;

    private final int broker;
    private final WrittenAt writtenAt;
    private final Retention retention = new Retention();

    /// @param broker its id
    /// @param consumers gives a new one each time
    public GroupLag(int broker, Supplier<Consumer> consumers) {
        this.broker = broker;
        this.writtenAt = new WrittenAt(consumers);
    }

    /// Returns the lag as of now, without the partitions that have no leader. Blocks while brokers are asked.
    public Lags lags(Admin admin) {
        List<Groups.Progress> groups = admin.groups().progressAt(broker);
        Map<TopicPartition, Long> ends = ends(admin, groups);
        var places = new HashMap<TopicPartition, TreeSet<Long>>();
        for (Groups.Progress group : groups) {
            group.committed().forEach((each, at) -> {
                if (at.offset() < ends.getOrDefault(each, -1L)) {
                    places.computeIfAbsent(each, _ -> new TreeSet<>()).add(at.offset());
                }
            });
        }
        writtenAt.learn(places, ends);
        retention.learn(admin, places.keySet(), admin.describeCluster().brokers().stream()
                .map(DescribeClusterResponse.Broker::brokerId).toList());
        long nowMs = System.currentTimeMillis();
        var rows = new ArrayList<Row>();
        for (Groups.Progress group : groups) {
            group.committed().forEach((each, at) -> {
                if (!ends.containsKey(each)) return;
                long records = Math.max(0, ends.get(each) - at.offset());
                long written = records == 0 ? nowMs : writtenAt.of(each, at.offset());
                long behindMs = written < 0 ? -1 : Math.max(0, nowMs - written);
                rows.add(new Row(group.group().groupId(), each, at.offset(), records, behindMs,
                        retention.leftMs(each, at.offset(), ends.get(each), behindMs)));
            });
        }
        return new Lags(rows, members(admin.groups(), groups));
    }

    private static Map<String, Integer> members(Groups asked, List<Groups.Progress> groups) {
        var members = new HashMap<String, Integer>();
        long beganNanos = System.nanoTime();
        for (Groups.Progress each : groups) {
            String name = each.group().groupId();
            boolean isOfConsumers = List.of("classic",
                    "consumer").contains(each.group().groupType().toLowerCase(Locale.ROOT));
            try {
                if (each.group().groupState().equals("Empty")) members.put(name, 0);
                else if (isOfConsumers && System.nanoTime() - beganNanos < MEMBERS_NANOS) {
                    members.put(name, asked.describe(name).members().size());
                }
            } catch (Refused _) {
                // It has gone meanwhile.
            }
        }
        return members;
    }

    /// Of all partitions that have a leader and a group reads.
    static Map<TopicPartition, Long> ends(Admin admin, Collection<Groups.Progress> groups) {
        var topics = new TreeSet<String>();
        for (Groups.Progress group : groups) {
            for (TopicPartition each : group.committed().keySet()) topics.add(each.topic());
        }
        if (topics.isEmpty()) return Map.of();
        var led = new ArrayList<TopicPartition>();
        for (MetadataResponse.Topic topic : admin.links().metadata(List.copyOf(topics), false).topics()) {
            for (MetadataResponse.Partition each : topic.partitions()) {
                if (each.leaderId() >= 0) led.add(new TopicPartition(topic.name(), each.partitionIndex()));
            }
        }
        return LeaderOffsets.of(admin, led, Admin.LATEST);
    }
}
