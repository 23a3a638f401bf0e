package moldau.status;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.AdminLogDirs;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.wire.Errors;
import moldau.wire.message.DescribeClusterResponse;
import moldau.wire.message.DescribeLogDirsResponse;
import moldau.wire.message.MetadataResponse;

/// A snapshot of all topics, with their recent traffic.
///
/// @param ends the end offset of each partition that has a leader
/// @param sizes by topic, without the topics of which any partition's size is not known
/// @param cluster with the brokers that are up
/// @param away the fenced brokers
/// @param isWhole whether it has current offsets and sizes, and not only metadata
public record TopicView(
        long atMs, DescribeClusterResponse cluster, List<DescribeClusterResponse.Broker> away,
        List<MetadataResponse.Topic> topics, Map<TopicPartition, Long> ends, Map<String, Size> sizes,
        TopicTraffic traffic, boolean isWhole) {
    public static final TimeAxis AXIS = new TimeAxis(2_000);
    /// With more topics than this, the first view has only metadata, so that it appears quickly.
    private static final int MANY = 500;
    /// After a pause this long, a large cluster's view first shows the old figures, while the new ones are loaded.
    private static final long PAUSE_MS = 15_000;
    /// Sizes are refreshed only this often, because a broker has to visit all its logs for them.
    private static final long BYTES_EVERY_MS = 10_000;

    /// The size of one replica of each partition.
    ///
    /// @param remoteBytes the part of `bytes` that is only in remote storage
    public record Size(long bytes, long remoteBytes) {
        static final Size UNKNOWN = new Size(-1, -1);
    }

    /// Returns what one broker's metadata says: names, leaders and replicas, but no offsets or sizes.
    public static TopicView outline(ClusterAdmin admin) {
        DescribeClusterResponse all = admin.nodes().registeredBrokers();
        var cluster = all.withBrokers(all.brokers().stream().filter(each -> !each.isFenced()).toList());
        var away = all.brokers().stream().filter(DescribeClusterResponse.Broker::isFenced).toList();
        return new TopicView(System.currentTimeMillis(), cluster, away, admin.topics().list(), Map.of(), Map.of(),
                TopicTraffic.NONE, false);
    }

    /// @param quickAdmin for the requests that a broker answers from its own metadata
    public static TopicView next(ClusterAdmin admin, ClusterAdmin quickAdmin, Outage outage, TopicView before) {
        TopicView outline = outline(quickAdmin);
        DescribeClusterResponse cluster = outline.cluster;
        List<MetadataResponse.Topic> topics = outline.topics;
        if (before == null && topics.size() > MANY) return outline;
        boolean isLongAgo = before != null && System.currentTimeMillis() - before.atMs > PAUSE_MS;
        if (isLongAgo && before.isWhole && topics.size() > MANY) {
            return new TopicView(
                    before.atMs, cluster, outline.away, topics, before.ends, before.sizes, before.traffic, false);
        }
        List<TopicPartition> led = led(topics, outage);
        Map<TopicPartition, Long> ends = LeaderOffsets.of(admin, led, AdminOffsets.LATEST);
        long now = System.currentTimeMillis();
        boolean isOld = before == null || !before.isWhole() || now / BYTES_EVERY_MS != before.atMs / BYTES_EVERY_MS;
        Map<String, Size> sizes =
                isOld ? sizes(admin, outage.responding(outline.brokers()), topics) : before.sizes;
        TopicTraffic traffic = before == null || before.ends.isEmpty() && !led.isEmpty()
                ? TopicTraffic.NONE : before.traffic(ends, now);
        return new TopicView(now, cluster, outline.away, topics, ends, sizes, traffic, true);
    }

    /// Returns the partitions that have a leader which is not known to be silent.
    public static List<TopicPartition> led(List<MetadataResponse.Topic> topics, Outage outage) {
        var led = new ArrayList<TopicPartition>();
        for (MetadataResponse.Topic topic : topics) {
            for (MetadataResponse.Partition each : topic.partitions()) {
                if (each.leaderId() < 0 || outage.silent().containsKey(each.leaderId())) continue;
                led.add(new TopicPartition(topic.name(), each.partitionIndex()));
            }
        }
        return led;
    }

    public boolean hasLeaderless() {
        return topics.stream().flatMap(each -> each.partitions().stream()).anyMatch(each -> each.leaderId() < 0);
    }

    public Size size(String topic) {
        return sizes.getOrDefault(topic, Size.UNKNOWN);
    }

    /// Returns the records per second that are written to a topic, or -1 unless all its partitions are measured.
    public float rate(MetadataResponse.Topic topic) {
        boolean isMeasured = topic.partitions().stream()
                .allMatch(each -> ends.containsKey(new TopicPartition(topic.name(), each.partitionIndex())));
        return isMeasured ? traffic.rate(topic.name()) : TimeAxis.UNKNOWN;
    }

    private TopicTraffic traffic(Map<TopicPartition, Long> later, long nowMs) {
        var written = new HashMap<String, Long>();
        later.forEach((each, end) -> {
            Long was = ends.get(each);
            // Ignore an end offset that has decreased, as it does when a topic is recreated.
            if (was != null && end > was) written.merge(each.topic(), end - was, Long::sum);
        });
        return traffic.next(written, nowMs - atMs, AXIS.between(atMs, nowMs));
    }

    /// Returns each topic's size, counting only the leaders' replicas.
    private static Map<String, Size> sizes(ClusterAdmin admin, List<Integer> brokers,
            List<MetadataResponse.Topic> topics) {
        var leaders = new HashMap<TopicPartition, Integer>();
        for (MetadataResponse.Topic topic : topics) {
            for (MetadataResponse.Partition each : topic.partitions()) {
                leaders.put(new TopicPartition(topic.name(), each.partitionIndex()), each.leaderId());
            }
        }
        var sizes = new HashMap<String, Size>();
        var logDirs = logDirs(admin, brokers, AdminLogDirs.Detail.REPLICAS);
        for (int broker : brokers) {
            for (DescribeLogDirsResponse.LogDir dir : logDirs.get(broker)) {
                for (DescribeLogDirsResponse.Topic topic : dir.topics()) {
                    for (DescribeLogDirsResponse.Partition each : topic.partitions()) {
                        var at = new TopicPartition(topic.name(), each.partitionIndex());
                        if (each.isFutureKey() || each.remoteBytes() < 0 || !leaders.remove(at, broker)) continue;
                        sizes.merge(topic.name(),
                                new Size(each.partitionSize() + each.remoteBytes(), each.remoteBytes()),
                                (a, b) -> new Size(a.bytes + b.bytes, a.remoteBytes + b.remoteBytes));
                    }
                }
            }
        }
        for (TopicPartition unmeasured : leaders.keySet()) sizes.remove(unmeasured.topic());
        return sizes;
    }

    public List<Integer> brokers() {
        return cluster.brokers().stream().map(DescribeClusterResponse.Broker::brokerId).toList();
    }

    /// Returns the log directories of each broker. It has none if it does not respond, or if the caller may not
    /// describe the cluster.
    public static Map<Integer, List<DescribeLogDirsResponse.LogDir>> logDirs(ClusterAdmin admin,
            Collection<Integer> brokers, AdminLogDirs.Detail detail) {
        var results = admin.logDirs().describe(brokers, detail).await();
        var found = new HashMap<>(results.successes());
        results.failures().forEach((broker, why) -> {
            if (why instanceof Refused it && it.code() != Errors.CLUSTER_AUTHORIZATION_FAILED) throw it;
            found.put(broker, List.of());
        });
        return found;
    }

    public MetadataResponse.Topic topic(String name) {
        for (MetadataResponse.Topic each : topics) if (each.name().equals(name)) return each;
        return null;
    }
}
