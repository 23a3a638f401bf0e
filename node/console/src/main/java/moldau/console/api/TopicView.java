package moldau.console.api;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.client.Admin;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.wire.Errors;
import moldau.wire.message.DescribeClusterResponse;
import moldau.wire.message.DescribeLogDirsResponse;
import moldau.wire.message.MetadataResponse;

/// All topics at a moment, with how much came since the moment before.
///
/// @param ends first offset that is not there yet, of each partition that has a leader
/// @param bytes of all copies' leaders' logs, by topic; empty where it is not known
/// @param cluster with the brokers that are up
/// @param away brokers that belong to the cluster and are not up
/// @param isWhole whether more is known than names and leaders
record TopicView(
        long atMs, DescribeClusterResponse cluster, List<DescribeClusterResponse.Broker> away,
        List<MetadataResponse.Topic> topics, Map<TopicPartition, Long> ends, Map<String, Long> bytes,
        TopicTraffic traffic, boolean isWhole) {
    static final Moments AXIS = new Moments(2_000);
    /// Of so many topics the names are told before anything else is known.
    private static final int MANY = 500;
    /// Nobody looked for so long: who comes back sees what was, until more is known.
    private static final long PAUSE_MS = 15_000;
    /// Sizes cost a walk over all logs of a broker.
    private static final long BYTES_EVERY_MS = 10_000;

    static TopicView next(Admin admin, TopicView before) {
        DescribeClusterResponse all = admin.describeCluster(true);
        var cluster = all.withBrokers(all.brokers().stream().filter(each -> !each.isFenced()).toList());
        var away = all.brokers().stream().filter(DescribeClusterResponse.Broker::isFenced).toList();
        List<MetadataResponse.Topic> topics = admin.topics();
        if (before == null && topics.size() > MANY) {
            return new TopicView(System.currentTimeMillis(), cluster, away, topics, Map.of(), Map.of(),
                    TopicTraffic.NONE, false);
        }
        boolean isLongAgo = before != null && System.currentTimeMillis() - before.atMs > PAUSE_MS;
        if (isLongAgo && before.isWhole && topics.size() > MANY) {
            return new TopicView(before.atMs, cluster, away, topics, before.ends, before.bytes, before.traffic, false);
        }
        var led = new ArrayList<TopicPartition>();
        for (MetadataResponse.Topic topic : topics) {
            for (MetadataResponse.Partition each : topic.partitions()) {
                if (each.leaderId() >= 0) {
                    led.add(new TopicPartition(topic.name(), each.partitionIndex()));
                }
            }
        }
        Map<TopicPartition, Long> ends = new HashMap<>(admin.offsets(led, Admin.LATEST));
        long now = System.currentTimeMillis();
        boolean isOld = before == null || !before.isWhole() || now / BYTES_EVERY_MS != before.atMs / BYTES_EVERY_MS;
        Map<String, Long> bytes = isOld ? bytes(admin, cluster, topics) : before.bytes;
        TopicTraffic traffic = before == null || before.ends.isEmpty() && !led.isEmpty()
                ? TopicTraffic.NONE : before.traffic(ends, now);
        return new TopicView(now, cluster, away, topics, ends, bytes, traffic, true);
    }

    private TopicTraffic traffic(Map<TopicPartition, Long> later, long nowMs) {
        var written = new HashMap<String, Long>();
        later.forEach((each, end) -> {
            Long was = ends.get(each);
            // A topic that was made again begins anew.
            if (was != null && end > was) written.merge(each.topic(), end - was, Long::sum);
        });
        return traffic.next(written, nowMs - atMs, AXIS.between(atMs, nowMs));
    }

    /// Of the leaders' logs, so that copies do not count.
    private static Map<String, Long> bytes(
            Admin admin, DescribeClusterResponse cluster, List<MetadataResponse.Topic> topics) {
        var leaders = new HashMap<TopicPartition, Integer>();
        for (MetadataResponse.Topic topic : topics) {
            for (MetadataResponse.Partition each : topic.partitions()) {
                leaders.put(new TopicPartition(topic.name(), each.partitionIndex()), each.leaderId());
            }
        }
        var bytes = new HashMap<String, Long>();
        for (DescribeClusterResponse.Broker broker : cluster.brokers()) {
            for (DescribeLogDirsResponse.LogDir dir : logDirs(admin, broker.brokerId())) {
                for (DescribeLogDirsResponse.Topic topic : dir.topics()) {
                    for (DescribeLogDirsResponse.Partition each : topic.partitions()) {
                        var at = new TopicPartition(topic.name(), each.partitionIndex());
                        if (leaders.getOrDefault(at, -1) != broker.brokerId()) continue;
                        bytes.merge(topic.name(), each.partitionSize(), Long::sum);
                    }
                }
            }
        }
        return bytes;
    }

    List<Integer> brokers() {
        return cluster.brokers().stream().map(DescribeClusterResponse.Broker::brokerId).toList();
    }

    /// None where one may not know: sizes are for who may describe the cluster.
    static List<DescribeLogDirsResponse.LogDir> logDirs(Admin admin, int broker) {
        try {
            return admin.replicas().logDirs(broker);
        } catch (Refused e) {
            if (e.code() == Errors.CLUSTER_AUTHORIZATION_FAILED) return List.of();
            throw e;
        }
    }

    MetadataResponse.Topic topic(String name) {
        for (MetadataResponse.Topic each : topics) if (each.name().equals(name)) return each;
        return null;
    }
}
