package moldau.broker.mirror;

import java.nio.ByteBuffer;
import java.util.List;
import moldau.base.fault.Malformed;
import moldau.broker.partition.ForeignProducers;
import moldau.broker.partition.Partition;
import moldau.broker.storage.AssignedPartitions;
import moldau.log.Appended;
import moldau.log.EpochEnd;
import moldau.log.Log;
import moldau.log.LogSettings;
import moldau.log.Producers;
import moldau.wire.Errors;
import moldau.wire.batch.Batch;
import moldau.wire.batch.Batches;
import moldau.wire.batch.ProducerReset;
import moldau.wire.inventory.MissedDeletions;
import moldau.wire.message.FetchRequest;
import moldau.wire.message.FetchResponse;
import moldau.wire.mirror.MirrorDefinition;
import moldau.wire.mirror.MirrorProgress;
import moldau.wire.mirror.MirrorProgress.State;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Builds the fetches from the source for one mirrored partition during one leadership, and handles the responses.
///
/// The stopped state is not stored. Every leader finds its cause again from the two logs, every few seconds.
final class MirroredPartition {
    static final String EPOCH_TOO_LOW = "the controller has not yet raised the leader epoch above the source's";

    private static final Logger LOG = LoggerFactory.getLogger(MirroredPartition.class);
    private static final long RETRY_MS = 200;
    private static final long STOPPED_RETRY_MS = 5_000;
    /// After this long without a response, a source without topic ids may have recreated the topic, so its log is
    /// verified again.
    private static final long TRUSTED_MS = 2_000;
    /// The leader waits for its followers beyond this, or a fast source would push them out of the ISR.
    private static final long UNCOMMITTED_BYTES_MAX = 16 << 20;
    private static final String COPY_AGAIN = " Delete the topic here to copy it again, or run a failover to keep it.";

    /// What a fetch from the source is for.
    ///
    /// ```text
    ///   VERIFY_LAST_BATCH ◄──► COPY    chosen for each fetch from the end of the log
    ///   FIND_DIVERGENCE                from a diverging epoch until the logs agree, and then COPY
    ///   RECOUNT                        in place of the first two, while the TombstoneGuard asks for it
    /// ```
    private enum FetchPurpose {
        /// Looks for the last offset that both logs have in common.
        FIND_DIVERGENCE,
        /// Fetches the [LastBatch] again, and appends what follows only if it is unchanged.
        VERIFY_LAST_BATCH,
        /// Reads the source a second time, to see whether compaction has removed records that were copied.
        RECOUNT,
        COPY
    }

    /// Whether the source is known to have the log that was copied. It may have another one after any interruption.
    private enum SourceLog { UNVERIFIED, VERIFIED }

    private enum Lifecycle {
        MIRRORING,
        /// The source's transactions are aborted and its producers forgotten, so that local ones can write.
        CLOSED,
        /// The leadership has ended, or the topic is no longer mirrored.
        ENDED
    }

    final Partition partition;
    /// The fetch that is under way for it; null if there is none.
    Object fetch;

    private final AssignedPartitions assigned;
    private final MirrorLag lag = new MirrorLag();
    private State state = State.WAITING;
    private String reason = "the source has not answered yet";
    private String remedy = "";
    private long resumesMs = Long.MIN_VALUE;
    private Lifecycle lifecycle = Lifecycle.MIRRORING;
    private SourceLog sourceLog = SourceLog.UNVERIFIED;
    /// Never `RECOUNT`, which only interrupts another purpose: see [#purpose].
    private FetchPurpose chosenPurpose = FetchPurpose.COPY;
    /// The epoch and offset that `FIND_DIVERGENCE` asks about; null for the other purposes.
    private EpochEnd probe;
    /// The epoch of the last batch, where the log itself names a later epoch without batches; else -1.
    private int agreedEpoch = -1;
    /// The leader that was asked last, if the fetch had the epoch of the last batch; else null.
    private SourceCluster.Leader askedWithEpoch;
    /// A leader that refuses every fetch with an epoch, as it does for a topic that was set back to a format before
    /// Kafka 0.11. Its log is compared by the [LastBatch] instead. Null if none has refused.
    private SourceCluster.Leader withoutEpochs;
    /// Null until the source first answers.
    private TombstoneGuard tombstones;
    private final MissedDeletions deletions = new MissedDeletions();
    /// Whether this leader has seen the log empty, so that [#deletions] knows the whole copy.
    private boolean hasBegunEmpty;
    private final long ledSinceMs;
    /// The end of the log after the source's producers were ended; -1 before.
    private long closedEnd = -1;

    MirroredPartition(Partition partition, AssignedPartitions assigned) {
        this.partition = partition;
        this.assigned = assigned;
        this.ledSinceMs = partition.shard().wallMs();
    }

    String topic() {
        return partition.name().topic();
    }

    int index() {
        return partition.name().partition();
    }

    void end() {
        assert lifecycle != Lifecycle.ENDED : partition + " ends twice";
        lifecycle = Lifecycle.ENDED;
    }

    boolean isCurrent() {
        return lifecycle != Lifecycle.ENDED && partition.isLeader() && partition.mirror() != null;
    }

    private long nowMs() {
        return partition.shard().clock().nowMs();
    }

    /// Ends the retry backoff, because a setting has changed.
    void wake() {
        resumesMs = Long.MIN_VALUE;
        if (tombstones != null) noteRetention();
    }

    private void noteRetention() {
        LogSettings settings = partition.log().settings();
        if (settings.compacts()) tombstones.retention(settings.compaction().deleteRetentionMs());
    }

    private FetchPurpose purpose() {
        if (chosenPurpose == FetchPurpose.FIND_DIVERGENCE || tombstones == null) return chosenPurpose;
        return tombstones.recounts(partition.log().endOffset()) ? FetchPurpose.RECOUNT : chosenPurpose;
    }

    private boolean fetchesFromEnd() {
        return purpose() == FetchPurpose.COPY || purpose() == FetchPurpose.VERIFY_LAST_BATCH;
    }

    private void chooseWhetherToVerify(boolean lacksEpochs) {
        assert fetchesFromEnd() : partition + " would abandon " + purpose();
        // Under a low throttle every response is old, so age alone never causes two verifications in a row.
        boolean verifies = (lacksEpochs || partition.mirror().sourceId().isEmpty()) && LastBatch.exists(partition.log())
                && (sourceLog == SourceLog.UNVERIFIED
                        || chosenPurpose == FetchPurpose.COPY && lag.responseAgeMs(nowMs()) > TRUSTED_MS);
        chosenPurpose = verifies ? FetchPurpose.VERIFY_LAST_BATCH : FetchPurpose.COPY;
    }

    private void verified() {
        assert purpose() == FetchPurpose.VERIFY_LAST_BATCH : partition + " is verified during " + purpose();
        sourceLog = SourceLog.VERIFIED;
    }

    /// The source can report a diverging epoch in any response, so a search can begin from any purpose.
    private void searchFrom(EpochEnd next) {
        assert probe == null || next.endOffset() <= probe.endOffset() : partition + " searches forwards to " + next;
        chosenPurpose = FetchPurpose.FIND_DIVERGENCE;
        probe = next;
    }

    private void endSearch() {
        assert purpose() == FetchPurpose.FIND_DIVERGENCE : partition + " ends a search during " + purpose();
        chosenPurpose = FetchPurpose.COPY;
        probe = null;
    }

    boolean mayFetch() {
        if (fetch != null || !partition.copiesFromSource() || nowMs() < resumesMs) return false;
        if (!partition.log().isSettled()) return false;
        if (!partition.leading().hasEnoughInSync()) {
            waits("too few replicas are in sync here");
            return false;
        }
        return true;
    }

    /// Whether so much is uncommitted that the followers, or the disk, must catch up before the next fetch.
    boolean isAheadOfFollowers() {
        Log log = partition.log();
        return log.highWatermark() < log.endOffset() && log.bytesFrom(log.highWatermark()) >= UNCOMMITTED_BYTES_MAX;
    }

    /// Whether it copies, and the source's last answer said that there is more.
    boolean isBehind() {
        return state == State.COPYING && partition.log().endOffset() < lag.sourceEnd();
    }

    /// Returns the leader at the source; null if there is none to ask, which the status then explains.
    SourceCluster.Leader route(SourceCluster.Topic topic) {
        String id = partition.mirror().sourceId();
        SourceCluster.Leader leader = topic.leaders().get(index());
        if (topic.isGone() && topic.error() == Errors.UNKNOWN_TOPIC_OR_PARTITION) {
            stops("", "The source has deleted the topic. Delete it here too, or run a failover to keep it.");
        } else if (topic.isGone()) {
            waits(MirrorFailure.text(topic.error(), "the source does not describe the topic", null));
        } else if (!id.isEmpty() && !topic.id().isEmpty() && !topic.id().equals(id)) {
            stops("", "The source has deleted the topic and created it again." + COPY_AGAIN);
        } else if (leader == null || leader.broker() < 0) {
            waits("the partition has no leader at the source");
        } else if (leader.epoch() >= 0 && leader.epoch() < lastEpoch()) {
            waits("the source names a leader that is older than the records here");
        } else {
            return leader;
        }
        return null;
    }

    FetchRequest.Partition request(SourceCluster.Leader leader, int bytesMax, boolean withEpoch) {
        boolean lacksEpochs = fetchesFromEnd() && leader.equals(withoutEpochs);
        if (fetchesFromEnd()) chooseWhetherToVerify(lacksEpochs);
        EpochEnd from = switch (purpose()) {
            case FIND_DIVERGENCE -> probe;
            case VERIFY_LAST_BATCH -> new EpochEnd(lastEpoch(), partition.log().endOffset() - 1);
            case RECOUNT -> new EpochEnd(-1, tombstones.recountOffset());
            case COPY -> new EpochEnd(lastEpoch(), partition.log().endOffset());
        };
        int epoch = withEpoch && !lacksEpochs ? from.epoch() : -1;
        askedWithEpoch = epoch >= 0 ? leader : null;
        return FetchRequest.Partition.DEFAULT.withPartition(index()).withCurrentLeaderEpoch(leader.epoch())
                .withFetchOffset(from.endOffset()).withLastFetchedEpoch(epoch).withPartitionMaxBytes(bytesMax);
    }

    private int lastEpoch() {
        if (agreedEpoch >= 0) return agreedEpoch;
        int epoch = partition.log().epochAt(partition.log().endOffset() - 1);
        return epoch >= 0 ? epoch : partition.log().latestEpoch();
    }

    /// Takes an answer without an error, and writes its batches.
    ///
    /// @return the epoch that this partition's own must exceed before it can go on; -1 if it does
    int fetched(FetchResponse.Partition row) {
        if (row.divergingEpoch().epoch() >= 0) {
            diverged(new EpochEnd(row.divergingEpoch().epoch(), row.divergingEpoch().endOffset()));
            return -1;
        }
        if (purpose() == FetchPurpose.FIND_DIVERGENCE) {
            agreesUpTo(probe);
            return -1;
        }
        lag.heard(row.highWatermark(), nowMs());
        ByteBuffer records = row.records() == null ? ByteBuffer.allocate(0) : row.records();
        watchTombstones(row.logState());
        try {
            if (purpose() == FetchPurpose.RECOUNT) {
                recounted(tombstones.recount(records));
                return -1;
            }
            if (purpose() == FetchPurpose.VERIFY_LAST_BATCH && !continuesThisLog(records)) return -1;
            int epoch = records.hasRemaining() ? append(records, row.logStartOffset(), row.logState()) : copied();
            if (state == State.COPYING && isCurrent()) followStart(row.logStartOffset());
            return epoch;
        } catch (Malformed wrong) {
            stops("", "The source returned a corrupt batch: " + wrong.getMessage());
            return -1;
        }
    }

    private void watchTombstones(FetchResponse.LogState source) {
        Log log = partition.log();
        if (tombstones == null) {
            tombstones = new TombstoneGuard(partition.mirror().sinceMs(), log.newestTimestamp(), ledSinceMs);
        }
        if (log.endOffset() == log.earliestOffset()) {
            hasBegunEmpty = true;
            deletions.forgive(source);
            tombstones.begins(log.endOffset(), lag.sourceEnd(), partition.shard().wallMs());
        }
        noteRetention();
    }

    private void recounted(boolean isWhole) {
        if (!isWhole && !acceptsMissedTombstones()) return;
        state = State.WAITING;
        reason = "the copy took longer than delete.retention.ms, so the source is read once more to check it";
        remedy = "";
    }

    private boolean continuesThisLog(ByteBuffer records) {
        Batches batches = new Batches().over(records);
        if (!batches.next()) {
            waits("the source does not return the last record that was copied");
        } else if (LastBatch.matches(partition.log(), batches.batch())) {
            verified();
        } else {
            stops("", "The source has another record at offset " + (partition.log().endOffset() - 1) + ". It has"
                    + " created the topic again, or has truncated it." + COPY_AGAIN);
        }
        return sourceLog == SourceLog.VERIFIED;
    }

    private int append(ByteBuffer records, long sourceStart, FetchResponse.LogState source) {
        assert fetchesFromEnd() : partition + " appends during " + purpose();
        Log log = partition.log();
        long end = log.endOffset();
        long next = end;
        long count = 0;
        int epoch = -1;
        boolean isCompacted = false;
        boolean hasReset = false;
        for (Batches batches = new Batches().over(records); batches.next(); ) {
            Batch batch = batches.batch();
            if (batch.lastOffset() < end) continue;
            isCompacted |= batch.baseOffset() > next
                    || batch.recordCount() <= batch.lastOffsetDelta() && !ProducerReset.is(batch);
            hasReset |= ProducerReset.is(batch);
            next = Math.max(next, batch.nextOffset());
            count += Math.max(0, batch.recordCount());
            epoch = Math.max(epoch, batch.leaderEpoch());
        }
        if (epoch >= partition.leaderEpoch()) {
            waits(EPOCH_TOO_LOW);
            return epoch;
        }
        if (!hasAllTombstones(source, isCompacted)) return -1;
        if (hasReset && !mayReset(records, sourceStart)) return -1;
        int bytes = records.remaining();
        Appended outcome = partition.appendForeign(records.duplicate());
        partition.shard().writeGathered();
        if (!isCurrent()) return -1;
        if (log.endOffset() > end) agreedEpoch = -1;
        assert log.endOffset() >= end && log.endOffset() <= next
                : partition + " ends at " + log.endOffset() + " after the batches from " + end + " to " + next;
        tombstones.appended(records, end, log.endOffset());
        if (outcome instanceof Appended.Invalid invalid) {
            stops("", "The source returned a batch that cannot be appended: " + invalid.reason());
        } else if (outcome == Appended.Refused.NOT_CONTIGUOUS) {
            stops("", "The source returned a batch that overlaps offset " + end + '.' + COPY_AGAIN);
        } else if (log.endOffset() < next) {
            waits("the disk is full");
        } else {
            partition.shard().traffic().written(topic(), bytes, count);
            copied();
        }
        return -1;
    }

    private int copied() {
        if (state == State.STOPPED) LOG.info("Mirror {} copies {} again", partition.mirror().name(), partition);
        state = State.COPYING;
        reason = "";
        remedy = "";
        lag.reached(partition.log().highWatermark());
        tombstones.reached(partition.log().endOffset(), lag.sourceEnd(), partition.shard().wallMs());
        noteRetention();
        if (purpose() == FetchPurpose.RECOUNT) recounted(true);
        return -1;
    }

    /// Whether no tombstone or marker was missed. Elapsed time decides only if the source does not report its
    /// compaction.
    private boolean hasAllTombstones(FetchResponse.LogState source, boolean isCompacted) {
        Log log = partition.log();
        return switch (deletions.check(source, log.endOffset())) {
            case NONE -> true;
            // A transaction that is open here needs its marker, even if the source has replaced all its records.
            case HARMLESS -> log.producers().withOpenRecordsFrom(log.earliestOffset()).isEmpty()
                    || isInTime(isCompacted);
            case UNKNOWN -> isInTime(isCompacted);
            case SOME -> {
                // A leader that takes over a first copy does not know how far the source was compacted at its start.
                boolean mayBeHarmless = !hasBegunEmpty && source.purgedEnd() <= partition.mirror().firstEnd(index());
                if (mayBeHarmless) yield isInTime(isCompacted);
                boolean isAccepted = acceptsMissedTombstones();
                if (isAccepted) deletions.forgive(source);
                yield isAccepted;
            }
        };
    }

    private boolean isInTime(boolean isCompacted) {
        return !isCompacted || tombstones.allowsGap(lag.sourceEnd(), partition.shard().wallMs())
                || acceptsMissedTombstones();
    }

    /// Stops the partition, unless an operator has accepted the risk.
    private boolean acceptsMissedTombstones() {
        Log log = partition.log();
        String skip = MirrorProgress.SKIP + log.endOffset();
        if (partition.mirror().accepts(index(), skip)) {
            tombstones.trust(partition.shard().wallMs());
            return true;
        }
        stops(skip, "The source has compacted the partition while the mirror was behind for longer than"
                + " delete.retention.ms. Deleted keys may stay here. If a new copy stops too, raise that setting at"
                + " the source." + COPY_AGAIN);
        return false;
    }

    private boolean mayReset(ByteBuffer records, long sourceStart) {
        if (!ResetGuard.exposesRecords(partition.log(), records)) return true;
        if (sourceStart > partition.log().earliestOffset()) {
            // The source may have deleted the transaction's records.
            followStart(sourceStart);
            waits("the records that the source has deleted are being deleted here");
        } else {
            stops("", "A transaction is open here, and the source has lost the marker that ended it." + COPY_AGAIN);
        }
        return false;
    }

    private void followStart(long sourceStart) {
        long start = Math.min(sourceStart, partition.log().highWatermark());
        if (start > partition.log().earliestOffset()) partition.raiseStart(start);
    }

    /// The source's log has `theirs` where ours has a later epoch or more records (KIP-279).
    private void diverged(EpochEnd theirs) {
        EpochEnd ours = partition.log().endOfEpoch(theirs.epoch());
        long upTo = Math.min(theirs.endOffset(), probe == null ? partition.log().endOffset() : probe.endOffset());
        long commonEnd = Math.min(upTo, ours.endOffset());
        if (ours.epoch() < 0 || upTo < 0) waits("the source reports an epoch that this log does not know");
        else if (ours.epoch() < theirs.epoch()) searchFrom(new EpochEnd(ours.epoch(), commonEnd));
        else agreesUpTo(new EpochEnd(theirs.epoch(), commonEnd));
    }

    private void agreesUpTo(EpochEnd common) {
        assert common.endOffset() <= partition.log().endOffset() : common + " is beyond the end of " + partition;
        if (purpose() == FetchPurpose.FIND_DIVERGENCE) endSearch();
        if (common.endOffset() < partition.log().endOffset()) {
            truncated(common.endOffset());
        } else {
            agreedEpoch = common.epoch();
            resumesMs = nowMs() + RETRY_MS;
        }
    }

    /// The source refused the offset, and has the records in `[start, end)`. If it has deleted exactly the records that
    /// are here, no batch is left to verify.
    void outOfRange(long start, long end) {
        long ours = partition.log().endOffset();
        FetchPurpose purpose = purpose();
        if (purpose == FetchPurpose.FIND_DIVERGENCE) agreesUpTo(probe);
        else if (purpose == FetchPurpose.RECOUNT) recounted(false);
        else if (purpose == FetchPurpose.VERIFY_LAST_BATCH && start == ours) verified();
        else if (start > ours) overtaken(start);
        else if (end < ours) truncated(end);
        else refusedWithinLog(ours);
    }

    private void refusedWithinLog(long offset) {
        if (askedWithEpoch != null) withoutEpochs = askedWithEpoch;
        waits("the source refuses offset " + offset);
    }

    private void overtaken(long start) {
        long end = partition.log().endOffset();
        assert start > end : partition + " would lose records by a jump from " + end + " to " + start;
        String skip = MirrorProgress.SKIP + end;
        // Streams deletes the records of a repartition topic as soon as it has processed them.
        boolean isNoLoss = start <= partition.mirror().start(index()) || topic().endsWith("-repartition");
        // During the initial copy, skipping ahead loses nothing that a mirror created now would get.
        isNoLoss |= end < partition.mirror().firstEnd(index());
        if (isNoLoss || partition.mirror().accepts(index(), skip)) {
            LOG.info("Mirror {} moves {} from offset {} to the source's log start offset {}",
                    partition.mirror().name(), partition, end, start);
            assigned.truncateAsLeader(partition, start);
        } else {
            stops(skip, "The source deleted offsets " + end + " to " + (start - 1) + " before they were copied.");
        }
    }

    private void truncated(long offset) {
        Log log = partition.log();
        assert offset < log.endOffset() : partition + " has nothing to truncate at " + offset;
        String what = "Offsets " + offset + " to " + (log.endOffset() - 1) + " hold records that the source does not"
                + " have.";
        String cut = MirrorProgress.CUT + offset + ':' + lastEpoch();
        long remoteEnd = log.settings().tiering().isOn() ? partition.tier().end() : 0;
        if (remoteEnd < 0) {
            waits("the end of remote storage is not known yet");
        } else if (log.settings().compacts()) {
            // Any replica may have removed older records because of those that a truncation would remove.
            stops("", what + " A compacted topic cannot be truncated." + COPY_AGAIN);
        } else if (offset < Math.max(log.startOffset(), remoteEnd)) {
            stops("", what + " Some of them were deleted or uploaded, so the log cannot be truncated." + COPY_AGAIN);
        } else if (log.epochAt(offset) < 0) {
            // Followers find a truncation only by the epochs of their batches.
            stops("", what + " Messages in a format before Kafka 0.11 cannot be truncated." + COPY_AGAIN);
        } else if (partition.mirror().accepts(index(), cut)) {
            LOG.warn("Mirror {} truncates {} from offset {} to {}, as an operator has accepted",
                    partition.mirror().name(), partition, log.endOffset(), offset);
            assigned.truncateAsLeader(partition, offset);
        } else {
            stops(cut, what);
        }
    }

    /// Backs off after a transient problem. A stopped partition stays stopped until a response lets it continue.
    void waits(String why) {
        sourceLog = SourceLog.UNVERIFIED;
        resumesMs = nowMs() + (state == State.STOPPED ? STOPPED_RETRY_MS : RETRY_MS);
        if (state == State.STOPPED) return;
        state = State.WAITING;
        reason = why;
    }

    void stops(String possibleRemedy, String why) {
        if (state != State.STOPPED) LOG.warn("Mirror {} has stopped {}. {}", partition.mirror().name(), partition, why);
        sourceLog = SourceLog.UNVERIFIED;
        state = State.STOPPED;
        remedy = possibleRemedy;
        reason = why;
        resumesMs = nowMs() + STOPPED_RETRY_MS;
    }

    /// Prepares a closing partition for local producers. Every leader does so again, because it cannot know how far
    /// the one before it got. Nobody has written in between, as the topic is writable only after all are done.
    void close() {
        if (lifecycle != Lifecycle.MIRRORING || !partition.mirror().isClosing()) return;
        List<Producers.State> aborted = ForeignProducers.forget(partition);
        if (aborted == null) return;
        assert lifecycle == Lifecycle.MIRRORING : partition + " closes when it is " + lifecycle;
        lifecycle = Lifecycle.CLOSED;
        closedEnd = partition.log().endOffset();
        for (Producers.State each : aborted) {
            LOG.warn("Mirror {} aborted the open transaction of producer {} from offset {} of {}",
                    partition.mirror().name(), each.producerId(), each.transactionStart(), partition);
        }
    }

    /// @param mirror null if the topic's mirror is not defined
    MirrorProgress progress(MirrorDefinition mirror) {
        Log log = partition.log();
        long end = log.highWatermark();
        State shown = state;
        String why = reason;
        if (partition.mirror().isClosing()) {
            // A follower that has not fetched in this epoch may have more of the source's records than this leader.
            boolean isClosed = lifecycle == Lifecycle.CLOSED && end >= closedEnd && hasFollowersAt(closedEnd);
            shown = isClosed ? State.CLOSED : State.CLOSING;
            why = "";
        } else if (mirror == null) {
            shown = State.STOPPED;
            why = "The mirror is not defined.";
        } else if (state != State.STOPPED && !mirror.phase().copies()) {
            shown = State.PAUSED;
            why = "";
        } else if (state == State.COPYING && !hasFollowersAt(end)) {
            shown = State.WAITING;
            why = "the followers here have not fetched yet";
        }
        lag.reached(end);
        return new MirrorProgress(partition.mirror().name(), topic(), index(), shown, log.earliestOffset(), end,
                log.lastStableOffset(), lag.sourceEnd(), lag.responseAgeMs(nowMs()), lagMs(end), remedy, why);
    }

    /// After a jump to the source's log start, the high watermark is there before the followers are.
    private boolean hasFollowersAt(long offset) {
        for (int each : partition.leading().replicas().isr()) {
            if (partition.leading().endOffsetOf(each) < offset) return false;
        }
        return true;
    }

    /// Returns the lag in time. Until this leader has caught up with the source once, the newest record's age is the
    /// estimate.
    private long lagMs(long end) {
        if (lag.isLevel(end, nowMs())) return 0;
        long measured = lag.levelMsAgo(nowMs());
        if (measured >= 0) return measured;
        long newest = lag.sourceEnd() > end ? partition.log().newestTimestamp() : -1;
        return newest < 0 ? -1 : Math.max(0, partition.shard().wallMs() - newest);
    }
}
