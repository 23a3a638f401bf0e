package moldau.client;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import moldau.base.Internal;
import moldau.client.common.TopicPartitionReplica;
import moldau.client.engine.admin.BulkLogDirs;
import moldau.client.net.Links;
import moldau.wire.Errors;
import moldau.wire.message.AlterPartitionReassignmentsRequest;
import moldau.wire.message.AlterPartitionReassignmentsResponse;
import moldau.wire.message.DescribeLogDirsResponse;
import moldau.wire.message.ElectLeadersRequest;
import moldau.wire.message.ElectLeadersResponse;
import moldau.wire.message.ListPartitionReassignmentsRequest;
import moldau.wire.message.ListPartitionReassignmentsResponse;

/// Elects leaders and reassigns replicas. Every method blocks, as in [Admin].
public final class Replicas {
    private final Links links;

    Replicas(Links links) {
        this.links = links;
    }

    /// The result of one partition's election or reassignment.
    ///
    /// @param error [Errors#NONE] on success
    /// @param words the controller's message, or else the meaning of the error code
    public record Outcome(short error, String words) {
        static Outcome of(short error, String message) {
            return new Outcome(error, message == null || message.isEmpty() ? Errors.message(error) : message);
        }
    }

    /// Elects the preferred leaders, or in an unclean election any replica that is running.
    ///
    /// @param partitions null for all partitions
    public SortedMap<TopicPartition, Outcome> elect(Collection<TopicPartition> partitions, boolean unclean) {
        List<ElectLeadersRequest.TopicPartitions> topics = null;
        if (partitions != null) {
            var byTopic = new TreeMap<String, List<Integer>>();
            for (TopicPartition each : partitions) {
                byTopic.computeIfAbsent(each.topic(), _ -> new ArrayList<>()).add(each.partition());
            }
            topics = new ArrayList<>();
            for (var each : byTopic.entrySet()) {
                topics.add(new ElectLeadersRequest.TopicPartitions(each.getKey(), each.getValue()));
            }
        }
        var request = new ElectLeadersRequest((byte) (unclean ? 1 : 0), topics, (int) links.timeoutMs());
        var answer = links.askAny(request, ElectLeadersResponse.class);
        Refused.check(answer.errorCode(), "election", null);
        var found = new TreeMap<TopicPartition, Outcome>();
        for (var topic : answer.replicaElectionResults()) {
            for (var row : topic.partitionResult()) {
                found.put(new TopicPartition(topic.topic(), row.partitionId()),
                        Outcome.of(row.errorCode(), row.errorMessage()));
            }
        }
        return found;
    }

    /// Reassigns partitions to other brokers. The partitions stay available meanwhile.
    ///
    /// @param wanted the brokers of each partition, with the preferred leader first; an empty list cancels a
    ///     reassignment
    public SortedMap<TopicPartition, Outcome> move(Map<TopicPartition, List<Integer>> wanted) {
        return move(wanted, true);
    }

    /// Reassigns partitions to other brokers.
    ///
    /// @param mayResize whether the replication factor may change
    public SortedMap<TopicPartition, Outcome> move(
            Map<TopicPartition, List<Integer>> wanted, boolean mayResize) {
        var byTopic = new TreeMap<String, List<AlterPartitionReassignmentsRequest.Partition>>();
        wanted.forEach((each, brokers) -> byTopic.computeIfAbsent(each.topic(), _ -> new ArrayList<>())
                .add(new AlterPartitionReassignmentsRequest.Partition(
                        each.partition(), brokers.isEmpty() ? null : brokers)));
        var topics = new ArrayList<AlterPartitionReassignmentsRequest.Topic>();
        byTopic.forEach((topic, rows) -> topics.add(new AlterPartitionReassignmentsRequest.Topic(topic, rows)));
        var request = AlterPartitionReassignmentsRequest.DEFAULT
                .withTimeoutMs((int) links.timeoutMs()).withTopics(topics)
                .withAllowReplicationFactorChange(mayResize);
        var answer = links.askAny(request, AlterPartitionReassignmentsResponse.class);
        Refused.check(answer.errorCode(), "reassignment", answer.errorMessage());
        var found = new TreeMap<TopicPartition, Outcome>();
        for (var topic : answer.responses()) {
            for (var row : topic.partitions()) {
                found.put(new TopicPartition(topic.name(), row.partitionIndex()),
                        Outcome.of(row.errorCode(), row.errorMessage()));
            }
        }
        return found;
    }

    /// Returns the reassignments that are in progress.
    ///
    /// @hidden Programs should use [moldau.client.admin.Admin].
    @Internal
    public SortedMap<TopicPartition, ListPartitionReassignmentsResponse.Partition> moving() {
        var request = ListPartitionReassignmentsRequest.DEFAULT
                .withTimeoutMs((int) links.timeoutMs()).withTopics(null);
        var answer = links.askAny(request, ListPartitionReassignmentsResponse.class);
        Refused.check(answer.errorCode(), "reassignments", answer.errorMessage());
        var found = new TreeMap<TopicPartition, ListPartitionReassignmentsResponse.Partition>();
        for (var topic : answer.topics()) {
            for (var row : topic.partitions()) found.put(new TopicPartition(topic.name(), row.partitionIndex()), row);
        }
        return found;
    }

    /// Moves replicas between the log directories of one broker, and returns when the moves have begun.
    ///
    /// @param wanted the target directory of each replica
    public SortedMap<TopicPartition, Outcome> moveInside(int broker, Map<TopicPartition, String> wanted) {
        var moves = new LinkedHashMap<TopicPartitionReplica, String>();
        wanted.forEach((each, to) -> moves.put(new TopicPartitionReplica(each.topic(), each.partition(), broker), to));
        var found = new TreeMap<TopicPartition, Outcome>();
        new BulkLogDirs(links).move(moves).await().all().forEach((each, error) ->
                found.put(new TopicPartition(each.topic(), each.partition()), Outcome.of(error, null)));
        return found;
    }

    /// Describes the log directories of one broker.
    ///
    /// @hidden Programs should use [moldau.client.admin.Admin].
    @Internal
    public List<DescribeLogDirsResponse.LogDir> logDirs(int broker) {
        return new BulkLogDirs(links).describe(List.of(broker)).await().get(broker);
    }
}
