package moldau.broker.tier;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;
import moldau.base.Guard;
import moldau.base.Saturating;
import moldau.base.fault.DiskFault;
import moldau.base.objectstore.ObjectStore.Operation;
import moldau.base.objectstore.StoreFault;
import moldau.broker.config.BrokerLogSettings;
import moldau.broker.partition.Partition;
import moldau.broker.tier.TierFailures.Task;
import moldau.broker.upkeep.CleanerSlots;
import moldau.log.Cleaning;
import moldau.log.ClosedSegment;
import moldau.log.Log;
import moldau.log.LogRead;
import moldau.log.tier.RemoteSegment;
import moldau.log.tier.SegmentNotes;
import moldau.log.tier.SegmentObjects;
import moldau.log.tier.TierCatalog;
import moldau.log.tier.TierCompaction;
import moldau.log.tier.TierExpiry;
import moldau.log.tier.TierMap;
import moldau.wire.Uuid;

/// A partition leader's remote storage work in one leader epoch. It runs one step at a time, and starts the next as
/// soon as one has succeeded:
///
/// ```text
///   survey, once ──► raise the start ──► delete what nobody needs ──► copy the next segment
///                                                                 └─► compact, beside the others
/// ```
final class TierLeader {
    /// The limit of failed uploads of one segment whose objects could not be deleted. At the limit, the store is
    /// assumed to be down, and no further attempts are added to the metadata topic.
    private static final int LEFTOVERS_MAX = 3;
    private static final long THROTTLED_MS = 200;

    private final TieredPartition tiered;
    private final Partition partition;
    private final ShardTier all;
    private final int epoch;
    private final Set<Uuid> underWay = new HashSet<>();

    /// The catalog that was compared with the store; null before.
    private TierCatalog surveyed;
    private boolean isBusy;
    private boolean isAbandoned;
    /// Null unless a compaction is under way.
    private TierCompaction compacting;
    private long nextMs;
    private int failures;
    private long compactsFromMs;

    TierLeader(TieredPartition tiered, ShardTier all) {
        this.tiered = tiered;
        this.partition = tiered.partition;
        this.all = all;
        this.epoch = partition.knownEpoch();
        this.nextMs = nowMs();
        this.compactsFromMs = nextMs;
    }

    private long nowMs() {
        return all.shard.clock().nowMs();
    }

    /// Whether the metadata still says that we lead, in this epoch.
    boolean isCurrent() {
        return !isAbandoned && !partition.isGone() && !all.isStopped() && partition.knownEpoch() == epoch
                && tiered.isLeaderInMetadata();
    }

    /// After a bug. A step that is under way ends as if another broker led.
    void abandon() {
        isAbandoned = true;
    }

    /// Whether offsets that the catalog lacks are known not to be in the store either.
    boolean hasSurveyed() {
        return surveyed != null && surveyed == tiered.catalog();
    }

    void hurry() {
        nextMs = nowMs();
    }

    void tick() {
        if (isBusy || nowMs() < nextMs || !isCurrent() || tiered.catalog() == null) return;
        isBusy = true;
        try {
            if (!hasSurveyed()) survey();
            else if (!partition.isLeader()) lead();
            else step();
        } catch (DiskFault fault) {
            all.shard.broken(partition, fault);
            ended(false);
        }
    }

    private void rest(long ms) {
        isBusy = false;
        nextMs = Saturating.plus(nowMs(), ms);
    }

    private void ended(boolean isWell) {
        failures = isWell ? 0 : failures + 1;
        rest(isWell ? 0 : all.tier.backoffMs(failures));
        if (isWell) all.shard.loop().insist(tiered.job.task(this::tick));
    }

    private void survey() {
        TierCatalog catalog = tiered.catalog();
        new TierSurvey(tiered, all, this::isCurrent).run(isWell -> {
            if (isWell) surveyed = catalog;
            ended(isWell);
        });
    }

    private void lead() {
        all.assigned.reconsider(partition);
        rest(0);
    }

    private void step() {
        Log log = partition.log();
        boolean isOn = log.settings().tiering().isOn();
        TierMap map = tiered.freeDisk();
        long start = Math.min(log.highWatermark(), isOn ? start(log, map) : log.startOffset());
        if (!partition.isGone() && start > log.tier().deletedBefore()) {
            all.shard.guard(partition).run(() -> partition.raiseStart(start));
        }
        if (partition.isGone()) return;
        Collection<RemoteSegment> segments = tiered.catalog().segments(tiered.id);
        List<RemoteSegment> needless = !isOn ? segments.stream().limit(TierExpiry.SEGMENTS_MAX).toList()
                : TierExpiry.needless(segments, map, log.earliestOffset(), underWay);
        if (needless.isEmpty()) {
            if (!copy()) idle();
            return;
        }
        // A store that refuses deletions only must not fill the disk.
        all.steps.delete(needless, tiered.job, isWell -> {
            if (isWell || !isCurrent() || !hasSurveyed() || !copyOrBreak()) ended(isWell);
        });
    }

    private long start(Log log, TierMap map) {
        long held = Math.min(log.startOffset(), map.firstFrom(log.earliestOffset(), log.startOffset()));
        LongUnaryOperator startAt = ms -> TierExpiry.start(map, held, log.settings(), log.tier().onlyLocalBytes(), ms);
        long expired = startAt.applyAsLong(all.shard.wallMs());
        if (expired <= held) return held;
        return Math.max(held, all.shard.deletableBefore(partition, expired,
                () -> startAt.applyAsLong(log.settings().overdueAsOfMs(all.shard.wallMs())), this::hurry));
    }

    private boolean copyOrBreak() {
        try {
            return copy();
        } catch (DiskFault fault) {
            all.shard.broken(partition, fault);
            return false;
        }
    }

    /// @return false if nothing is to be copied now
    private boolean copy() {
        Log log = partition.log();
        if (!log.settings().tiering().movesOut() || all.tier.copyRate.isExceeded()) return false;
        if (log.tier().nextToCopyRead() instanceof LogRead read) {
            all.shard.logReads().runInBackground(partition, read, this::hurry);
            return false;
        }
        ClosedSegment next = log.tier().nextToCopy(all.shard.wallMs());
        if (next == null) return false;
        if (leftovers(next.outline().start()) >= LEFTOVERS_MAX) {
            all.steps.failures.heldBack(tiered.id, nowMs());
            return false;
        }
        SegmentObjects.Content content = each -> {
            var beside = new SegmentObjects.Beside(next.producers(), next.outline().history(), next.aborted());
            next.read(each);
            return beside;
        };
        Consumer<DiskFault> failed = fault -> {
            if (fault.kind() == DiskFault.Kind.MISSING) next.reportMissing();
            else unreadable(fault);
        };
        write(next.outline(), SegmentNotes.NONE,
                new TierSteps.Source(content, () -> next.isOf(partition.log()), failed), tiered.job,
                isWell -> {
                    if (isWell && !partition.isGone()) all.shard.guard(partition).run(next::uploaded);
                    ended(isWell);
                });
        return true;
    }

    private long leftovers(long start) {
        return tiered.catalog().segments(tiered.id).stream()
                .filter(each -> each.start() == start && each.state() != RemoteSegment.State.COPIED).count();
    }

    private void unreadable(DiskFault fault) {
        if (fault.kind() != DiskFault.Kind.MISSING && !partition.isGone()) all.shard.broken(partition, fault);
    }

    private void write(
            ClosedSegment.Outline outline, SegmentNotes notes, TierSteps.Source source, Guard guard,
            Consumer<Boolean> done) {
        var segment = RemoteSegment.begin(
                tiered.id, all.tier.newSegmentId(), outline, notes, all.tier.nodeId, all.shard.wallMs());
        underWay.add(segment.id());
        all.steps.copy(segment, source, guard, isWell -> {
            underWay.remove(segment.id());
            done.accept(isWell);
        });
    }

    private void idle() {
        compact();
        failures = 0;
        rest(all.tier.copyRate.isExceeded() ? THROTTLED_MS : all.tier.intervalMs());
    }

    /// Compacts the remote segments below the local log start offset, if that is due. Above it, a consumer could still
    /// read a value from the disk while its tombstone expires in remote storage.
    private void compact() {
        Log log = partition.log();
        boolean may = log.settings().compacts() && log.settings().tiering().isOn() && nowMs() >= compactsFromMs
                && all.tier.settings().get(BrokerLogSettings.LOG_CLEANER_ENABLE) && !all.tier.isCompacting.get();
        long wallMs = all.shard.wallMs();
        TierCompaction compaction = !may ? null : TierCompaction.ifDue(all.tier.reader, tiered.map(),
                log.earliestOffset(), Math.min(log.startOffset(), log.lastStableOffset()), log.settings(), wallMs);
        if (compaction == null) return;
        Cleaning.Limits limits = CleanerSlots.Rules.of(all.tier.settings(), all.tier.keyTableBytes()).limits();
        var aborts = log.abortedTransactionsLater(log.earliestOffset(), compaction.end());
        NavigableMap<Long, Integer> history = log.tier().history();
        var groups = new ArrayDeque<TierCompaction.Group>();
        Guard guard = guardOf(compaction);
        var task = new Task(Operation.READ, "compact", tiered.id);
        long earliest = log.earliestOffset();
        // The node's only compaction slot is taken last, because a disk failure above would leak it.
        if (!all.tier.isCompacting.compareAndSet(false, true)) return;
        compacting = compaction;
        guard.run(() -> all.tier.copiers.run(null,
                () -> groups.addAll(compaction.plan(limits, aborts.get(), history, wallMs)), all.shard.loop(),
                guard.done(failure -> {
                    if (failure instanceof DiskFault fault) unreadable(fault);
                    else if (!isOvertaken(failure, earliest)) all.steps.ended(task, failure);
                    rewrite(compaction, groups, failure == null);
                })));
    }

    /// Whether retention has deleted a segment that a compaction was about to read, which is no fault of the store.
    ///
    /// @param earliest where the log started when the compaction began
    private boolean isOvertaken(RuntimeException failure, long earliest) {
        return failure instanceof StoreFault fault && fault.isMissing()
                && (partition.isGone() || partition.log().earliestOffset() > earliest);
    }

    /// Returns a guard that releases the node's only slot for remote compaction after a bug.
    private Guard guardOf(TierCompaction compaction) {
        return bug -> {
            tiered.job.failed(bug);
            end(compaction);
        };
    }

    private void end(TierCompaction compaction) {
        if (compacting != compaction) return;
        compacting = null;
        all.tier.isCompacting.set(false);
        compaction.close();
    }

    private void rewrite(TierCompaction compaction, ArrayDeque<TierCompaction.Group> groups, boolean isWell) {
        BooleanSupplier stands = () -> isCurrent() && partition.log().settings().compacts();
        if (isWell && !groups.isEmpty() && stands.getAsBoolean()) {
            if (all.tier.copyRate.isExceeded()) {
                all.shard.loop().at(all.shard.clock().nanosIn(THROTTLED_MS),
                        guardOf(compaction).task(() -> rewrite(compaction, groups, true)));
                return;
            }
            TierCompaction.Group next = groups.poll();
            write(next.outline(), SegmentNotes.COMPACTED,
                    new TierSteps.Source(compaction.content(next), stands, this::unreadable), guardOf(compaction),
                    isWritten -> rewrite(compaction, groups, isWritten));
            return;
        }
        end(compaction);
        // Each attempt reads the whole tier, so one that fails is not repeated soon.
        if (isWell) hurry();
        else compactsFromMs = Saturating.plus(nowMs(), Saturating.times(20, all.tier.intervalMs()));
    }
}
