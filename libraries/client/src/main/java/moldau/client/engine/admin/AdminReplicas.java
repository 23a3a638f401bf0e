package moldau.client.engine.admin;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import moldau.client.TopicPartition;
import moldau.client.net.Links;
import moldau.wire.Errors;
import moldau.wire.message.AlterPartitionReassignmentsRequest;
import moldau.wire.message.AlterPartitionReassignmentsResponse;
import moldau.wire.message.ElectLeadersRequest;
import moldau.wire.message.ElectLeadersResponse;
import moldau.wire.message.ListPartitionReassignmentsRequest;
import moldau.wire.message.ListPartitionReassignmentsResponse;

/// Elects leaders, and reassigns partitions to other brokers.
public final class AdminReplicas {
    private final Links links;
    private final int timeoutMs;

    /// The result of one partition's election or reassignment.
    ///
    /// @param error [Errors#NONE] on success
    /// @param words the controller's message, or else the meaning of the error code
    public record Outcome(short error, String words) {
        static Outcome of(short error, String message) {
            return new Outcome(error, message == null || message.isEmpty() ? Errors.message(error) : message);
        }
    }

    AdminReplicas(Links links, int timeoutMs) {
        this.links = links;
        this.timeoutMs = timeoutMs;
    }

    /// Sets how long the controller may take.
    public AdminReplicas within(int ms) {
        return new AdminReplicas(links, ms);
    }

    /// Elects the preferred leaders, or in an unclean election any replica that is running.
    ///
    /// @param partitions null for all partitions
    public SortedMap<TopicPartition, Outcome> elect(Collection<TopicPartition> partitions, boolean isUnclean) {
        return electRequest(partitions, isUnclean).await();
    }

    public AdminRequest<SortedMap<TopicPartition, Outcome>> electRequest(
            Collection<TopicPartition> partitions, boolean isUnclean) {
        var topics = TopicRows.of(partitions, TopicPartition::partition, ElectLeadersRequest.TopicPartitions::new);
        var request = new ElectLeadersRequest((byte) (isUnclean ? 1 : 0), topics, timeoutMs);
        return AdminRequest.of(links, request, ElectLeadersResponse.class)
                .checked("election", it -> it.errorCode(), _ -> null)
                .map(answer -> outcomes(TopicRows.byPartition(answer.replicaElectionResults(), it -> it.topic(),
                        it -> it.partitionResult(), it -> it.partitionId()),
                        row -> Outcome.of(row.errorCode(), row.errorMessage())));
    }

    /// Reassigns partitions to other brokers. The partitions stay available meanwhile.
    ///
    /// @param wanted the brokers of each partition, with the preferred leader first; an empty list cancels a
    ///     reassignment
    /// @param mayResize whether the replication factor may change
    public SortedMap<TopicPartition, Outcome> move(Map<TopicPartition, List<Integer>> wanted, boolean mayResize) {
        return moveRequest(wanted, mayResize).await();
    }

    public AdminRequest<SortedMap<TopicPartition, Outcome>> moveRequest(
            Map<TopicPartition, List<Integer>> wanted, boolean mayResize) {
        var topics = TopicRows.of(wanted.keySet(), each -> new AlterPartitionReassignmentsRequest.Partition(
                each.partition(), wanted.get(each).isEmpty() ? null : wanted.get(each)),
                AlterPartitionReassignmentsRequest.Topic::new);
        var request = AlterPartitionReassignmentsRequest.DEFAULT.withTimeoutMs(timeoutMs).withTopics(topics)
                .withAllowReplicationFactorChange(mayResize);
        return AdminRequest.of(links, request, AlterPartitionReassignmentsResponse.class)
                .checked("reassignment", it -> it.errorCode(), it -> it.errorMessage())
                .map(answer -> outcomes(TopicRows.byPartition(answer.responses(), it -> it.name(),
                        it -> it.partitions(), it -> it.partitionIndex()),
                        row -> Outcome.of(row.errorCode(), row.errorMessage())));
    }

    private static <R> SortedMap<TopicPartition, Outcome> outcomes(
            Map<TopicPartition, R> rows, Function<R, Outcome> outcomeOf) {
        var outcomes = new TreeMap<TopicPartition, Outcome>();
        rows.forEach((partition, row) -> outcomes.put(partition, outcomeOf.apply(row)));
        return outcomes;
    }

    /// Lists the reassignments that are in progress.
    public SortedMap<TopicPartition, ListPartitionReassignmentsResponse.Partition> moving() {
        return movingRequest().await();
    }

    public AdminRequest<SortedMap<TopicPartition, ListPartitionReassignmentsResponse.Partition>> movingRequest() {
        var request = ListPartitionReassignmentsRequest.DEFAULT.withTimeoutMs(timeoutMs).withTopics(null);
        return AdminRequest.of(links, request, ListPartitionReassignmentsResponse.class)
                .checked("reassignments", it -> it.errorCode(), it -> it.errorMessage())
                .map(answer -> new TreeMap<>(TopicRows.byPartition(
                        answer.topics(), it -> it.name(), it -> it.partitions(), it -> it.partitionIndex())));
    }
}
