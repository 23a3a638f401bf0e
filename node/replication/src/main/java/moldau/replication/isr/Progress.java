package moldau.replication.isr;

/// How far one replica has come, as far as the leader can know. Changed in place: one for each
/// replica and leadership.
final class Progress {
    private static final int REPEATS = 4;
    private static final int REPEATS_MANY = 64;
    private static final long JOIN_PAUSE_MS_MAX = 1_000;
    private static final int ROUNDS_IN_PACE = 3;

    final int id;
    final CopyTime time = new CopyTime();
    /// Whether it holds back the high watermark: in sync, or proposed to be (maximal ISR, KIP-497).
    boolean counts;
    /// Whether it holds back the high watermark for a moment, so that it can reach it and be proposed.
    boolean isAwaited;
    /// How many responses in a row have soon brought it all that the leader had, while it did not count.
    private int roundsInPace;
    /// All before is in its log; [Leading#UNKNOWN] before its first fetch.
    long endOffset = Leading.UNKNOWN;
    long startOffset = Leading.UNKNOWN;
    /// Which life of the broker fetched last (KIP-903); -1 if it did not say.
    long brokerEpoch = -1;
    /// The high watermark that the last answer to it told.
    long toldHighWatermark = Leading.UNKNOWN;
    /// When it was level with the leader last.
    private long caughtUpMs;
    /// Whether a fetch has shown it level since it was last away.
    boolean hasCaughtUp;
    /// Whether it has named a newer leader epoch than this leader's.
    boolean isInNewerEpoch;
    /// When it was last known to follow this leader.
    private long followedMs;
    /// How long its fetches may wait for records.
    private int waitMs;
    /// It is not proposed for the ISR before this.
    long joinsFromMs = CopyTime.NEVER;
    private long joinPauseMs;
    private long request = Leading.UNKNOWN;
    private long fetchedMs = Leading.UNKNOWN;
    /// The leader's end at that time.
    private long fetchedEnd = Leading.UNKNOWN;
    /// How often it asked again for what there was when it asked before.
    private int repeats;
    /// The session whose fetches count for this partition without being read; null unless the partition is quiet.
    private SessionFetches session;
    private long fetchesCounted;

    Progress(int id, long caughtUpMs) {
        this.id = id;
        this.caughtUpMs = caughtUpMs;
        this.followedMs = caughtUpMs;
    }

    void beginQuiet(SessionFetches in) {
        assert session == null : this;
        session = in;
        fetchesCounted = in.count;
    }

    void endQuiet() {
        countQuietFetches();
        session = null;
    }

    /// @return null unless the partition is quiet
    SessionFetches quietIn() {
        return session;
    }

    /// Has the same effect as [#asks] and [#fetched] at the end of the log, for each new fetch of the session.
    private void countQuietFetches() {
        if (session == null || session.count == fetchesCounted) return;
        fetchesCounted = session.count;
        if (session.request != request) followedMs = Math.max(fetchedMs, session.previousMs);
        request = session.request;
        waitMs = session.waitMs;
        fetchedMs = session.latestMs;
        caughtUpMs = session.latestMs;
    }

    long caughtUpMs() {
        countQuietFetches();
        return caughtUpMs;
    }

    /// A request may have waited in a socket while the leader was paused and deposed. It proves only that the follower
    /// took the response to the one before.
    void asks(long request, int waitMs) {
        endQuiet();
        if (request != this.request && fetchedEnd != Leading.UNKNOWN) followedMs = fetchedMs;
        this.request = request;
        this.waitMs = waitMs;
    }

    /// The follower of a quiet partition confirms one long poll with the next, and is given the time for that.
    boolean hasLeft(long nowMs, long silenceMs) {
        countQuietFetches();
        return isInNewerEpoch || nowMs - followedMs >= Math.max(silenceMs, 3L * waitMs);
    }

    /// When it would have confirmed this leader again if messages took no time.
    long confirmationDueMs() {
        countQuietFetches();
        return followedMs + waitMs;
    }

    /// When its latest fetch was read; [CopyTime#NEVER] before the first.
    long fetchedMs() {
        countQuietFetches();
        return fetchedEnd == Leading.UNKNOWN ? CopyTime.NEVER : fetchedMs;
    }

    void fetched(long offset, long leaderEnd, long nowMs) {
        if (offset >= leaderEnd) {
            caughtUpMs = nowMs;
            hasCaughtUp = true;
        } else if (fetchedEnd != Leading.UNKNOWN && offset >= fetchedEnd) {
            // It has reached where we were when it fetched last: it was level at that moment.
            caughtUpMs = Math.max(caughtUpMs, fetchedMs);
            hasCaughtUp = true;
        }
        if (offset != endOffset) {
            boolean isInPace = !counts && fetchedEnd != Leading.UNKNOWN && offset >= fetchedEnd
                    && nowMs - fetchedMs < Leading.JOIN_WAIT_MS_MAX;
            roundsInPace = isInPace ? Math.min(ROUNDS_IN_PACE, roundsInPace + 1) : 0;
        }
        repeats = offset == endOffset && offset < fetchedEnd ? repeats + 1 : 0;
        endOffset = offset;
        fetchedEnd = leaderEnd;
        fetchedMs = nowMs;
    }

    boolean keepsPace() {
        return roundsInPace == ROUNDS_IN_PACE;
    }

    void stopAwaiting() {
        isAwaited = false;
        roundsInPace = 0;
    }

    /// The controller has not let it join the ISR.
    void refused(long nowMs) {
        boolean isAgain = nowMs - joinsFromMs <= 2 * JOIN_PAUSE_MS_MAX;
        joinPauseMs = isAgain ? Math.min(JOIN_PAUSE_MS_MAX, 2 * joinPauseMs + 1) : 0;
        joinsFromMs = nowMs + joinPauseMs;
    }

    boolean asksAgain() {
        return repeats == REPEATS || repeats > 0 && repeats % REPEATS_MANY == 0;
    }

    @Override
    public String toString() {
        return id + "@" + endOffset + (counts ? "" : " (out of sync)");
    }
}
