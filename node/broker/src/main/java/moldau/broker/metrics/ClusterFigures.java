package moldau.broker.metrics;

import moldau.base.metrics.Metric;
import moldau.base.metrics.Readings;
import moldau.state.cluster.BrokerImage;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.PartitionImage;
import moldau.state.cluster.TopicImage;

/// What a controller tells of its cluster, worked out of an image by whoever asks.
public final class ClusterFigures {
    private static final Metric ACTIVE_BROKERS = gauge("ActiveBrokerCount", "Brokers that serve");
    private static final Metric FENCED_BROKERS = gauge(
            "FencedBrokerCount", "Brokers that are registered and do not serve");
    private static final Metric LEAVING_BROKERS = gauge(
            "ControlledShutdownBrokerCount", "Brokers that are about to stop");
    private static final Metric TOPICS = gauge("GlobalTopicCount", "Topics of the cluster");
    private static final Metric PARTITIONS = gauge("GlobalPartitionCount", "Partitions of the cluster");
    private static final Metric OFFLINE = gauge("OfflinePartitionsCount", "Partitions that nobody leads");
    private static final Metric UNBALANCED = gauge(
            "PreferredReplicaImbalanceCount", "Partitions led by another broker than the one that should");

    private ClusterFigures() {}

    private static Metric gauge(String name, String help) {
        return Metric.gauge("kafka.controller", "KafkaController", name, help);
    }

    public static void tell(ClusterImage image, Readings to) {
        int active = 0;
        int fenced = 0;
        int leaving = 0;
        for (var entry : image.brokers()) {
            BrokerImage each = entry.getValue();
            if (each.fenced()) fenced++;
            else if (each.stopping()) leaving++;
            else active++;
        }
        int offline = 0;
        int unbalanced = 0;
        for (var entry : image.topics()) {
            TopicImage topic = entry.getValue();
            for (int i = 0; i < topic.partitionCount(); i++) {
                PartitionImage each = topic.partition(i);
                if (!each.hasLeader()) offline++;
                if (each.leader() != each.preferredLeader()) unbalanced++;
            }
        }
        to.value(ACTIVE_BROKERS, active);
        to.value(FENCED_BROKERS, fenced);
        to.value(LEAVING_BROKERS, leaving);
        to.value(TOPICS, image.topics().size());
        to.value(PARTITIONS, image.partitionCount());
        to.value(OFFLINE, offline);
        to.value(UNBALANCED, unbalanced);
    }
}
