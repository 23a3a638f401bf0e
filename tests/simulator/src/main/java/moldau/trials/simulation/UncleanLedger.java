package moldau.trials.simulation;

import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.Set;
import moldau.base.fault.Malformed;
import moldau.client.TopicPartition;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.PartitionImage;
import moldau.wire.batch.Batches;
import moldau.wire.batch.Records;

/// The promises of one partition that has unclean elections (I110). Only such an election loses committed records, and
/// only those that no running, unfenced replica has. If logs have diverged, one side must go: then the winner has
/// committed records of its own, or a later leader epoch.
final class UncleanLedger {
    private final Stage stage;
    private final Cluster cluster;
    private final TopicPartition name;
    /// All that any leader has ever committed.
    private final Set<Stored> committed = new HashSet<>();
    /// Those that no unclean election has given up.
    private final Set<Stored> owed = new HashSet<>();
    private int uncleanEpoch = -1;

    private record Stored(long offset, int epoch, long record) {}

    UncleanLedger(Stage stage, Cluster cluster, TopicPartition name) {
        this.stage = stage;
        this.cluster = cluster;
        this.name = name;
    }

    /// A leader that is cut off and alone in its ISR goes on committing after it has been replaced. That is lost too.
    void committed(int leader, int leaderEpoch, long highWatermark) {
        for (Stored each : log(leader)) {
            if (each.offset >= highWatermark) break;
            committed.add(each);
            if (leaderEpoch >= uncleanEpoch) owed.add(each);
        }
    }

    /// A client was told that this record is at this offset.
    void seen(long offset, long record, String by) {
        stage.verdict().check(committed.stream().anyMatch(each -> each.offset == offset && each.record == record),
                "I110", by + " saw record " + record + " at offset " + offset + " of " + name + ", uncommitted");
    }

    /// Compares two images of the metadata, between which the partition has almost always changed once at most.
    void changed(ClusterImage before, ClusterImage after) {
        PartitionImage was = partition(before);
        PartitionImage now = partition(after);
        if (was == null || now.partitionEpoch() == was.partitionEpoch()) return;
        int elections = now.leaderEpoch() - was.leaderEpoch();
        boolean isUnclean = elections == 1 && now.hasLeader() && !was.complete().has(now.leader());
        if (isUnclean) {
            stage.reached().saw("a leader was elected uncleanly");
            for (int id : now.replicas().without(now.leader()).toArray()) {
                if (before.isActive(id) && after.isActive(id) && cluster.machine(id).isReady()) compare(now, id);
            }
        }
        if (isUnclean || elections > 1) {
            uncleanEpoch = now.leaderEpoch();
            for (int id : now.complete().toArray()) {
                if (owed.retainAll(log(id))) stage.reached().saw("an unclean election lost records");
            }
        }
        for (int id : now.complete().toArray()) {
            stage.verdict().check(log(id).containsAll(owed), "I14",
                    "n" + id + " counts as complete, and lacks committed records of " + name + ": " + now);
        }
    }

    private void compare(PartitionImage now, int loser) {
        SequencedSet<Stored> elected = log(now.leader());
        SequencedSet<Stored> other = log(loser);
        if (!elected.equals(other)) stage.reached().saw("an unclean election had a choice");
        Stored lost = other.stream().filter(each -> owed.contains(each) && !elected.contains(each)).findFirst()
                .orElse(null);
        if (lost == null) return;
        boolean hasOwnClaim = elected.stream().filter(each -> each.epoch < now.leaderEpoch() && !other.contains(each))
                .anyMatch(each -> committed.contains(each) || each.epoch > other.getLast().epoch);
        stage.verdict().check(hasOwnClaim, "I110", "n" + now.leader() + " was elected for " + name + " in epoch "
                + now.leaderEpoch() + " without " + lost + ", which is committed and which n" + loser + " has");
    }

    /// Empty once all replicas are in sync and equal. They must then have all that is owed.
    String whatIsMissing(ClusterImage image) {
        PartitionImage now = partition(image);
        if (now == null || now.isr().size() < now.replicas().size()) return name + " is not in sync: " + now;
        Set<Stored> leader = log(now.leader());
        for (int id : now.replicas().toArray()) {
            if (!log(id).equals(leader)) return "n" + id + " has other records of " + name + " than its leader";
        }
        stage.verdict().check(leader.containsAll(owed), "I19", name + " has lost records outside of an election");
        return "";
    }

    private PartitionImage partition(ClusterImage image) {
        return image.topic(name.topic()) == null ? null : image.topic(name.topic()).partition(name.partition());
    }

    private SequencedSet<Stored> log(int broker) {
        Machine machine = cluster.machine(broker);
        var all = new LinkedHashSet<Stored>();
        Machine.Home home = machine.home(name, null);
        LogFiles.read(machine, home).files().forEach((file, bytes) -> {
            if (!file.endsWith(".log")) return;
            // A broker that has lost its power has yet to replay its journal.
            JournaledBytes journaled = machine.isReady() ? JournaledBytes.NONE
                    : machine.look(() -> JournaledBytes.of(home.disk(), home.directory().child(file)));
            read(journaled.replayedOver(bytes), all);
        });
        return all;
    }

    private static void read(ByteBuffer segment, Set<Stored> into) {
        try (var records = new Records()) {
            for (Batches all = new Batches().over(segment); all.next() && all.batch().isIntact(); ) {
                for (records.over(all.batch()); records.next(); ) {
                    into.add(new Stored(records.offset(), all.batch().leaderEpoch(), Tag.record(records)));
                }
            }
        } catch (Malformed _) {
            // A power cut has torn the end, and the broker has not recovered the log yet.
        }
    }
}
