package moldau.replication.isr;

/// Compares how long the replicas of one partition take to store the writes that clients wait for.
///
/// A replica counts as slow only if an in-sync follower is much quicker. If all are slow, the cause is the load or the
/// leader. The leader is blamed if no follower even fetches, because busy followers do. A follower that may still be
/// receiving a large response cannot fetch yet, and does not count as silent.
public final class CopyTimes {
    /// A follower that has not fetched in this epoch may still be opening its log, and gets so many times as long.
    private static final int NEWCOMER_TIMES = 10;
    /// A replica that has lacked a write for so long cannot stand in for a slow one.
    private static final long STUCK_MS = 2_000;

    private final Leading leading;
    private long awaitedOffset;
    private long awaitedMs;
    private boolean isTiming;
    private boolean hasRejected;

    CopyTimes(Leading leading) {
        this.leading = leading;
    }

    /// Somebody waits until all before `endOffset` is committed.
    ///
    /// @return true if the caller has to start calling [#look]
    public boolean awaited(long endOffset, long nowMs) {
        if (endOffset <= awaitedOffset || leading.replicas().replicas().length == 1) return false;
        awaitedOffset = endOffset;
        awaitedMs = nowMs;
        return beginTiming();
    }

    /// A write was rejected, because the followers have not confirmed this leader for too long.
    ///
    /// @return true if the caller has to start calling [#look]
    public boolean rejected() {
        hasRejected = true;
        return beginTiming();
    }

    private boolean beginTiming() {
        boolean begins = !isTiming;
        isTiming = true;
        return begins;
    }

    /// Adds to the survey who was late and who was in time since the last look.
    ///
    /// @return whether there is a write to look at again
    public boolean look(ReplicationDelays survey) {
        isTiming = false;
        for (Progress each : leading.progress()) {
            if (isTimed(each, survey)) {
                each.time.look(leading.storedEndOf(each), awaitedOffset, awaitedMs, survey.nowMs());
            } else {
                each.time.skip(awaitedOffset);
            }
            isTiming |= each.time.isRunning();
        }
        for (Progress each : leading.progress()) compare(each, survey);
        checkLeader(survey);
        if (hasRejected) checkRejection(survey);
        hasRejected = false;
        checkLoad(survey);
        return isTiming;
    }

    /// A follower is timed outside the ISR too, to see whether writes would wait for it. That begins when it has
    /// caught up: a replica that is new, or has been away, or is stuck for good, says nothing about its broker.
    private boolean isTimed(Progress replica, ReplicationDelays survey) {
        if (replica.counts) return true;
        long nowMs = survey.nowMs();
        boolean isAway = nowMs - replica.fetchedMs() >= STUCK_MS && !survey.isSuspect(replica.id);
        if (isAway || nowMs - replica.caughtUpMs() > survey.lagMsMax()) replica.hasCaughtUp = false;
        return replica.hasCaughtUp;
    }

    private void compare(Progress replica, ReplicationDelays survey) {
        long peerMs = Long.MAX_VALUE;
        for (Progress each : leading.progress()) {
            if (each != replica && isInSyncFollower(each)) peerMs = Math.min(peerMs, each.time.paceMs());
        }
        if (peerMs == Long.MAX_VALUE) return;
        CopyTime time = replica.time;
        ReplicationDelays.Tally tally = survey.of(replica.id);
        if (time.hasFinishedInTime()) tally.inTime(time.tookMs());
        if (time.waitedMs() > Math.max(timeoutMs(replica, tally), Slowness.FAR_TIMES * peerMs)) {
            time.late(survey.nowMs());
            tally.late(time.waitedMs());
            if (replica.counts) tally.heldUp(new ReplicationDelays.Holdup(time.waitedMs(), peerMs));
        }
    }

    private void checkLeader(ReplicationDelays survey) {
        ReplicationDelays.Tally tally = survey.ofAllFollowers();
        long nowMs = survey.nowMs();
        long leastMs = Long.MAX_VALUE;
        boolean areAllSilent = true;
        for (Progress each : leading.progress()) {
            if (!isInSyncFollower(each)) continue;
            CopyTime time = each.time;
            if (time.hasFinishedInTime() && time.tookMs() <= tally.patienceMs()) survey.served(each.id, time.tookMs());
            long silentMs = nowMs - Math.max(each.fetchedMs(), survey.receivesUntilMs(each.id));
            if (Math.min(time.waitedMs(), silentMs) > timeoutMs(each, tally)) time.silentMs = nowMs;
            // Late fetches of different followers do not arrive at the same moment.
            areAllSilent &= time.isRunning() && nowMs - time.silentMs <= tally.patienceMs();
            leastMs = Math.min(leastMs, time.paceMs());
        }
        if (areAllSilent) blameLeader(survey, leastMs);
    }

    /// A leader on a slow network can take itself for cut off, and then has no writes to time. If its followers still
    /// fetch, a rejected write counts as having waited for as long as their confirmations are late.
    private void checkRejection(ReplicationDelays survey) {
        long nowMs = survey.nowMs();
        // One rejection alone must not make the leader slow.
        long leastMs = STUCK_MS;
        for (Progress each : leading.progress()) {
            if (!isInSyncFollower(each)) continue;
            if (each.isInNewerEpoch || nowMs - each.fetchedMs() >= STUCK_MS) return;
            leastMs = Math.min(leastMs, nowMs - Math.max(each.confirmationDueMs(), survey.receivesUntilMs(each.id)));
        }
        if (leastMs > survey.ofAllFollowers().patienceMs()) blameLeader(survey, leastMs);
    }

    private void blameLeader(ReplicationDelays survey, long waitedMs) {
        for (Progress each : leading.progress()) if (isInSyncFollower(each)) survey.silent(each.id, waitedMs);
    }

    /// One slow broker cannot make the quickest of several followers late, but the load can.
    private void checkLoad(ReplicationDelays survey) {
        int followers = 0;
        long leastMs = Long.MAX_VALUE;
        for (Progress each : leading.progress()) {
            if (!isInSyncFollower(each)) continue;
            followers++;
            leastMs = Math.min(leastMs, each.time.waitedMs());
        }
        if (followers < 2) return;
        if (leastMs > Slowness.LATE_MS_MIN) survey.ofLoad().late(leastMs);
        else survey.ofLoad().inTime(0);
    }

    private long timeoutMs(Progress replica, ReplicationDelays.Tally tally) {
        boolean isNewcomer = replica.id != leading.replicas().self() && replica.endOffset == Leading.UNKNOWN;
        return tally.patienceMs() * (isNewcomer ? NEWCOMER_TIMES : 1);
    }

    private boolean isInSyncFollower(Progress replica) {
        return replica.counts && replica.id != leading.replicas().self();
    }

    /// The leader itself was paused, so the followers' fetches may be waiting to be read.
    public void restart(long nowMs) {
        hasRejected = false;
        awaitedMs = nowMs;
        for (Progress each : leading.progress()) each.time.restart(nowMs);
    }

    /// Decides whether a follower has to leave the ISR, or stay out of it. A suspicion never costs durability: two
    /// replicas, and `min.insync.replicas`, must be left that store the writes (I99).
    public boolean keepsOut(int follower, SlowBrokers slow, long nowMs) {
        Progress of = leading.progressOf(follower);
        if (of == null) return false;
        int others = 0;
        for (Progress each : leading.progress()) {
            if (each != of && leading.replicas().isInSync(each.id) && each.time.waitedMs() < STUCK_MS) others++;
        }
        return leading.replicas().canSpareOneBeside(others) && slow.keepsOut(follower, of.time.lateMs, nowMs);
    }
}
