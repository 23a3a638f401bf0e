package moldau.client.net;

/// How long a client waits between two searches for a new leader or coordinator. A backoff that doubles can double the
/// outage for the client. This pause is a fifth of the time that the search has taken so far. For one thread at a time.
public final class SearchPace {
    private static final long PAUSE_MS_MIN = 20;
    private static final int PAUSES_PER_WAIT = 5;
    /// Two searches that are further apart belong to different outages.
    private static final long APART_MS = 3_000;
    /// The default backoffs take 2.5 s for so many failures. A longer outage is waited out at their pace.
    private static final int EAGER_FAILURES_MAX = 5;

    private final Links links;
    private long beganMs;
    private long lastMs = Long.MIN_VALUE / 2;

    public SearchPace(Links links) {
        this.links = links;
    }

    static long pauseMsAfter(long waitedMs) {
        return Math.max(PAUSE_MS_MIN, waitedMs / PAUSES_PER_WAIT);
    }

    /// Notes a search, and returns the pause before the next one.
    ///
    /// @param backoffMs what the settings say; it is never exceeded, and is kept to if the user has set it
    public long pauseMs(long backoffMs) {
        long nowMs = links.nowMs();
        if (nowMs - lastMs > APART_MS) beganMs = nowMs;
        lastMs = nowMs;
        return links.searchesEagerly() ? Math.min(backoffMs, pauseMsAfter(nowMs - beganMs)) : backoffMs;
    }

    /// Whether to look for a new leader during the backoff after so many failures in a row.
    public boolean searchesDuringBackoff(int failures) {
        return links.searchesEagerly() && failures <= EAGER_FAILURES_MAX;
    }
}
