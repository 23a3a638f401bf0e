package moldau.client.engine.admin;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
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

/// Describes the log directories of many brokers at once, and moves replicas between them.
public final class BulkLogDirs {
    private final Links links;

    public BulkLogDirs(Links links) {
        this.links = links;
    }

    public BulkCall<Integer, List<DescribeLogDirsResponse.LogDir>> describe(Collection<Integer> brokers) {
        var request = DescribeLogDirsRequest.DEFAULT.withTopics(null);
        return BulkCall.toBrokers(links, brokers, request, DescribeLogDirsResponse.class).map((broker, answer) -> {
            Refused.check(answer.errorCode(), "broker " + broker, null);
            return answer.results();
        });
    }

    /// Starts to move replicas, and returns the error code of each.
    ///
    /// @param wanted the target directory of each replica
    public BulkCall<TopicPartitionReplica, Short> move(Map<TopicPartitionReplica, String> wanted) {
        return BulkCall.<TopicPartitionReplica, Short>of(links, wanted.keySet(), some -> {
            int broker = some.getFirst().brokerId();
            var byDirectory = new TreeMap<String, List<TopicPartition>>();
            for (TopicPartitionReplica each : some) {
                byDirectory.computeIfAbsent(wanted.get(each), _ -> new ArrayList<>())
                        .add(new TopicPartition(each.topic(), each.partition()));
            }
            var rows = new ArrayList<AlterReplicaLogDirsRequest.Dir>();
            byDirectory.forEach((directory, partitions) -> rows.add(new AlterReplicaLogDirsRequest.Dir(directory,
                    TopicRows.of(partitions, TopicPartition::partition, AlterReplicaLogDirsRequest.Topic::new))));
            var answer = links.ask(links.broker(broker), AlterReplicaLogDirsRequest.DEFAULT.withDirs(rows));
            return BulkCall.byKey(some, answer.thenApply(it -> errors(broker, (AlterReplicaLogDirsResponse) it)));
        }).splitBy(TopicPartitionReplica::brokerId);
    }

    private static Map<TopicPartitionReplica, Short> errors(int broker, AlterReplicaLogDirsResponse answer) {
        var errors = new HashMap<TopicPartitionReplica, Short>();
        for (var topic : answer.results()) {
            for (var row : topic.partitions()) {
                errors.put(new TopicPartitionReplica(topic.topicName(), row.partitionIndex(), broker), row.errorCode());
            }
        }
        return errors;
    }
}
