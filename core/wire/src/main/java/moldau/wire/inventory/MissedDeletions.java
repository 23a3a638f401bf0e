package moldau.wire.inventory;

import moldau.wire.message.FetchResponse;

/// Detects from fetch responses whether compaction removed a tombstone or transaction marker before a backup or mirror
/// had copied it. The copy would then keep deleted or aborted records.
///
/// A copy that began empty does not need the tombstones and markers in the part of the log that was already compacted,
/// because it never received the records that they deleted.
public final class MissedDeletions {
    /// Tombstones and markers below this offset may be missed, because they affect no record in the copy.
    private long harmlessEnd;

    public enum Verdict {
        NONE,
        /// Tombstones or markers were missed, but the records that they deleted were not copied either.
        HARMLESS,
        SOME,
        /// The broker does not tell: it is Apache Kafka or an older release, or the topic is tiered.
        UNKNOWN
    }

    /// Treats all that the source has compacted so far as harmless. Call it if the copy is empty, or if an operator has
    /// accepted the missed deletions.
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
