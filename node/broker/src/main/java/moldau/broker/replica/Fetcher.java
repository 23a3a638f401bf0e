package moldau.broker.replica;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import moldau.base.Checks;
import moldau.base.Clock;
import moldau.base.Guard;
import moldau.base.Loop;
import moldau.base.Task;
import moldau.base.metrics.RecentSum;
import moldau.broker.metrics.FollowerFigures;
import moldau.broker.partition.News;
import moldau.broker.partition.Partition;
import moldau.broker.partition.Throttle;
import moldau.broker.storage.AssignedPartitions;
import moldau.replication.isr.Cut;
import moldau.state.cluster.PartitionImage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Copies from one leader the partitions that follow it.
///
/// Each partition is in at most one request at a time. All that may be asked is asked together;
/// what becomes ready while that request waits for news goes by another [Lane], so that a partition
/// with something to do never waits for quiet ones. Lanes that are free together become one again.
///
/// A partition stays in its lane's fetch session, and is looked at only when it is due: after a response has named it,
/// after its log or its metadata has changed, and for as long as it is throttled or cannot be fetched.
///
/// Throttled partitions have a lane of their own. A leader sends a batch that is larger than a paced portion only if
/// it comes first in the response (KIP-74), so these partitions must take turns at the front. Beside a busy partition
/// that is in sync, they would never get there.
final class Fetcher {
    private static final Logger LOG = LoggerFactory.getLogger(Fetcher.class);
    private static final int LANES = 3;
    /// The last free lane is kept for a partition that is being synced or truncated, but not for a stalled disk.
    private static final int SYNC_WAIT_MS_MAX = 50;
    /// A fetch waits so long for the journal, so that its partitions stay in their session and need no second fetch.
    private static final int JOURNAL_WAIT_MS_MAX = 5;
    /// A leader does not respond when its throttle allows more, but only when the fetch has timed out. Meanwhile,
    /// other throttled partitions wait for the lane.
    private static final int THROTTLED_WAIT_MS_MAX = 50;
    /// All partitions are looked at this often, so that a change that a bug has left unreported is only late.
    private static final long SWEEP_MS = 5_000;
    private static final long NOT_KEPT = Long.MIN_VALUE;
    private static final Comparator<Followed> LONGEST_WAIT_FIRST = Comparator.comparingLong(each -> each.servedMs);

    private final Fetchers all;
    private final int leader;
    private final Loop loop;
    private final Clock clock;
    private final RecentSum responses;
    private final Guard guard;
    private final Task send;
    /// The leader cannot be reached, or refuses all.
    private final Hindrance hindrance = new Hindrance();
    private final EpochNotice notice;
    private final Lane[] lanes = new Lane[LANES];
    /// Null until a partition is throttled.
    private Lane throttledLane;
    private final List<Followed> followed = new ArrayList<>();
    private final List<Followed> due = new ArrayList<>();
    private long sweptMs;
    private boolean willSend;
    private boolean closed;
    private Loop.Timer timer;
    private long lastLaneKeptUntilMs = NOT_KEPT;
    private long heldForJournalUntilMs = NOT_KEPT;

    Fetcher(Fetchers all, int leader) {
        this.all = all;
        this.leader = leader;
        this.loop = all.shard().loop();
        this.clock = all.shard().clock();
        this.responses = new RecentSum(clock.nowNanos());
        this.sweptMs = clock.nowMs();
        this.guard = all.job(leader);
        this.send = guard.task(this::send);
        this.notice = new EpochNotice(all, leader);
        for (int i = 0; i < LANES; i++) lanes[i] = new Lane(all, this, all.route());
    }

    int leader() {
        return leader;
    }

    Guard guard() {
        return guard;
    }

    void add(Followed one) {
        one.watch = one.partition.watch(new News() {
            @Override
            public void news() {
                markDue(one);
            }

            @Override
            public void changed() {
                markDue(one);
            }
        });
        followed.add(one);
        markDue(one);
        one.partition.onSynced(() -> synced(one));
        wake();
    }

    private void synced(Followed one) {
        if (one.partition.log().isSettled()) one.following.settled();
        markDue(one);
        if (!one.isAsked && !one.isFetching()) wake();
    }

    /// Has the partition looked at before the next fetch.
    void markDue(Followed one) {
        if (!one.isDue) due.add(one);
        one.isDue = true;
        if (one.isFetching()) one.lane().recall();
    }

    /// Something may be asked that could not before.
    void wake() {
        if (willSend) return;
        willSend = true;
        loop.atTurnEnd(send);
    }

    private void send() {
        willSend = false;
        if (closed || all.isStopped()) return;
        Lane lane = free();
        boolean mayCopy = throttledLane == null || !throttledLane.isBusy();
        if (lane == null && !mayCopy || all.endpoint(leader) == null) return; // woken by an answer, by metadata
        if (timer != null) timer.cancel();
        timer = null;
        long nowMs = clock.nowMs();
        if (Checks.ALL) checkSkipped(nowMs);
        if (waitsForJournal(nowMs)) {
            timer = loop.at(Clock.nanosPast(heldForJournalUntilMs), guard.task(this::wake));
            return;
        }
        gatherDue(lane, nowMs);
        long resumesMs = Long.MAX_VALUE;
        boolean isOneSyncing = false;
        var ready = new ArrayList<Followed>(due.size());
        var throttled = new ArrayList<Followed>();
        for (Followed each : due) {
            if (each.isFetching()) continue;
            if (each.mayBeAsked(nowMs)) {
                each.countResponses();
                each.isThrottled = isThrottled(each);
                boolean isHeldBack = each.isThrottled && !mayBeJoining(each);
                if (each.lane() != (isHeldBack ? throttledLane : lane)) each.leaveLane();
                (isHeldBack ? throttled : ready).add(each);
            } else {
                each.leaveLane();
                if (each.following.mayFetch(nowMs) || each.following.isCutting()) isOneSyncing |= !each.isAsked;
                else resumesMs = Math.min(resumesMs, each.following.resumesMs());
            }
        }
        if (lane != null) resumesMs = Math.min(resumesMs, ask(lane, ready, isOneSyncing, nowMs));
        if (mayCopy && !throttled.isEmpty()) resumesMs = Math.min(resumesMs, askThrottled(throttled, nowMs));
        if (resumesMs != Long.MAX_VALUE) {
            timer = loop.at(Clock.nanosPast(resumesMs), guard.task(this::wake));
        }
    }

    private boolean waitsForJournal(long nowMs) {
        boolean isOneInJournal = false;
        for (Followed each : due) isOneInJournal |= !each.isFetching() && each.partition.syncing().isInJournal();
        if (!isOneInJournal) {
            heldForJournalUntilMs = NOT_KEPT;
            return false;
        }
        if (heldForJournalUntilMs == NOT_KEPT) heldForJournalUntilMs = nowMs + JOURNAL_WAIT_MS_MAX;
        return nowMs < heldForJournalUntilMs;
    }

    /// @param lane the one that fetches next, and takes over the partitions of other free lanes; null if all are busy
    private void gatherDue(Lane lane, long nowMs) {
        for (Lane each : lanes) if (each != lane && !each.isBusy() && !each.isEmpty()) each.release();
        if (nowMs - sweptMs >= SWEEP_MS) {
            sweptMs = nowMs;
            followed.forEach(this::markDue);
        }
        boolean hasOneLeft = false;
        for (Followed each : due) hasOneLeft |= !each.isCurrent();
        if (hasOneLeft) dropThoseThatLeft(nowMs);
    }

    private void dropThoseThatLeft(long nowMs) {
        notice.send(followed, all.endpoint(leader), nowMs);
        for (Followed each : followed) {
            if (each.isCurrent()) continue;
            each.leaveLane();
            each.watch.leave();
        }
        followed.removeIf(each -> !each.isCurrent());
        due.removeIf(each -> !each.isCurrent());
        // Perhaps for good: an answer under way is for partitions that follow no more.
        if (followed.isEmpty()) closeLanes();
    }

    private void checkSkipped(long nowMs) {
        for (Followed each : followed) {
            if (each.isDue || each.partition.hasNewsPending()) continue;
            assert each.isCurrent() && each.lane() != null && each.mayBeAsked(nowMs) && each.isKnownToLeader()
                    && !mayBeThrottled(each) : "I101: a follower would skip a change of " + each;
        }
    }

    /// @return when to try again, or `Long.MAX_VALUE` if there is no need
    private long ask(Lane lane, List<Followed> ready, boolean isOneSyncing, long nowMs) {
        boolean isLaneNeededSoon = isOneSyncing && freeLanes() == 1;
        if (keepsLastLane(isLaneNeededSoon, nowMs)) return lastLaneKeptUntilMs;
        // Whether a throttle holds a partition back changes with time, and nothing reports that.
        for (Followed each : ready) each.isDue = mayBeThrottled(each);
        due.removeIf(each -> !each.isDue);
        // Hundreds of truncations take longer than the lane is kept, and the later ones must get it back soon.
        int waitMs = isLaneNeededSoon ? Math.min(all.rules().waitMs(), SYNC_WAIT_MS_MAX) : all.rules().waitMs();
        if (!ready.isEmpty() || !lane.isEmpty()) lane.ask(all.endpoint(leader), ready, waitMs);
        return Long.MAX_VALUE;
    }

    /// @return when to try again, or `Long.MAX_VALUE` if there is no need
    private long askThrottled(List<Followed> throttled, long nowMs) {
        Throttle throttle = all.shard().throttles().following();
        if (throttle.isExceeded()) return nowMs + throttle.pauseMs();
        if (throttledLane == null) throttledLane = new Lane(all, this, all.throttledRoute());
        // Within a fetch session, the leader keeps the same order by itself.
        throttled.sort(LONGEST_WAIT_FIRST);
        throttledLane.ask(all.endpoint(leader), throttled, Math.min(all.rules().waitMs(), THROTTLED_WAIT_MS_MAX));
        return Long.MAX_VALUE;
    }

    /// If quiet partitions took the last free lane, one whose sync ends a moment later could not report it until a
    /// fetch has timed out, and its producers would wait as long. So they wait for it and go together.
    private boolean keepsLastLane(boolean isLaneNeededSoon, long nowMs) {
        if (!isLaneNeededSoon) {
            lastLaneKeptUntilMs = NOT_KEPT;
            return false;
        }
        if (lastLaneKeptUntilMs == NOT_KEPT) lastLaneKeptUntilMs = nowMs + SYNC_WAIT_MS_MAX;
        return nowMs < lastLaneKeptUntilMs;
    }

    /// Whether the throttle may hold this replica back: only one that is not in sync (KIP-73).
    private boolean isThrottled(Followed one) {
        return mayBeThrottled(one)
                && !all.shard().oversight().hasLeftEarly(one.partition, all.self().id(), one.caughtUpMs);
    }

    private boolean mayBeThrottled(Followed one) {
        if (!one.partition.isFollowingThrottled()) return false;
        PartitionImage image = all.shard().image().partition(
                one.partition.topicId(), one.partition.name().partition());
        return image == null || !image.isr().has(all.self().id());
    }

    /// A leader waits for a replica from the moment it proposes it for the ISR, which this broker learns only later.
    /// So a replica that has caught up is not held back, as long as that takes little more than the throttle allows.
    private boolean mayBeJoining(Followed one) {
        return one.hasCaughtUp() && !all.shard().throttles().following().isOverdrawn();
    }

    private int freeLanes() {
        int free = 0;
        for (Lane each : lanes) if (!each.isBusy()) free++;
        return free;
    }

    private Lane free() {
        for (Lane each : lanes) if (!each.isBusy()) return each;
        return null;
    }

    /// Cuts a log, then syncs it: only when the cut is durable may it go on.
    ///
    /// @param then runs after the cut, if there is one and the leader does not change first
    void cut(Followed of, Cut cut, Task then) {
        Partition partition = of.partition;
        long start = of.copy.startOffset();
        long end = of.endOffset();
        Task after = () -> {
            reportLoss(partition, Math.max(start, cut instanceof Cut.To(long offset) ? offset : of.endOffset()), end);
            then.run();
        };
        switch (cut) {
            case Cut.None _ -> { }
            case Cut.NoteFirst(int epoch) -> partition.noteAgreed(epoch);
            case Cut.Refused _ -> keepCommitted(of);
            case Cut.To(long offset) -> prepareTruncation(of, offset, () -> {
                // Nothing on this disk tells which transactions are open in the tier. From the log's start on, the
                // leader's batches tell, or it sends this replica to the tier, which does.
                all.assigned().later(
                        partition.isRemote(offset) ? partition.truncateFully(start) : partition.truncateTo(offset));
                all.assigned().wasCut(partition);
                after.run();
            });
            case Cut.Anew(long offset) -> truncateFully(of, offset, after);
        }
    }

    /// The follower goes on asking, because an operator may allow the truncation at any time.
    private void keepCommitted(Followed of) {
        if (!of.hasReportedRefusal) LOG.error("{}. {}", RepairReport.refusal(of.partition), RepairReport.REMEDY);
        of.hasReportedRefusal = true;
        of.hindrance.met(of, leader, "it lacks committed records that this replica keeps", clock.nowMs());
        of.following.failed(clock.nowMs(), all.rules().backoffMsMax());
    }

    /// As [AssignedPartitions#prepareTruncation].
    void prepareTruncation(Followed of, long offset, Task truncate) {
        of.following.preparesCut(true);
        all.assigned().prepareTruncation(of.partition, offset, () -> {
            of.following.preparesCut(false);
            truncate.run();
        });
    }

    private void truncateFully(Followed of, long offset, Task then) {
        prepareTruncation(of, AssignedPartitions.WHOLE_LOG, () -> {
            all.assigned().later(of.partition.truncateFully(offset));
            all.assigned().wasCut(of.partition);
            then.run();
        });
    }

    private void reportLoss(Partition partition, long first, long end) {
        if (first >= end) return;
        all.shard().traffic().truncated(end - first);
        LOG.warn("Truncated offsets {} to {} of {}, which its leader, broker {}, does not have. Records among them"
                + " that were written with acks=0 or acks=1 are lost", first, end - 1, partition, leader);
    }

    /// Empties a log so that it is copied again from `startOffset`.
    void discard(Followed of, long startOffset) {
        of.following.begunAnew();
        truncateFully(of, startOffset, () -> { });
    }

    /// Adds the lag of each partition for which the leader has responded.
    ///
    /// @return how many partitions keep failing
    int measure(List<FollowerFigures.Lag> lags, List<Double> rates) {
        if (!followed.isEmpty()) rates.add(responses.perSecond(clock.nowNanos()));
        int failed = 0;
        for (Followed each : followed) {
            if (!each.isCurrent()) continue;
            if (hindrance.isLasting() || each.hindrance.isLasting()) failed++;
            if (each.leaderHighWatermark < 0) continue;
            lags.add(new FollowerFigures.Lag(each.partition.name().topic(), each.partition.name().partition(),
                    Math.max(0, each.leaderHighWatermark - each.endOffset())));
        }
        return failed;
    }

    /// The leader answers.
    void answered() {
        responses.add(1, clock.nowNanos());
        notice.leaderAnswered(clock.nowMs());
        hindrance.isOver("This broker's data", leader);
    }

    /// The leader could not be asked, or cannot serve.
    void failed(List<Followed> some, String why) {
        long nowMs = clock.nowMs();
        notice.leaderFailed();
        hindrance.met("This broker's data (" + followed.size() + " partitions)", leader, why, nowMs);
        for (Followed each : some) {
            each.isAsked = false;
            each.following.failed(nowMs, all.rules().backoffMsMax());
        }
        wake();
    }

    /// For good.
    void close() {
        closed = true;
        if (timer != null) timer.cancel();
        timer = null;
        for (Followed each : followed) each.watch.leave();
        notice.close();
        closeLanes();
    }

    private void closeLanes() {
        for (Lane each : lanes) each.close();
        if (throttledLane != null) throttledLane.close();
    }
}
