package moldau.broker.storage;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import moldau.base.LogDir;
import moldau.base.Loop;
import moldau.base.RareSituation;
import moldau.base.Task;
import moldau.base.fault.DiskFault;
import moldau.broker.config.TopicSettings;
import moldau.broker.config.TopicTuning;
import moldau.broker.partition.Component;
import moldau.broker.partition.ForeignProducers;
import moldau.broker.partition.Partition;
import moldau.broker.partition.Shard;
import moldau.broker.partition.Shards;
import moldau.broker.partition.Tier;
import moldau.broker.protocol.DoubtAction.OnOpening;
import moldau.broker.protocol.DoubtAction.OnRole;
import moldau.broker.protocol.DoubtTable;
import moldau.broker.protocol.ReplicaFact;
import moldau.broker.protocol.ReplicaFacts;
import moldau.broker.protocol.Roles;
import moldau.log.Gap;
import moldau.log.Losses;
import moldau.log.Removal;
import moldau.log.TopicPartition;
import moldau.replication.isr.Leading;
import moldau.replication.isr.Replicas;
import moldau.state.cluster.ClusterDelta;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.ConfigResource;
import moldau.state.cluster.DeletedRecords;
import moldau.state.cluster.KeptTopics;
import moldau.state.cluster.PartitionImage;
import moldau.state.cluster.TopicImage;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.mirror.TopicMirror;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Makes one shard hold what the image says: opens logs, leads, stops leading, deletes. Changes are
/// carried out one after the other; an image is shown to clients when all it promises is ready, but
/// for logs found at a start that take long to open, and new ones on a disk that is full or stalled: those follow
/// ([PendingLogs]).
public final class AssignedPartitions {
    private static final Logger LOG = LoggerFactory.getLogger(AssignedPartitions.class);

    /// In place of an offset, for a truncation that leaves nothing.
    public static final long WHOLE_LOG = -1;

    /// How long a change waits for logs that were found. A start with a few hundred is through by then.
    private static final long FOUND_NANOS_MAX = 300_000_000L;

    /// How long a change waits for new logs while none is made. Later changes elect leaders in all directories, and
    /// must not wait for a disk that has stalled.
    private static final long STALLED_NANOS = 2_000_000_000L;

    private static final long FULL_PAUSE_NANOS = 100_000_000L;

    private final BrokerIncarnation self;
    private final int nodeId;
    private final Shard shard;
    private final Shards shards;
    private final LogOpener opener;
    private final PendingLogs openings;
    private final TopicTuning.Source tuning;
    private final LogMoves moves;
    private final Component listener;
    private final DroppedReplicas dropped;
    private final RetentionQueue retention;
    private final ArrayDeque<Change> changes = new ArrayDeque<>();
    private boolean busy;
    /// Whether the metadata knew of this life, once: until then nothing is led.
    private boolean registered;
    private boolean stopped;
    private Task settled;

    private record Change(ClusterDelta delta, long end, Task applied) {}

    /// What a change still waits for.
    private final class Await {
        private final Change change;
        private int making;
        private int opening;
        private boolean over;
        private long progressNanos = shard.clock().nowNanos();
        private Loop.Timer timer;

        Await(Change change) {
            this.change = change;
        }

        void start(List<LogOpener.Wanted> made, List<LogOpener.Wanted> found) {
            making = made.size();
            opening = found.size();
            openings.open(made, new LogOpener.Outcome() {
                @Override
                public void opened(LogOpener.Wanted wanted, LogOpener.Opened opened) {
                    making--;
                    progressNanos = shard.clock().nowNanos();
                    arrived(wanted, opened);
                    check();
                }

                /// Other partitions need the later changes, and one of those may free the disk.
                @Override
                public void waitsForRoom() {
                    making = 0;
                    check();
                }
            });
            openings.open(found, (wanted, opened) -> {
                opening--;
                arrived(wanted, opened);
                check();
            });
            checkLater();
        }

        private void checkLater() {
            timer = shard.loop().at(shard.clock().nowNanos() + FOUND_NANOS_MAX, () -> {
                opening = 0;
                if (shard.clock().nowNanos() - progressNanos >= STALLED_NANOS) making = 0;
                check();
                if (!over) checkLater();
            });
        }

        private void check() {
            if (over || making > 0 || opening > 0) return;
            over = true;
            timer.cancel();
            finish(change);
        }
    }

    public AssignedPartitions(
            BrokerIncarnation self, Shard shard, Shards shards, LogOpener opener, LogMoves moves,
            TopicTuning.Source tuning, Component listener) {
        this.self = self;
        this.nodeId = self.nodeId();
        this.shard = shard;
        this.shards = shards;
        this.opener = opener;
        this.openings = new PendingLogs(shard, opener);
        this.moves = moves;
        this.tuning = tuning;
        this.listener = listener;
        this.dropped = new DroppedReplicas(nodeId, shard, opener, moves, listener, this::reopen);
        this.retention = new RetentionQueue(shard, this::later);
        shard.drops(dropped);
        shard.whenAbsent((topicId, index) -> {
            TopicImage topic = openings.isEmpty() ? null : shard.image().topic(topicId);
            // The index is a client's, and can be any number.
            if (topic != null && index >= 0) openings.hurry(new TopicPartition(topic.name(), index));
        });
    }

    /// Logs that are being opened, or wait for it. On the shard's loop.
    public int openingCount() {
        return openings.count();
    }

    /// Whether any event loop of the broker is busy opening logs.
    public boolean isBrokerOpeningLogs() {
        return opener.progress().isBusy(shard.clock().nowMs());
    }

    /// Whether the partition takes writes with `acks=all` without this broker, by the metadata that is in force.
    public boolean isSpared(Partition partition) {
        PartitionImage now = shard.image().partition(partition.topicId(), partition.name().partition());
        return now != null && !now.isr().has(nodeId)
                && now.isr().size() >= tuning.of(partition.name().topic(), shard.image()).minIsr();
    }

    /// The replicas that stay offline because bugs have ended them too often. On the shard's loop.
    public List<String> offlineAfterBugs() {
        return dropped.offline();
    }

    /// The logs that make a shutdown unclean, because of their [Doubts].
    List<LogCloser.Closed> doubtfulLogs() {
        return opener.doubts().review(nodeId, shard, shards, newestImage());
    }

    /// The image of the change that is being carried out, or else the one in force.
    private ClusterImage newestImage() {
        return busy ? changes.peek().delta().after() : shard.image();
    }

    /// Carries out a change, after those that were asked for before. On the shard's loop.
    ///
    /// @param end of the metadata the change ends with
    /// @param applied runs when it is in force
    public void apply(ClusterDelta delta, long end, Task applied) {
        changes.add(new Change(delta, end, applied));
        if (!busy) next();
    }

    private void next() {
        Change change = stopped ? null : changes.peek();
        busy = change != null;
        if (!busy) return;
        opener.kept().saw(change.delta().after(), change.end());
        var made = new ArrayList<LogOpener.Wanted>();
        var found = new ArrayList<LogOpener.Wanted>();
        // Logs of earlier changes are overdue, and new ones may be queued behind them.
        boolean isBehind = !openings.isEmpty();
        change.delta().eachPartition((topic, index, before, after) -> {
            if (shards.of(topic.id(), index) != shard) return;
            LogOpener.Wanted wanted = changed(change.delta().after(), topic, index, after);
            if (wanted == null) return;
            boolean isFound = opener.places().isFound(wanted.name()) || opener.kept().has(topic.id(), index);
            (isFound || isBehind ? found : made).add(wanted);
        });
        if (made.isEmpty() && found.isEmpty()) finish(change);
        else new Await(change).start(made, found);
    }

    /// @return what has to be opened, or null
    private LogOpener.Wanted changed(ClusterImage image, TopicImage topic, int index, PartitionImage after) {
        var name = new TopicPartition(topic.name(), index);
        // Looked at again when it is open.
        if (openings.has(name)) return null;
        Partition held = shard.held(topic.id(), index);
        boolean ours = after != null && after.replicas().has(nodeId);
        if (dropped.has(topic.id(), index)) {
            if (!ours) dropped.left(topic.id(), index, image);
            return null;
        }
        if (held == null && ours) return wanted(name, topic, after, image);
        if (held == null) shard.readable(topic.id(), index);
        else if (!ours) delete(held, image);
        // The controller may not have heard yet that its directory failed.
        else if (!held.isGone()) take(held, after, image);
        return null;
    }

    private LogOpener.Wanted wanted(TopicPartition name, TopicImage topic, PartitionImage now, ClusterImage image) {
        ReplicaFacts facts = opener.facts(image, now, nodeId)
                .and(ReplicaFact.INHERITED, !registered)
                .and(ReplicaFact.UNDELETED, KeptTopics.has(shard.image(), topic.id()));
        return new LogOpener.Wanted(name, topic.id(), now.directory(nodeId), facts, tuning.of(topic.name(), image),
                new AtomicBoolean());
    }

    private void reopen(TopicPartition name, Uuid topicId) {
        ClusterImage image = newestImage();
        openings.open(List.of(wanted(name, image.topic(topicId), image.partition(topicId, name.partition()), image)),
                this::arrived);
    }

    /// A log is open, or its directory failed. What the image says of it may have changed meanwhile.
    private void arrived(LogOpener.Wanted wanted, LogOpener.Opened opened) {
        ClusterImage image = newestImage();
        if (opened != null && opened.log() != null) adopt(opened, image);
        else notOpened(wanted, opened, image);
        if (!stopped) again(wanted, image);
        else if (openings.isEmpty() && settled != null) settled.run();
    }

    /// @param opened null unless a bug was the reason
    private void notOpened(LogOpener.Wanted wanted, LogOpener.Opened opened, ClusterImage image) {
        Uuid topicId = wanted.topicId();
        int index = wanted.name().partition();
        if (opened != null) dropped.failed(topicId, wanted.name(), opened.directory());
        else if (!opener.kept().isDeleted(topicId)) shard.unreadable(topicId, index);
        if (dropped.has(topicId, index) && !isOurs(image.partition(topicId, index))) {
            dropped.left(topicId, index, image);
        }
    }

    private boolean isOurs(PartitionImage partition) {
        return partition != null && partition.replicas().has(nodeId);
    }

    private void adopt(LogOpener.Opened opened, ClusterImage image) {
        LogOpener.Wanted wanted = opened.wanted();
        TopicPartition name = wanted.name();
        opened.directory().unopened().remove(name);
        opened.log().use(opener.bench(shard, opened.directory()));
        TopicTuning of = tuning.of(name.topic(), image);
        var partition = new Partition(name, wanted.topicId(), opened.directory().disk().dir(),
                opened.log(), of.rules(), shard);
        partition.tune(of, nodeId);
        if (!dropped.has(wanted.topicId(), name.partition())) {
            partition.inheritsRecords(!opened.facts().has(ReplicaFact.ABSENT) && !opened.log().losses().wasShort()
                    && opened.directory().lastUse().vouches());
        }
        dropped.opened(wanted.topicId(), name.partition());
        if (DoubtTable.decide(OnOpening.class, opened.facts()) == OnOpening.DOUBT) {
            opener.doubts().raise(wanted.topicId(), name, partition.directory());
        }
        PartitionImage now = image.partition(wanted.topicId(), name.partition());
        // It never enters the shard, where another topic may have its name by now.
        if (!stopped && !isOurs(now)) {
            delete(partition, image);
            return;
        }
        shard.add(partition);
        if (stopped) return;
        shard.guard(partition).run(() -> settleLosses(partition, now, image));
        take(partition, now, image);
        if (!partition.isGone()) moves.opened(partition);
    }

    /// Acts on what the opening has found, before the replica leads or follows.
    private void settleLosses(Partition partition, PartitionImage now, ClusterImage image) {
        Losses losses = partition.log().losses();
        for (String each : losses.takeNotes()) LOG.warn("{}: {}", partition, each);
        boolean resigns = opener.doubts().end(partition.topicId(), partition.index())
                && DoubtTable.decide(OnRole.class, opener.facts(image, now, nodeId)) == OnRole.RESIGN;
        if (resigns) {
            shard.reopen(partition, losses.hasLostEnd() ? "its newest records are missing" : "it may lack records");
        } else if (now.replicas().size() > 1 && losses.firstGap() instanceof Gap gap) {
            LOG.warn("{}: offsets {} to {} are missing, and will be fetched from another replica", partition,
                    gap.offset(), losses.resumesAt(gap.offset()) - 1);
        }
    }

    /// A topic that was deleted while its log was being opened may have been made again.
    private void again(LogOpener.Wanted before, ClusterImage image) {
        TopicImage topic = image.topic(before.name().topic());
        if (topic == null || topic.id().equals(before.topicId())) return;
        // Another loop has it, and was told.
        if (shards.of(topic.id(), before.name().partition()) != shard) return;
        PartitionImage now = topic.partition(before.name().partition());
        if (now == null || !now.replicas().has(nodeId)) return;
        openings.open(List.of(wanted(before.name(), topic, now, image)), this::arrived);
    }

    private void take(Partition partition, PartitionImage now, ClusterImage image) {
        DataDirectory where = opener.directory(partition.directory());
        if (where.id().equals(now.directory(nodeId))) setOthersAside(partition.name(), where);
        assume(partition, now, image);
    }

    /// What a start found under its name elsewhere: until now nobody knew which of them would be the replica.
    private void setOthersAside(TopicPartition name, DataDirectory where) {
        for (DataDirectory other : opener.strays().others(name, where)) {
            shard.work(other.disk().dir()).run(null, () -> opener.strays().setAside(other, name), shard.loop(),
                    failure -> {
                        if (failure != null) throw failure;
                    });
        }
    }

    /// Leads or follows, as the image says.
    private void assume(Partition partition, PartitionImage now, ClusterImage image) {
        // What this turn gathered belongs to the epoch it was gathered in.
        shard.writeGathered();
        if (!partition.isGone()) shard.guard(partition).run(() -> takeRole(partition, now, image));
    }

    private void takeRole(Partition partition, PartitionImage now, ClusterImage image) {
        boolean isAppointed = Roles.leads(now, nodeId, registered);
        if (Roles.isBehindLog(now, isAppointed, partition.logEpoch(), partition.inheritedEpoch())) {
            awaitHigherEpoch(partition, now);
        } else if (isAppointed && (partition.isLeader() || partition.tier().mayLead(now.leaderEpoch()))) {
            lead(partition, now, image);
        } else {
            follow(partition, now, image);
        }
        partition.adding(now.adding(), nodeId);
    }

    /// Its tier has kept it from leading, and may not any more.
    public void reconsider(Partition partition) {
        ClusterImage image = newestImage();
        PartitionImage now = image.partition(partition.topicId(), partition.name().partition());
        if (!stopped && now != null) assume(partition, now, image);
    }

    public RetentionQueue retention() {
        return retention;
    }

    boolean isStopped() {
        return stopped;
    }

    /// Runs `truncate` once it can do so without holding up the event loop, which may be at once. It never runs if the
    /// partition gets another role first. Nothing may be appended meanwhile.
    ///
    /// @param offset that `truncate` cuts the log at, or [#WHOLE_LOG]
    public void prepareTruncation(Partition partition, long offset, Task truncate) {
        new SlicedTruncation(this, partition, offset, truncate).step();
    }

    /// Drops a log and begins it behind what its tier has.
    public void beginAnew(Partition partition, Tier.Beginning beginning) {
        later(partition.beginAnew(beginning));
        wasCut(partition);
    }

    /// Truncates a mirrored log that this broker leads. Its leadership starts over, because a leader's offsets only
    /// rise. The followers find the truncation by the epochs of their batches.
    ///
    /// @param offset the new end of the log. If it is beyond the present end, the log begins again there, empty.
    public void truncateAsLeader(Partition partition, long offset) {
        shard.writeGathered();
        listener.leadsNoMore(partition);
        partition.stopLeading();
        boolean isWhole = offset > partition.log().endOffset();
        prepareTruncation(partition, isWhole ? WHOLE_LOG : offset, () -> {
            later(isWhole ? partition.truncateFully(offset) : partition.truncateTo(offset));
            wasCut(partition);
            reconsider(partition);
        });
    }

    /// Whether the image is as new as this life of the broker, or newer.
    public boolean isRegistered() {
        return registered && !busy;
    }

    /// Neither leads nor follows, until the controller has raised the leader epoch.
    private void awaitHigherEpoch(Partition partition, PartitionImage now) {
        stopLeading(partition);
        partition.follow(null, now.leaderEpoch());
        listener.follows(partition);
    }

    private void stopLeading(Partition partition) {
        if (!partition.isLeader()) return;
        listener.leadsNoMore(partition);
        partition.stopLeading();
    }

    private void follow(Partition partition, PartitionImage now, ClusterImage image) {
        stopLeading(partition);
        if (Roles.keepsFollowing(partition.following(), partition.knownEpoch(), now, nodeId)) return;
        partition.follow(Roles.following(image, partition.name().topic(), now, nodeId), now.leaderEpoch());
        listener.follows(partition);
    }

    private void lead(Partition partition, PartitionImage now, ClusterImage image) {
        TopicTuning of = tuning.of(partition.name().topic(), image);
        Replicas replicas = Roles.replicas(now, nodeId, of.minIsr());
        boolean wasMirrored = partition.mirror() != null;
        partition.mirror(TopicMirror.of(image.config(ConfigResource.topic(partition.name().topic()))::get));
        partition.movedTo(image.config(ConfigResource.topic(partition.name().topic())).get(TopicMirror.MOVED_TO));
        partition.restoring(partition.mirror() == null && image.config(ConfigResource.topic(partition.name().topic()))
                .has(TopicSettings.MOLDAU_RESTORE_FROM.key()));
        long nowMs = shard.clock().nowMs();
        if (partition.isLeader() && Roles.keepsLeading(partition.leading(), now)) {
            partition.replicas(replicas, nowMs);
            // The topic may have been released on the word of an earlier leader.
            if (wasMirrored) endSourceProducers(partition, image);
            return;
        }
        boolean again = partition.isLeader();
        if (again) listener.leadsNoMore(partition);
        var log = partition.log();
        log.purges().limitToLogEnd();
        makeUpDeletion(partition, image);
        if (Roles.lineage(image, partition.name().topic(), now).isNoteDue(partition.replica())) {
            partition.noteAgreed(now.leaderEpoch());
        }
        long countedEnd = log.epochNote().awaitsFlush() ? log.highWatermark() : log.endOffset();
        var start = new Leading.Start(now.leaderEpoch(), log.endOffset(), Math.min(log.durableEnd(), countedEnd),
                log.highWatermark());
        partition.lead(new Leading(start, replicas, of.durability(), nowMs));
        listener.leads(partition);
        endSourceProducers(partition, image);
    }

    private static void makeUpDeletion(Partition partition, ClusterImage image) {
        DeletedRecords deleted = DeletedRecords.of(image, partition.topicId(), partition.index());
        if (deleted == null) return;
        var log = partition.log();
        long ofEpoch = log.endOfEpoch(deleted.leaderEpoch()).endOffset();
        // A log knows no end of an epoch that is later than all of its own.
        long start = Math.min(deleted.startOffset(), ofEpoch < 0 ? log.endOffset() : ofEpoch);
        if (start <= log.earliestOffset()) return;
        RareSituation.MISSED_DELETION_IS_MADE_UP.mark();
        // Only committed records can be deleted, so the start is a high watermark too.
        partition.told(start, start);
    }

    private static void endSourceProducers(Partition partition, ClusterImage image) {
        if (partition.mirror() != null) return;
        String promotedAt = image.config(ConfigResource.topic(partition.name().topic())).get(TopicMirror.PROMOTED_AT);
        ForeignProducers.forgetIfMissed(partition, TopicMirror.firstOwnEpoch(promotedAt, partition.index()));
    }

    private void delete(Partition partition, ClusterImage image) {
        boolean isKept = KeptTopics.has(image, partition.topicId());
        boolean isOffline = partition.isGone();
        if (isKept && !isOffline) shard.writeGathered();
        if (dropped.has(partition.topicId(), partition.name().partition())) {
            dropped.left(partition.topicId(), partition.name().partition(), image);
            return;
        }
        if (partition.isLeader()) listener.leadsNoMore(partition);
        partition.leave(Errors.UNKNOWN_TOPIC_OR_PARTITION);
        shard.remove(partition);
        moves.left(partition);
        opener.places().left(opener.directory(partition.directory()));
        try {
            // A failed directory may work again after a restart, which then finds the log and keeps it.
            if (isKept && isOffline) partition.log().abandon();
            else if (isKept) opener.kept().keep(shard, partition);
            else later(partition.log().delete(partition.topicId()));
        } catch (DiskFault fault) {
            // Nothing may be left of the log, and an undelete would create an empty one.
            if (isKept && fault.kind() == DiskFault.Kind.MISSING) {
                opener.doubts().raise(partition.topicId(), partition.name(), partition.directory());
                partition.log().abandon();
            }
            // The next start finds a log that is not this broker's any more.
            shard.broken(partition, fault);
        }
    }

    /// Deletes files when their time has come; until then a restart would do it.
    public void later(Removal removal) {
        if (removal == null) return;
        long atNanos = shard.clock().nanosIn(removal.delayMs());
        shard.loop().at(atNanos, () -> shard.work(removal.disk().dir()).run(removal.disk(), removal::run,
                shard.loop(), shard.reportingBugs("deletion of " + removal.files())));
    }

    /// Brings a cut to the platter. A recovery point above the new end must be gone before anything is
    /// appended.
    public void wasCut(Partition partition) {
        CheckpointNotes notes = opener.directory(partition.directory()).noted();
        long end = partition.log().endOffset();
        notes.forgetWhatWasCut(partition.name(), end);
        if (partition.log().committedTruncations() > 0) notes.forgetHighWatermark(partition.name(), end);
        boolean needsPurge = notes.needsPurge(partition.name());
        partition.log().awaitsCheckpoints(needsPurge);
        if (!needsPurge) {
            shard.loop().insist(shard.guard(partition).task(partition::sync));
            return;
        }
        // In the lane of the checkpoints, the first job's write serves all cuts so far, and no thread waits for it.
        shard.work(partition).run(notes, () -> notes.purge(partition.name()), shard.loop(), failure -> {
            if (partition.isGone()) return;
            // The log may have been cut again meanwhile.
            if (failure == null) shard.guard(partition).run(() -> wasCut(partition));
            else if (LogMoves.isFull(failure)) again(() -> wasCut(partition));
            else shard.broken(partition, failure);
        });
    }

    /// There may be room later.
    private void again(Task task) {
        shard.loop().at(shard.clock().nowNanos() + FULL_PAUSE_NANOS, task);
    }

    private void finish(Change change) {
        ClusterDelta delta = change.delta();
        if (!registered && self.isIn(delta.after())) begin(delta.after());
        boolean allTopics = false;
        for (ConfigResource resource : delta.configs()) {
            allTopics |= resource.type() == ConfigResource.BROKER && !resource.isReserved();
            if (resource.type() == ConfigResource.TOPIC) retune(delta.after().topic(resource.name()), delta.after());
        }
        if (allTopics) for (var entry : delta.after().topics()) retune(entry.getValue(), delta.after());
        ClusterImage before = shard.image();
        shard.image(delta.after(), change.end());
        opener.doubts().review(nodeId, shard, shards, delta.after());
        if (registered) opener.kept().sweep(nodeId, shard, shards, before, delta.after());
        listener.applied(delta);
        changes.poll();
        change.applied().run();
        next();
    }

    /// What the metadata gave to this life may be led. It takes from the former life what that led.
    private void begin(ClusterImage image) {
        registered = true;
        for (Partition each : shard.partitions()) {
            PartitionImage now = image.partition(each.topicId(), each.name().partition());
            if (!each.isGone() && now != null && now.replicas().has(nodeId)) assume(each, now, image);
        }
    }

    /// A directory failed: its partitions answer that, and their leaders will be elsewhere.
    public void offline(LogDir directory) {
        for (Partition each : shard.partitions()) {
            if (!each.directory().equals(directory)) continue;
            if (each.isLeader()) listener.leadsNoMore(each);
            each.leave(Errors.KAFKA_STORAGE_ERROR);
        }
        moves.offline(directory);
    }

    /// No further change is carried out; coordinators end. Logs that nobody began to open are left as
    /// they were found; `settled` runs when all others are among the shard's partitions.
    void stop(Task settled) {
        stopped = true;
        moves.stop();
        dropped.stop();
        retention.stop();
        for (Partition each : shard.partitions()) if (each.isLeader()) listener.leadsNoMore(each);
        openings.cancel();
        this.settled = settled;
        if (openings.isEmpty()) shard.loop().atTurnEnd(settled);
    }

    private void retune(TopicImage topic, ClusterImage image) {
        if (topic == null) return;
        TopicTuning of = tuning.of(topic.name(), image);
        for (int i = 0; i < topic.partitionCount(); i++) {
            Partition partition = shard.held(topic.id(), i);
            if (partition == null) continue;
            shard.guard(partition).run(() -> partition.tune(of, nodeId));
            if (partition.isLeader()) assume(partition, topic.partition(i), image);
        }
    }
}
