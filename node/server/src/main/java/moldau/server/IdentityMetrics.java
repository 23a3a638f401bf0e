package moldau.server;

import java.util.List;
import moldau.base.metrics.Metric;
import moldau.base.metrics.Readings;

/// Says which cluster a node belongs to, what it runs and since when, where tools look for that in Apache Kafka.
record IdentityMetrics(int nodeId, String clusterId, long startMs) {

    private static final String SERVER = "kafka.server";
    private static final Metric CLUSTER = Metric.gauge(SERVER, "KafkaServer", "ClusterId", "The id of the cluster");
    private static final List<Metric> PLAIN = info("version", "commit-id", "start-time-ms");

    private static List<Metric> info(String version, String commit, String start) {
        return List.of(
                Metric.attribute(SERVER, "app-info", version, "The release of Apache Kafka that this node acts as"),
                Metric.attribute(SERVER, "app-info", commit, "The release of Moldau"),
                Metric.attribute(SERVER, "app-info", start, "When this node started, in Unix milliseconds"));
    }

    void tell(Readings to) {
        to.text(CLUSTER, clusterId);
        tell(to, PLAIN);
    }

    /// Kafka has a second MBean, with the node's id. Only JMX gets it, because its names would collide in lower case.
    void tellWithId(Readings to) {
        tell(to, info("Version", "CommitId", "StartTimeMs"), "id", Integer.toString(nodeId));
    }

    private void tell(Readings to, List<Metric> info, String... tags) {
        to.text(info.get(0), Version.KAFKA, tags);
        to.text(info.get(1), Version.text(), tags);
        to.count(info.get(2), startMs, tags);
    }
}
