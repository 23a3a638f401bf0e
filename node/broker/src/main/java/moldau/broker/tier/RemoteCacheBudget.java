package moldau.broker.tier;

/// The memory of the [RunCache]s of all event loops. One loop can use all of it while the others need none. When
/// readers wait on several loops, the loop that holds least comes first. For all threads.
final class RemoteCacheBudget {
    /// A loop that was refused asks again at each tick. When it has not asked for so long, its readers have gone.
    static final long DEMAND_EXPIRY_MS = 300;

    private final long bytesMax;
    private final int runBytes;
    private final Share[] shares;
    private long bytes;
    private long tickets;

    private static final class Share {
        long bytes;
        long waitsUntilMs = Long.MIN_VALUE;

        /// Among loops that hold equally much, the lower ticket has waited longer.
        long ticket;
    }

    RemoteCacheBudget(long bytesMax, int runBytes, int loops) {
        this.bytesMax = bytesMax;
        this.runBytes = runBytes;
        this.shares = new Share[loops];
        for (int i = 0; i < loops; i++) shares[i] = new Share();
    }

    /// Takes the room for one run. One run of the node always fits, however large it is.
    ///
    /// @param isAhead whether no reader waits for the run yet: such runs use only half of the room
    synchronized boolean take(int loop, boolean isAhead, long nowMs) {
        Share mine = shares[loop];
        if (mine.waitsUntilMs < nowMs) mine.ticket = ++tickets;
        int before = 0;
        for (Share other : shares) {
            if (other != mine && other.waitsUntilMs >= nowMs && (isAhead || comesFirst(other, mine))) before++;
        }
        boolean fits = bytes + (1L + before) * runBytes <= (isAhead ? bytesMax / 2 : bytesMax)
                || bytes == 0 && before == 0;
        if (!isAhead) mine.waitsUntilMs = fits ? Long.MIN_VALUE : nowMs + DEMAND_EXPIRY_MS;
        if (fits) add(loop, runBytes);
        return fits;
    }

    private static boolean comesFirst(Share one, Share other) {
        return one.bytes != other.bytes ? one.bytes < other.bytes : one.ticket < other.ticket;
    }

    /// Counts bytes that a loop holds now, or that it has given back if they are negative.
    synchronized void add(int loop, long change) {
        shares[loop].bytes += change;
        bytes += change;
        assert shares[loop].bytes >= 0 : shares[loop].bytes;
    }

    /// Whether readers on other loops wait for more room than is free.
    synchronized boolean isMissedByOthers(int loop, long nowMs) {
        int waiting = 0;
        for (Share each : shares) if (each != shares[loop] && each.waitsUntilMs >= nowMs) waiting++;
        return waiting > 0 && bytes + (long) waiting * runBytes > bytesMax;
    }
}
