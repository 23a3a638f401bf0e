package moldau.state.cluster;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.record.PartitionRecord;

/// Replicas of partitions that are about to be created: as asked for, or as `Placement` has it.
final class Assignments {
    private Assignments() {
    }

    /// The replicas of each new partition, or why there are none.
    sealed interface Assigned {
        record To(List<Ids> replicas) implements Assigned {
        }

        record Refused(Problem why) implements Assigned {
        }
    }

    /// @param count partitions, `> 0`
    /// @param replication replicas of each, `> 0`
    static Assigned place(Scene scene, int count, int replication) {
        var usable = new ArrayList<BrokerImage>();
        for (var entry : scene.image().brokers()) {
            if (entry.getValue().hasRoom()) usable.add(entry.getValue());
        }
        var placement = new Placement(usable, scene.random());
        boolean registered = replication <= scene.image().brokers().size();
        if (placement.liveCount() == 0 && registered) {
            return unable(replication,
                    "No broker can take a replica. Start one, or remove a directory from cordoned.log.dirs.");
        }
        if (replication > placement.brokerCount()) {
            // Apache Kafka's integration tests match on this text.
            return unable(replication, "The target replication factor of " + replication
                    + " cannot be reached because only " + placement.brokerCount()
                    + " broker(s) are registered or some brokers have all their log directories"
                    + " cordoned.");
        }
        var replicas = new ArrayList<Ids>(count);
        for (int i = 0; i < count; i++) {
            Ids next = placement.next(replication);
            if (next.where(scene.image()::isActive).isEmpty()) {
                return unable(replication,
                        "No broker can lead it, because all are stopped or stopping. Start one.");
            }
            replicas.add(next);
        }
        return new Assigned.To(replicas);
    }

    /// Checks one partition's replicas as somebody wrote them.
    ///
    /// @param size replicas of the partitions before; -1 for the first
    static Problem check(Scene scene, List<Integer> asked, int size) {
        if (asked.isEmpty()) {
            return invalid("Each partition of an assignment needs at least one broker.");
        }
        int[] brokers = Ids.of(asked).toArray();
        Arrays.sort(brokers);
        for (int i = 0; i < brokers.length; i++) {
            BrokerImage broker = scene.image().broker(brokers[i]);
            if (broker == null) {
                // Apache Kafka's integration tests match on this text.
                return invalid("The manual partition assignment includes broker " + brokers[i]
                        + ", but no such broker is registered.");
            }
            if (!broker.hasRoom()) {
                return invalid("Broker " + brokers[i] + " takes no new replicas, because all its log directories are"
                        + " cordoned. Assign another broker.");
            }
            if (i > 0 && brokers[i] == brokers[i - 1]) {
                // Apache Kafka's integration tests match on this text.
                return invalid("The manual partition assignment includes the broker " + brokers[i]
                        + " more than once.");
            }
        }
        if (size >= 0 && size != brokers.length) {
            // Apache Kafka's integration tests match on this text.
            return invalid("The manual partition assignment includes a partition with "
                    + brokers.length + " replica(s), but this is not consistent with previous"
                    + " partitions, which have " + size + " replica(s).");
        }
        return Problem.NONE;
    }

    /// A new partition: those alive are in sync, the first of them leads. Its partition epoch is always 0, by which
    /// brokers know that no earlier log of it is missing.
    static PartitionRecord record(Scene scene, Uuid topic, int index, Ids replicas, int leaderEpoch) {
        Ids isr = replicas.where(scene.image()::isActive);
        assert !isr.isEmpty();
        boolean directories = scene.image().metadataVersion() >= Features.METADATA_3_7_IV2;
        return PartitionRecord.DEFAULT
                .withTopicId(topic)
                .withPartitionId(index)
                .withReplicas(replicas.toList())
                .withIsr(isr.toList())
                .withLeader(isr.get(0))
                .withLeaderEpoch(leaderEpoch)
                .withPartitionEpoch(0)
                .withDirectories(directories ? scene.directories(replicas) : List.of());
    }

    private static Assigned unable(int replication, String why) {
        // Apache Kafka's integration tests match on this text.
        return new Assigned.Refused(new Problem(Errors.INVALID_REPLICATION_FACTOR,
                "Unable to replicate the partition " + replication + " time(s): " + why));
    }

    static Problem invalid(String why) {
        return new Problem(Errors.INVALID_REPLICA_ASSIGNMENT, why);
    }
}
