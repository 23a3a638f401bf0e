package moldau.client.engine.admin;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.common.TopicPartitionReplica;
import moldau.client.net.Links;
import moldau.wire.message.AlterReplicaLogDirsRequest;
import moldau.wire.message.AlterReplicaLogDirsResponse;
import moldau.wire.message.DescribeLogDirsRequest;
import moldau.wire.message.DescribeLogDirsResponse;

/// Describes the log directories of brokers, and moves replicas between them.
public final class AdminLogDirs {
    private final Links links;

    /// What a description has besides the size and the state of each directory.
    public enum Detail {
        NONE, REPLICAS, REPLICAS_AND_FILE_SYSTEMS, DAMAGE, FLUSH_TIMES,
        /// The flush times, and that of a flush which the broker makes for this request.
        PROBE
    }

    AdminLogDirs(Links links) {
        this.links = links;
    }

    public List<DescribeLogDirsResponse.LogDir> describe(int broker) {
        return describe(List.of(broker)).await().get(broker);
    }

    /// Describes the directories of each broker, with their replicas.
    public BulkCall<Integer, List<DescribeLogDirsResponse.LogDir>> describe(Collection<Integer> brokers) {
        return describe(brokers, Detail.REPLICAS);
    }

    public BulkCall<Integer, List<DescribeLogDirsResponse.LogDir>> describe(
            Collection<Integer> brokers, Detail detail) {
        return describeRequest(detail).toEach(brokers).map((broker, answer) -> {
            Refused.check(answer.errorCode(), "broker " + broker, null);
            return answer.results();
        });
    }

    public AdminRequest<DescribeLogDirsResponse> describeRequest(Detail detail) {
        var ofReplicas = DescribeLogDirsRequest.DEFAULT.withTopics(null);
        var ofDirectories = DescribeLogDirsRequest.DEFAULT.withTopics(List.of());
        DescribeLogDirsRequest request = switch (detail) {
            case NONE -> ofDirectories;
            case REPLICAS -> ofReplicas;
            case REPLICAS_AND_FILE_SYSTEMS -> ofReplicas.withIncludeFileSystems(true);
            case DAMAGE -> ofDirectories.withIncludeDamage(true);
            case FLUSH_TIMES -> ofDirectories.withIncludeFlushTimes(true);
            case PROBE -> ofDirectories.withIncludeFlushTimes(true).withProbeDisks(true);
        };
        return AdminRequest.of(links, request, DescribeLogDirsResponse.class);
    }

    /// Starts to move replicas, and returns the error code of each.
    ///
    /// @param wanted the target directory of each replica
    public BulkCall<TopicPartitionReplica, Short> move(Map<TopicPartitionReplica, String> wanted) {
        return BulkCall.<TopicPartitionReplica, Short>of(links, wanted.keySet(), some -> {
            int broker = some.getFirst().brokerId();
            var directories = new LinkedHashMap<TopicPartition, String>();
            some.forEach(each -> directories.put(new TopicPartition(each.topic(), each.partition()), wanted.get(each)));
            return BulkCall.byKey(some,
                    moveRequest(directories).map(errors -> ofBroker(broker, errors)).sendTo(broker));
        }).splitBy(TopicPartitionReplica::brokerId);
    }

    private static Map<TopicPartitionReplica, Short> ofBroker(int broker, Map<TopicPartition, Short> errors) {
        var byReplica = new HashMap<TopicPartitionReplica, Short>();
        errors.forEach((at, error) ->
                byReplica.put(new TopicPartitionReplica(at.topic(), at.partition(), broker), error));
        return byReplica;
    }

    /// As [#move], for the replicas of one broker.
    public AdminRequest<Map<TopicPartition, Short>> moveRequest(Map<TopicPartition, String> wanted) {
        var byDirectory = new TreeMap<String, List<TopicPartition>>();
        wanted.forEach((each, to) -> byDirectory.computeIfAbsent(to, _ -> new ArrayList<>()).add(each));
        var rows = new ArrayList<AlterReplicaLogDirsRequest.Dir>();
        byDirectory.forEach((directory, partitions) -> rows.add(new AlterReplicaLogDirsRequest.Dir(directory,
                TopicRows.of(partitions, TopicPartition::partition, AlterReplicaLogDirsRequest.Topic::new))));
        var request = AlterReplicaLogDirsRequest.DEFAULT.withDirs(rows);
        return AdminRequest.of(links, request, AlterReplicaLogDirsResponse.class).map(answer -> {
            var errors = new HashMap<TopicPartition, Short>();
            TopicRows.byPartition(answer.results(), it -> it.topicName(), it -> it.partitions(),
                    it -> it.partitionIndex()).forEach((partition, row) -> errors.put(partition, row.errorCode()));
            return errors;
        });
    }
}
