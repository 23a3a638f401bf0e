package moldau.trials.simulation;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.base.Witness;
import moldau.base.sim.SimHost;
import moldau.base.sim.SimWorld;
import moldau.broker.config.InternalTopics;
import moldau.broker.partition.Partition;
import moldau.client.TopicPartition;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.PartitionImage;
import moldau.state.cluster.TopicImage;
import moldau.trials.wild.WildTopics;

/// One life of one machine leads in an epoch (I15). A follower takes nothing for committed that no leader
/// committed (I16). What a leader commits every replica in sync holds, as the metadata says who that is (I14, I17), and
/// they are enough (I18): looked up in the files of their disks, with fsync on their platters, when
/// the high watermark moves. The [UncleanLedger] does that for the topics that have unclean elections.
final class ReplicaLedger implements Witness {
    /// Of so many moves one is looked at, unless the plan is thorough.
    private static final int EVERY = 4;

    private final Stage stage;
    private final Cluster cluster;
    private final Excuses excuses;
    private final Map<Place, Platter> platters = new HashMap<>();
    /// What each machine's latest life holds.
    private final Map<Known, Partition> known = new HashMap<>();
    /// The highest any leader came to.
    private final Map<LogId, Long> ends = new HashMap<>();
    private final Map<Led, SimWorld> leaders = new HashMap<>();
    private int moves;

    private record Led(LogId log, long epoch) {}

    private record Known(String host, LogId log) {}

    private record Place(int broker, LogId log, boolean isSettled) {}

    ReplicaLedger(Stage stage, Cluster cluster, Excuses excuses) {
        this.stage = stage;
        this.cluster = cluster;
        this.excuses = excuses;
    }

    Excuses excuses() {
        return excuses;
    }

    @Override
    public void saw(String what, Object subject, long a, long b) {
        if (!(subject instanceof Partition partition) || what.equals("appended")) return;
        var name = new TopicPartition(partition.name().topic(), partition.name().partition());
        SimHost by = stage.universe().acting();
        var log = new LogId(partition.topicId(), name.partition());
        known.put(new Known(by.name(), log), partition);
        if (what.equals("leads")) {
            SimWorld before = leaders.putIfAbsent(new Led(log, b), by.life());
            stage.verdict().check(before == null || before == by.life(), "I15", by + " leads " + name + " in epoch "
                    + b + ", as another did, or its process before");
        }
        if (WildTopics.has(name.topic())) return;
        if (what.equals("committed")) {
            ends.merge(log, a, Math::max);
            checkOwnMetadata(partition, (int) b);
            if (UncleanElections.isOwn(name)) return;
            if (++moves % EVERY == 0 || stage.plan().isThorough()) committed(partition, name, a - 1, (int) b);
        } else {
            long end = ends.getOrDefault(log, 0L);
            stage.verdict().check(a <= end, "I16", by + " (" + what + ") takes " + name + " for committed up to " + a
                    + ", and no leader committed more than up to " + end);
        }
    }

    /// The high watermark that a machine knows. Looked up, for it also moves untold: when a log begins anew at its
    /// leader's start.
    long known(Machine machine, LogId log) {
        Partition held = held(machine.host(), log);
        return held == null ? 0 : held.log().highWatermark();
    }

    /// The replica that a host told of last; null if it never had one.
    Partition held(SimHost host, LogId log) {
        return known.get(new Known(host.name(), log));
    }

    /// The replicas that a machine has held last of the partitions that are assigned to it, in a fixed order.
    List<Partition> heldBy(Machine machine) {
        var all = new ArrayList<Partition>();
        for (var entry : machine.image().topics()) {
            TopicImage topic = entry.getValue();
            for (int i = 0; i < topic.partitionCount(); i++) {
                Partition held = held(machine.host(), new LogId(topic.id(), i));
                if (held != null && !held.isGone() && topic.partition(i).replicas().has(machine.id())) all.add(held);
            }
        }
        return all;
    }

    /// A leader committed the log up to `end` before the run began.
    void inherited(LogId log, long end) {
        ends.put(log, end);
    }

    /// The highest offset before which any leader took a log for committed.
    long committedEnd(LogId log) {
        return ends.getOrDefault(log, 0L);
    }

    /// A leader whose ISR is ahead of its metadata may not know the `min.insync.replicas` that belongs to that ISR.
    private void checkOwnMetadata(Partition partition, int partitionEpoch) {
        Machine leader = cluster.machine(partition.leading().replicas().self());
        if (leader.image() instanceof ClusterImage image
                && image.partition(partition.topicId(), partition.index()) instanceof PartitionImage heard
                && heard.partitionEpoch() < partitionEpoch) {
            stage.verdict().broken("I18", leader + " committed records of " + partition + " in partition epoch "
                    + partitionEpoch + ", which its metadata does not have yet");
        }
    }

    private void committed(Partition partition, TopicPartition name, long offset, int partitionEpoch) {
        PartitionImage newest = newest(partition);
        if (newest == null || newest.partitionEpoch() < partitionEpoch) return;
        var log = new LogId(partition.topicId(), name.partition());
        int leader = partition.leading().replicas().self();
        if (excuses.covers(leader, log)) return;
        long batch = platter(leader, log, name, false).batch(offset);
        if (batch == Platter.GAP && excuses.coversGap(leader)) return;
        boolean fsync = isFlushed(name);
        for (int id : newest.complete().toArray()) {
            if (excuses.covers(id, log)) continue;
            long found = id == leader && !fsync ? batch : platter(id, log, name, fsync).batch(offset);
            if (has(found, batch, name) || found == Platter.GAP && excuses.coversGap(id)) continue;
            stage.verdict().broken("I17", "n" + leader + " committed offset " + offset + " of " + name + ", and n" + id
                    + ", in sync or eligible, does not have it" + (fsync ? " on its platter" : ""));
            return;
        }
        // What is newer than the leader's metadata it cannot have asked about.
        if (newest.partitionEpoch() > partitionEpoch) return;
        if (newest.isr().size() >= stage.inSyncLeast(name.topic())) return;
        stage.verdict().broken("I18", "n" + leader + " committed offset " + offset + " of " + name + " with only "
                + newest.isr() + " in sync");
    }

    /// Whether a commit promises the platter, as it always does in an internal topic.
    private boolean isFlushed(TopicPartition name) {
        return stage.profile().storage().fsync() || InternalTopics.has(name.topic());
    }

    /// Whether a broker has the last committed batch of a partition, and no other replica has.
    boolean hasOnlyCopy(int broker, TopicImage topic, int index) {
        var log = new LogId(topic.id(), index);
        var name = new TopicPartition(topic.name(), index);
        long last = committedEnd(log) - 1;
        long batch = last < 0 ? Platter.NOTHING : platter(broker, log, name, false).batch(last);
        boolean fsync = stage.profile().storage().fsync();
        return batch != Platter.NOTHING && Arrays.stream(topic.partition(index).replicas().without(broker).toArray())
                .noneMatch(other -> platter(other, log, name, fsync).batch(last) == batch);
    }

    /// The metadata says who is in sync: all of them have what any leader committed (I14).
    void inSync(LogId log, TopicPartition name, PartitionImage partition) {
        long end = ends.getOrDefault(log, 0L);
        if (end == 0 || UncleanElections.isOwn(name)) return;
        boolean fsync = isFlushed(name);
        for (int i = 0; i < partition.isr().size(); i++) {
            int id = partition.isr().get(i);
            if (excuses.covers(id, log)) continue;
            long found = platter(id, log, name, fsync).batch(end - 1);
            boolean has = found == Platter.GAP ? isCompacted(name) || excuses.coversGap(id) : found != Platter.NOTHING;
            stage.verdict().check(has, "I14",
                    "n" + id + " is in sync of " + name + ", and lacks offset " + (end - 1)
                    + ", which was committed" + (fsync ? ", on its platter" : ""));
        }
    }

    /// Whether what is there is what the leader has; where logs are compacted, each in its own time, it may be less.
    private static boolean has(long found, long batch, TopicPartition name) {
        if (found == batch || found == Platter.BEFORE) return true;
        // After a leap of the clock, the cleaner rewrites batches of the coordinators' topics, and keeps their epochs.
        if (name.topic().startsWith("__")) return Platter.haveOneEpoch(found, batch);
        return isCompacted(name) && found != Platter.NOTHING;
    }

    private static boolean isCompacted(TopicPartition name) {
        return name.topic().equals(Tended.NAME) || name.topic().equals(Accounts.NAME);
    }

    private Platter platter(int id, LogId log, TopicPartition name, boolean settled) {
        return platters.computeIfAbsent(new Place(id, log, settled),
                _ -> new Platter(cluster.machine(id), name, log.topic(), settled));
    }

    /// What the machine that heard last has heard; null if nobody heard of it, or somebody that it was
    /// deleted: it is promised nothing any more, though its leader may not know yet.
    private PartitionImage newest(Partition partition) {
        PartitionImage newest = null;
        long end = -1;
        boolean deleted = false;
        for (Machine each : cluster.machines()) {
            ClusterImage image = each.image();
            if (image == null) continue;
            PartitionImage known = image.partition(partition.topicId(), partition.name().partition());
            if (each.imageEnd() > end) {
                end = each.imageEnd();
                deleted = known == null;
            }
            if (known != null && (newest == null || known.partitionEpoch() > newest.partitionEpoch())) {
                newest = known;
            }
        }
        return deleted ? null : newest;
    }
}
