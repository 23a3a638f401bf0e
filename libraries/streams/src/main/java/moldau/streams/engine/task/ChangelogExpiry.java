package moldau.streams.engine.task;

import java.util.ArrayDeque;
import java.util.Map;
import moldau.streams.engine.store.Changelog;
import moldau.streams.engine.store.Times;

/// Decides which records of a window or session store's changelog no restore needs any more. It does no I/O.
///
/// A store expires entries by the times in their keys, and brokers can search only by timestamps. So there are two
/// answers, of which each is safe alone:
/// - A timestamp also covers what earlier owners of the task wrote. But a search for it stops at the first marker of a
///   transaction, which has the time of the wall clock.
/// - An offset comes from marks, which say how far the keys had come at a commit. They are lost when the task stops.
public final class ChangelogExpiry {
    /// The margin covers a key that is this far ahead of its record's timestamp. A larger lead is noted with the
    /// offsets, because a processor may put an entry into any window, and a late record may join a long session.
    private static final long LEAD_MS_MAX = Changelog.MARGIN_MS / 2;
    /// The changelog is trimmed this often while stream time passes through what it keeps.
    private static final int STEPS = 32;
    private static final int MARKS_MAX = 2 * STEPS;

    /// What may be deleted.
    ///
    /// @param beforeMs all records before the first one of at least this timestamp; none if it is not positive
    /// @param knownEnd and all records before this offset
    /// @param end where the committed records end
    public record Expired(long beforeMs, long knownEnd, long end) {
        /// Returns the offset at which the changelog may start.
        ///
        /// @param found the first offset with a timestamp of at least `beforeMs`; -1 if that is not known
        public long start(long found) {
            return Math.min(Math.max(knownEnd, found), end);
        }

        /// Joins this answer with a later one. Only the later timestamp holds, because a lead may have come up since.
        public Expired then(Expired later) {
            return new Expired(later.beforeMs, Math.max(knownEnd, later.knownEnd), later.end);
        }
    }

    /// No key before `end` has a later time than `timeMs`.
    private record Mark(long end, long timeMs) {}

    private final Changelog kind;
    private final long keptMs;
    private final Map<String, Long> notes;
    /// The keys of two notes: the largest lead, and the latest time of a key that has one.
    private final String leadNote;
    private final String aheadNote;
    private final long inheritedMs;
    private final ArrayDeque<Mark> marks = new ArrayDeque<>();
    private long latestMs = -1;
    private long nextStepMs;

    /// @param notes the task's, which are committed with its offsets
    /// @param writtenMs no record that the changelog already has is later than this
    ChangelogExpiry(String store, Changelog kind, Map<String, Long> notes, long writtenMs) {
        this.kind = kind;
        this.keptMs = Times.sum(kind.retentionMs(), Changelog.MARGIN_MS);
        this.notes = notes;
        this.leadNote = CommitMetadata.key("moldau.lead.", store);
        this.aheadNote = CommitMetadata.key("moldau.ahead.", store);
        this.inheritedMs = Math.max(writtenMs, notes.getOrDefault(aheadNote, -1L));
    }

    void logged(byte[] key, long timestampMs) {
        long timeMs = kind.timeOf(key);
        latestMs = Math.max(latestMs, timeMs);
        long leadMs = Times.sum(timeMs, -timestampMs);
        if (leadMs <= LEAD_MS_MAX) return;
        notes.merge(leadNote, leadMs, Math::max);
        notes.merge(aheadNote, timeMs, Math::max);
    }

    /// @param end of the changelog, all of which has just been committed
    /// @return null unless the store's time has made a step since the last answer
    Expired committed(long end) {
        if (latestMs < nextStepMs) return null;
        nextStepMs = Times.sum(latestMs, keptMs / STEPS);
        long expiredMs = latestMs - keptMs;
        long knownEnd = 0;
        while (!marks.isEmpty() && marks.getFirst().timeMs < expiredMs) knownEnd = marks.removeFirst().end;
        if (marks.size() < MARKS_MAX) marks.add(new Mark(end, Math.max(latestMs, inheritedMs)));
        if (notes.getOrDefault(aheadNote, Long.MAX_VALUE) < expiredMs) {
            notes.remove(aheadNote);
            notes.remove(leadNote);
        }
        return new Expired(Times.sum(expiredMs, -notes.getOrDefault(leadNote, 0L)), knownEnd, end);
    }
}
