package moldau.trials.simulation;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.ConfigResource;
import moldau.wire.Errors;
import moldau.wire.message.AlterClientQuotasRequest;
import moldau.wire.message.AlterClientQuotasResponse;
import moldau.wire.message.CreateTopicsRequest;
import moldau.wire.message.CreateTopicsResponse;
import moldau.wire.message.ListOffsetsRequest;
import moldau.wire.message.ListOffsetsResponse;

/// Questions whose right answer is known only in a cluster at rest, so they are asked when all else is over.
final class FinalProbes {
    /// Brokers call themselves so at the controller, which must not spare a client its quota.
    private static final String LIKE_A_BROKER = "broker-1";
    private static final double PARTITIONS_PER_SECOND = 0.001;
    /// The quota lets the first request pass, and that may happen again if the controller changes.
    private static final int CREATIONS_MAX = 3;
    private static final long MAX_TIMESTAMP = -3;

    private final Stage stage;
    private final Cluster cluster;
    private final RetryingAdmin admin;
    private final Set<String> unanswered = new TreeSet<>();
    private int creations;

    FinalProbes(Stage stage, Cluster cluster) {
        this.stage = stage;
        this.cluster = cluster;
        this.admin = new RetryingAdmin(stage, cluster, LIKE_A_BROKER);
    }

    /// @param image of the settled cluster
    void start(ClusterImage image) {
        admin.start();
        exceedQuota();
        // The largest timestamp is looked for on the disk only.
        if (!image.config(ConfigResource.topic(Accounts.NAME)).has("remote.storage.enable")) askForLargestTimestamp();
    }

    /// A client that creates more partitions than its quota allows is refused, whatever its name (I74).
    private void exceedQuota() {
        unanswered.add("I74");
        var quota = new AlterClientQuotasRequest.Entry(
                List.of(new AlterClientQuotasRequest.Entity("client-id", LIKE_A_BROKER)),
                List.of(new AlterClientQuotasRequest.Operation(
                        QuotaOperator.MUTATION_RATE, PARTITIONS_PER_SECOND, false)));
        admin.insist(new AlterClientQuotasRequest(List.of(quota), false), AlterClientQuotasResponse.class,
                answer -> answer.entries().getFirst().errorCode() == Errors.NONE, this::createTopic);
    }

    private void createTopic() {
        var request = CreateTopicsRequest.DEFAULT
                .withTopics(List.of(Everything.topic(stage, "over-quota" + creations, 1, List.of())));
        admin.insist(cluster::controllerEndpoint, request, CreateTopicsResponse.class, answer -> {
            short error = answer.topics().getFirst().errorCode();
            if (error == Errors.THROTTLING_QUOTA_EXCEEDED) unanswered.remove("I74");
            return error == Errors.THROTTLING_QUOTA_EXCEEDED || error == Errors.NONE
                    || error == Errors.TOPIC_ALREADY_EXISTS;
        }, () -> {
            boolean goesOn = unanswered.contains("I74") && stage.verdict().check(++creations <= CREATIONS_MAX, "I74",
                    "client " + LIKE_A_BROKER + " has created " + creations + " topics in spite of its quota");
            if (goesOn) createTopic();
        });
    }

    /// A partition that has records has one with the largest timestamp, also if a marker ends it (I75).
    private void askForLargestTimestamp() {
        unanswered.add("I75");
        var request = ListOffsetsRequest.DEFAULT.withReplicaId(-1).withTopics(List.of(new ListOffsetsRequest.Topic(
                Accounts.NAME, List.of(ListOffsetsRequest.Partition.DEFAULT.withTimestamp(MAX_TIMESTAMP)))));
        admin.insist(request, ListOffsetsResponse.class, answer -> {
            var row = answer.topics().getFirst().partitions().getFirst();
            return row.errorCode() == Errors.NONE && stage.verdict().check(row.offset() >= 0, "I75",
                    Accounts.NAME + "-0 has records, and none with the largest timestamp");
        }, () -> unanswered.remove("I75"));
    }

    String whatIsMissing() {
        return unanswered.isEmpty() ? "" : "no answer to the questions of " + unanswered;
    }
}
