package moldau.server;

import moldau.base.metrics.Metric;
import moldau.base.metrics.Readings;
import moldau.broker.Vitals;
import moldau.broker.metrics.PartitionFigures;
import moldau.state.cluster.BrokerImage;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.PartitionImage;
import moldau.state.cluster.TopicImage;

/// Topic and broker metrics under the names of kafka_exporter. Its dashboards sum over all nodes, so only one node
/// reports each series: the leader for a partition, and [ClusterImage#brokerInCharge] for the rest.
final class ExporterMetrics {
    private static final Metric BROKERS = Metric.attribute("kafka", "", "brokers", "Active brokers in the cluster");
    private static final Metric BROKER = Metric.attribute("kafka", "broker", "info", "1 for each active broker");
    private static final Metric PARTITIONS = topic("partitions", "Partitions in the topic");
    private static final Metric END = topic("partition_current_offset",
            "The partition's high watermark, up to which consumers can read");
    private static final Metric START = topic(
            "partition_oldest_offset", "The partition's log start offset");
    private static final Metric LEADER = topic("partition_leader",
            "Broker id of the partition's leader; -1 if it has no leader");
    private static final Metric PREFERRED = topic(
            "partition_leader_is_preferred", "1 if the partition's leader is the preferred replica");
    private static final Metric REPLICAS = topic("partition_replicas", "Replicas assigned to the partition");
    private static final Metric IN_SYNC = topic("partition_in_sync_replica", "In-sync replicas of the partition");
    private static final Metric MISSING = topic(
            "partition_under_replicated_partition", "1 if the partition is under-replicated");

    private ExporterMetrics() {}

    private static Metric topic(String name, String help) {
        return Metric.attribute("kafka", "topic", name, help);
    }

    static void tell(Vitals.Summary summary, int nodeId, Readings to) {
        ClusterImage image = summary.image();
        if (image == null || summary.partitions() == null) return;
        for (PartitionFigures each : summary.partitions()) {
            if (each.replicas() == null) continue;
            to.value(END, each.log().highWatermark(), tags(each.topic(), each.partition()));
            to.value(START, each.log().start(), tags(each.topic(), each.partition()));
        }
        boolean isInCharge = image.brokerInCharge() == nodeId;
        for (var entry : image.topics()) {
            TopicImage topic = entry.getValue();
            if (isInCharge) to.value(PARTITIONS, topic.partitionCount(), "topic", topic.name());
            for (int i = 0; i < topic.partitionCount(); i++) {
                PartitionImage each = topic.partition(i);
                if (each.hasLeader() ? each.leader() == nodeId : isInCharge) {
                    reportPartition(each, tags(topic.name(), i), to);
                }
            }
        }
        if (!isInCharge) return;
        for (var entry : image.brokers()) {
            BrokerImage each = entry.getValue();
            if (each.fenced() || each.listeners().isEmpty()) continue;
            BrokerImage.Listener first = each.listeners().getFirst();
            to.value(BROKERS, 1);
            to.value(BROKER, 1, "id", Integer.toString(each.id()), "address", first.host() + ":" + first.port());
        }
    }

    private static void reportPartition(PartitionImage partition, String[] tags, Readings to) {
        to.value(LEADER, partition.leader(), tags);
        to.value(PREFERRED, partition.leader() == partition.preferredLeader(), tags);
        to.value(REPLICAS, partition.replicas().size(), tags);
        to.value(IN_SYNC, partition.isr().size(), tags);
        to.value(MISSING, partition.isr().size() < partition.replicas().size(), tags);
    }

    private static String[] tags(String topic, int partition) {
        return new String[] {"topic", topic, "partition", Integer.toString(partition)};
    }
}
