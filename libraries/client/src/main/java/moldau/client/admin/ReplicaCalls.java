package moldau.client.admin;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.admin.DescribeReplicaLogDirsResult.ReplicaLogDirInfo;
import moldau.client.common.ElectionType;
import moldau.client.common.KafkaFuture;
import moldau.client.common.TopicPartitionReplica;
import moldau.client.common.errors.ApiException;
import moldau.client.common.errors.Translation;
import moldau.client.engine.admin.AdminLogDirs;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.wire.Errors;
import moldau.wire.message.DescribeLogDirsResponse;

/// Implements the calls of [Admin] for leader elections, reassignments and log directories.
final class ReplicaCalls {
    private final ClusterAdmin engine;
    private final AdminLogDirs logDirs;
    private final CallRunner runner;

    ReplicaCalls(ClusterAdmin engine, CallRunner runner) {
        this.engine = engine;
        this.logDirs = engine.logDirs();
        this.runner = runner;
    }

    ElectLeadersResult electLeaders(
            ElectionType electionType, Set<TopicPartition> partitions, ElectLeadersOptions options) {
        return new ElectLeadersResult(runner.later(options, () -> {
            var found = new TreeMap<TopicPartition, Optional<Throwable>>();
            engine.replicas().elect(partitions, electionType == ElectionType.UNCLEAN).forEach((partition, outcome) ->
                    found.put(partition, outcome.error() == Errors.NONE ? Optional.empty()
                            : Optional.of(Translation.of(outcome.error(), outcome.words()))));
            return found;
        }));
    }

    AlterPartitionReassignmentsResult alterPartitionReassignments(
            Map<TopicPartition, Optional<NewPartitionReassignment>> reassignments,
            AlterPartitionReassignmentsOptions options) {
        var wanted = new TreeMap<TopicPartition, List<Integer>>();
        reassignments.forEach((partition, to) ->
                wanted.put(partition, to.map(NewPartitionReassignment::targetReplicas).orElse(List.of())));
        return new AlterPartitionReassignmentsResult(runner.each(options, wanted.keySet(),
                () -> engine.replicas().move(wanted, options.allowReplicationFactorChange()), (all, partition) -> {
                    var outcome = all.get(partition);
                    if (outcome == null) Refused.check(Errors.UNKNOWN_TOPIC_OR_PARTITION, partition.toString(), null);
                    else if (outcome.error() != Errors.NONE) {
                        throw new Refused(outcome.error(), partition.toString(), outcome.words());
                    }
                    return null;
                }));
    }

    ListPartitionReassignmentsResult listPartitionReassignments(
            Optional<Set<TopicPartition>> partitions, ListPartitionReassignmentsOptions options) {
        return new ListPartitionReassignmentsResult(runner.later(options, () -> {
            var found = new TreeMap<TopicPartition, PartitionReassignment>();
            engine.replicas().moving().forEach((partition, row) -> {
                boolean isWanted = partitions.isEmpty() || partitions.get().contains(partition);
                if (isWanted) found.put(partition, new PartitionReassignment(
                        row.replicas(), row.addingReplicas(), row.removingReplicas()));
            });
            return found;
        }));
    }

    DescribeLogDirsResult describeLogDirs(Collection<Integer> brokers, DescribeLogDirsOptions options) {
        return new DescribeLogDirsResult(
                runner.bulk(options, logDirs.describe(brokers).map((_, found) -> directories(found))));
    }

    private static Map<String, LogDirDescription> directories(List<DescribeLogDirsResponse.LogDir> described) {
        var found = new TreeMap<String, LogDirDescription>();
        for (var each : described) {
            var replicas = new TreeMap<TopicPartition, ReplicaInfo>();
            for (var topic : each.topics()) {
                for (var row : topic.partitions()) {
                    replicas.put(new TopicPartition(topic.name(), row.partitionIndex()),
                            new ReplicaInfo(row.partitionSize(), row.offsetLag(), row.isFutureKey()));
                }
            }
            ApiException why = each.errorCode() == Errors.NONE ? null
                    : (ApiException) Translation.of(each.errorCode(), each.logDir());
            found.put(each.logDir(), new LogDirDescription(
                    why, replicas, each.totalBytes(), each.usableBytes(), each.isCordoned()));
        }
        return found;
    }

    AlterReplicaLogDirsResult alterReplicaLogDirs(
            Map<TopicPartitionReplica, String> replicaAssignment, AlterReplicaLogDirsOptions options) {
        return new AlterReplicaLogDirsResult(runner.bulk(options, logDirs.move(new LinkedHashMap<>(replicaAssignment))
                .checkedBy((replica, error) -> Refused.check(error, replica.toString(), null))));
    }

    DescribeReplicaLogDirsResult describeReplicaLogDirs(
            Collection<TopicPartitionReplica> replicas, DescribeReplicaLogDirsOptions options) {
        var futures = new LinkedHashMap<TopicPartitionReplica, KafkaFuture<ReplicaLogDirInfo>>();
        replicas.stream().collect(Collectors.groupingBy(TopicPartitionReplica::brokerId)).forEach((broker, its) ->
                futures.putAll(runner.each(options, its,
                        () -> directories(engine.logDirs().describe(broker)), ReplicaCalls::whereIs)));
        return new DescribeReplicaLogDirsResult(futures);
    }

    private static ReplicaLogDirInfo whereIs(Map<String, LogDirDescription> directories,
            TopicPartitionReplica replica) {
        var found = new ReplicaLogDirInfo(null, -1, null, -1);
        for (var each : directories.entrySet()) {
            ReplicaInfo there = each.getValue().replicaInfos().get(new TopicPartition(replica.topic(),
                    replica.partition()));
            if (there == null) continue;
            found = there.isFuture()
                    ? new ReplicaLogDirInfo(found.getCurrentReplicaLogDir(), found.getCurrentReplicaOffsetLag(),
                            each.getKey(), there.offsetLag())
                    : new ReplicaLogDirInfo(each.getKey(), there.offsetLag(),
                            found.getFutureReplicaLogDir(), found.getFutureReplicaOffsetLag());
        }
        return found;
    }
}
