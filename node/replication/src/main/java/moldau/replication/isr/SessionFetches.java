package moldau.replication.isr;

/// When a follower has fetched in one fetch session. The leader does not read the session's quiet partitions for each
/// fetch, so they learn from this shared object that the follower is alive and caught up. Owned by their event loop.
public final class SessionFetches {
    long count;
    long request = Leading.UNKNOWN;
    int waitMs;
    long latestMs = CopyTime.NEVER;
    long previousMs = CopyTime.NEVER;

    /// Counts a fetch. Partitions that it has changed or removed must have left with [Leading#endQuiet] before.
    ///
    /// @param request as for [Leading#askedBy]
    public void add(long request, int waitMs, long nowMs) {
        count++;
        if (request != this.request) previousMs = latestMs;
        this.request = request;
        this.waitMs = waitMs;
        latestMs = nowMs;
    }
}
