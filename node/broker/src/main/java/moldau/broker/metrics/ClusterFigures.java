package moldau.broker.metrics;

import moldau.base.metrics.Metric;
import moldau.base.metrics.Readings;
import moldau.state.cluster.BrokerImage;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.PartitionImage;
import moldau.state.cluster.TopicImage;

/// Computes a controller's cluster metrics from a metadata image, on the caller's thread.
public final class ClusterFigures {
    private static final Metric ACTIVE_BROKERS = gauge("ActiveBrokerCount", "Active (unfenced) brokers");
    private static final Metric FENCED_BROKERS = gauge(
            "FencedBrokerCount", "Registered brokers that are fenced");
    private static final Metric LEAVING_BROKERS = gauge(
            "ControlledShutdownBrokerCount", "Brokers that have begun a controlled shutdown, and not started again");
    private static final Metric TOPICS = gauge("GlobalTopicCount", "Topics in the cluster");
    private static final Metric PARTITIONS = gauge("GlobalPartitionCount", "Partitions in the cluster");
    private static final Metric OFFLINE = gauge("OfflinePartitionsCount", "Partitions without a leader");
    private static final Metric UNBALANCED = gauge(
            "PreferredReplicaImbalanceCount", "Partitions whose leader is not the preferred replica");
    private static final Metric REGISTRATION = gauge(
            "BrokerRegistrationState", "State of a broker: 10 fenced, 20 in controlled shutdown, 30 active");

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
            else active++;
            if (each.stopping()) leaving++;
            to.value(REGISTRATION, each.fenced() ? 10 : each.stopping() ? 20 : 30, "broker", entry.getKey().toString());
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
