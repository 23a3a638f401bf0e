package moldau.trials.simulation;

import java.util.ArrayList;
import java.util.List;
import moldau.base.sim.Chance;
import moldau.client.TopicPartition;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.PartitionImage;
import moldau.state.cluster.TopicImage;
import moldau.wire.message.AlterPartitionReassignmentsRequest;
import moldau.wire.message.AlterReplicaLogDirsRequest;
import moldau.wire.message.ElectLeadersRequest;

/// Deletes records, and gives partitions other replicas, leaders and directories, in a cluster with [Everything] on.
/// The internal topics are moved as well. The [Tended] topic has an operator of its own.
final class PartitionOperator {
    static final List<FaultKind> KINDS =
            List.of(FaultKind.DELETE_RECORDS, FaultKind.REPLICATE, FaultKind.ELECT, FaultKind.MOVE);
    /// A deletion leaves at most so many of the newest records.
    private static final int LEFT_MAX = 40;

    private final Stage stage;
    private final Cluster cluster;
    private final ReplicaLedger replicas;
    private final RetryingAdmin admin;

    PartitionOperator(Stage stage, Cluster cluster, ReplicaLedger replicas, RetryingAdmin admin) {
        this.stage = stage;
        this.cluster = cluster;
        this.replicas = replicas;
        this.admin = admin;
    }

    /// @return false if there is nothing to do it to
    boolean happen(Fault fault) {
        ClusterImage image = cluster.image();
        List<TopicImage> topics = image == null ? List.of() : candidates(image, fault.kind());
        if (topics.isEmpty()) return false;
        var chance = new Chance(stage.plan().seed(), "partition operator", fault.number());
        TopicImage topic = topics.get(chance.below(topics.size()));
        int index = chance.below(topic.partitionCount());
        if (!topic.partition(index).hasLeader()) return false;
        switch (fault.kind()) {
            case DELETE_RECORDS -> {
                long offset = replicas.committedEnd(new LogId(topic.id(), index)) - chance.below(LEFT_MAX);
                if (offset <= 0) return false;
                var name = new TopicPartition(topic.name(), index);
                RecordDeletion.ask(stage, cluster, admin.links(), image, name, offset);
            }
            case REPLICATE -> reassign(topic.name(), index, chance);
            case ELECT -> admin.ask(ElectLeadersRequest.DEFAULT.withTopicPartitions(
                    List.of(new ElectLeadersRequest.TopicPartitions(topic.name(), List.of(index)))));
            case MOVE -> move(image, topic, index, chance);
            default -> throw new AssertionError(fault.kind());
        }
        return true;
    }

    private static List<TopicImage> candidates(ClusterImage image, FaultKind kind) {
        var topics = new ArrayList<TopicImage>();
        for (var entry : image.topics()) {
            String name = entry.getValue().name();
            boolean mayLoseRecords = name.equals(Accounts.NAME) || name.equals(JobQueue.TOPIC);
            if (kind != FaultKind.DELETE_RECORDS || mayLoseRecords) topics.add(entry.getValue());
        }
        return topics;
    }

    private void reassign(String topic, int index, Chance chance) {
        var rest = new ArrayList<Integer>();
        for (Machine each : cluster.brokers()) rest.add(each.id());
        var picked = new ArrayList<Integer>();
        while (picked.size() < stage.profile().storage().replicas()) picked.add(rest.remove(chance.below(rest.size())));
        admin.ask(AlterPartitionReassignmentsRequest.DEFAULT.withTopics(List.of(
                new AlterPartitionReassignmentsRequest.Topic(topic, List.of(
                        new AlterPartitionReassignmentsRequest.Partition(index, picked))))));
    }

    private void move(ClusterImage image, TopicImage topic, int index, Chance chance) {
        PartitionImage partition = topic.partition(index);
        Machine machine = cluster.machine(partition.replicas().get(chance.below(partition.replicas().size())));
        String path = machine.dirs().get(chance.below(machine.dirs().size())).path();
        admin.ask(Cluster.endpoint(image, machine.id()), AlterReplicaLogDirsRequest.DEFAULT.withDirs(List.of(
                new AlterReplicaLogDirsRequest.Dir(path, List.of(
                        new AlterReplicaLogDirsRequest.Topic(topic.name(), List.of(index)))))));
    }
}
