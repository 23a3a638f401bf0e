package moldau.trials.simulation;

import java.util.ArrayList;
import java.util.List;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.TopicImage;
import moldau.wire.message.AlterClientQuotasRequest;
import moldau.wire.message.FetchRequest;
import moldau.wire.message.Request;

/// Gives all clients low quotas for a while (F57). Throttled clients must lose nothing, and go on when the quotas are
/// lifted. Meanwhile it fetches more than the quota itself, to see that brokers do throttle.
final class QuotaOperator {
    private static final List<String> BYTE_RATES = List.of("producer_byte_rate", "consumer_byte_rate");
    static final String MUTATION_RATE = "controller_mutation_rate";
    private static final int BYTES_PER_SECOND_MIN = 256;
    private static final int FETCH_BYTES = 4096;
    private static final short FETCH_BY_NAME = 12;

    private final Stage stage;
    private final Cluster cluster;
    private final RetryingAdmin admin;
    private boolean isThrottling;
    private boolean isOver;

    QuotaOperator(Stage stage, Cluster cluster) {
        this.stage = stage;
        this.cluster = cluster;
        this.admin = new RetryingAdmin(stage, cluster, "quota-operator");
    }

    void start() {
        admin.start();
    }

    /// @return false if quotas are in force already
    boolean happen(Fault fault, Aftermath aftermath) {
        if (isThrottling) return false;
        isThrottling = true;
        admin.ask(request(BYTES_PER_SECOND_MIN << fault.other() % 5, false));
        admin.later(this::fetch);
        aftermath.after(fault, this::lift);
        return true;
    }

    /// Lifts the quotas, and does so again whenever a request that came late has set them.
    void heal() {
        if (isOver) return;
        ClusterImage image = cluster.image();
        if (isThrottling || image != null && !image.quotas().isEmpty()) lift();
        admin.later(this::heal);
    }

    /// Leaves the quotas to others.
    void stop() {
        isOver = true;
    }

    private void lift() {
        isThrottling = false;
        admin.ask(request(0, true));
    }

    private static Request request(int bytesPerSecond, boolean removes) {
        var operations = new ArrayList<AlterClientQuotasRequest.Operation>();
        for (String each : BYTE_RATES) {
            operations.add(new AlterClientQuotasRequest.Operation(each, bytesPerSecond, removes));
        }
        operations.add(new AlterClientQuotasRequest.Operation(MUTATION_RATE, 1, removes));
        var everyClient = new AlterClientQuotasRequest.Entity("client-id", null);
        return new AlterClientQuotasRequest(
                List.of(new AlterClientQuotasRequest.Entry(List.of(everyClient), operations)), false);
    }

    private void fetch() {
        ClusterImage image = cluster.image();
        TopicImage topic = image == null ? null : image.topic(Stage.topic(0));
        if (!isThrottling || topic == null || !topic.partition(0).hasLeader()) return;
        var row = FetchRequest.Partition.DEFAULT.withPartitionMaxBytes(FETCH_BYTES);
        var request = FetchRequest.DEFAULT.withMaxBytes(FETCH_BYTES).withTopics(
                List.of(FetchRequest.Topic.DEFAULT.withTopic(topic.name()).withPartitions(List.of(row))));
        admin.links().ask(Cluster.endpoint(image, topic.partition(0).leader()), request, FETCH_BY_NAME)
                .thenAccept(answer -> {
                    if (answer.throttleTimeMs() > 0) stage.reached().saw("a client was throttled");
                    else admin.later(this::fetch);
                });
    }
}
