package moldau.wire.inventory;

import moldau.wire.message.FetchResponse;

/// Tells a backup or a mirror from its fetch responses whether compaction has removed a tombstone or a transaction
/// marker before it was copied. The copy would keep what that one deleted or aborted.
///
/// A copy that began empty does not need those in the part of the log that was compacted by then, because it never got
/// the records that they deleted.
public final class MissedDeletions {
    /// The copy has no record that anything before this offset deletes.
    private long harmlessEnd;

    public enum Verdict {
        NONE,
        /// Some are gone, and so were the records that they deleted.
        HARMLESS,
        SOME,
        /// The broker does not tell: it is Apache Kafka or an older release, or the topic is tiered.
        UNKNOWN
    }

    /// The copy is empty, or an operator has accepted what it has missed so far.
    public void forgive(FetchResponse.LogState source) {
        harmlessEnd = compactedEnd(source);
    }

    /// Call it for each response, before its batches are taken.
    ///
    /// @param end where the copy ends
    public Verdict check(FetchResponse.LogState source, long end) {
        if (source.cleanEnd() < 0) return Verdict.UNKNOWN;
        // Another leader may have compacted less, and hands out records that the last one had removed.
        harmlessEnd = Math.min(harmlessEnd, compactedEnd(source));
        if (source.purgedEnd() <= end) return Verdict.NONE;
        return source.purgedEnd() <= harmlessEnd ? Verdict.HARMLESS : Verdict.SOME;
    }

    private static long compactedEnd(FetchResponse.LogState source) {
        return Math.max(source.cleanEnd(), source.purgedEnd());
    }
}
