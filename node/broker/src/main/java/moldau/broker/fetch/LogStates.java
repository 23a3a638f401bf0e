package moldau.broker.fetch;

import moldau.log.Log;
import moldau.wire.message.FetchResponse;

/// What a fetch tells another replica about a log, beyond what Apache Kafka tells. Consumers get none of it, because
/// not every client skips tagged fields that it does not know.
public final class LogStates {
    /// The replica id of a reader that is served as a consumer, and gets the state too.
    public static final int INSPECTING_REPLICA = -2;

    /// Stands for a consumer that has asked for the state: a backup or a mirror.
    static final int COPYING_CONSUMER = Integer.MIN_VALUE;

    private LogStates() {}

    /// @return null if the response needs no log state
    static FetchResponse.LogState of(Log log, int replica, long fetchOffset) {
        if (replica == COPYING_CONSUMER) return ofCompaction(log);
        if (replica < 0 && replica != INSPECTING_REPLICA) return null;
        long resumesAt = fetchOffset >= 0 && fetchOffset < log.earliestOffset() ? log.earliestOffset() : 0;
        if (log.losses().gapAt(fetchOffset) != null) resumesAt = log.losses().resumesAt(fetchOffset);
        boolean hasGap = log.losses().firstGap() != null;
        long purgedEnd = log.purges().endOffset();
        // Remote compaction may have removed any tombstone or marker. Followers are never served from remote storage.
        if (replica == INSPECTING_REPLICA && log.settings().tiering().isOn() && log.settings().compacts()) {
            purgedEnd = Math.max(purgedEnd, log.startOffset());
        }
        if (purgedEnd == 0 && !hasGap && resumesAt == 0) return null;
        return new FetchResponse.LogState(purgedEnd, log.purges().count(), hasGap, resumesAt, log.cleanEnd());
    }

    /// Returns null for a tiered log, because nothing tracks what the compaction of remote segments removes.
    private static FetchResponse.LogState ofCompaction(Log log) {
        if (log.settings().tiering().isOn() || !log.settings().compacts() && log.purges().endOffset() == 0) return null;
        return new FetchResponse.LogState(log.purges().endOffset(), log.purges().count(), false, 0, log.cleanEnd());
    }
}
