package moldau.streams.engine.run;

import java.util.ArrayDeque;

/// How far in time a store is behind the changelog that it reads. Timestamps of records cannot tell, so the end offset
/// is sampled: a store that has reached a sample has all that was written before then. This class does no I/O.
final class ReaderAge {

    /// A store that is far behind keeps samples this part of its age apart.
    private static final int SAMPLE_DIVISOR = 16;

    private record EndSample(long offset, long atMs) {}

    private final ArrayDeque<EndSample> ends = new ArrayDeque<>();
    private long position;
    private long currentMs;
    private boolean isEmpty;

    /// @param currentMs when the store last had all of its changelog
    ReaderAge(long position, long currentMs, boolean isEmpty) {
        this.position = position;
        this.currentMs = currentMs;
        this.isEmpty = isEmpty;
    }

    long currentMs() {
        return currentMs;
    }

    /// @param atMs a time before the end offset was asked for
    void sampled(long endOffset, long atMs) {
        if (ends.isEmpty() || atMs - ends.getLast().atMs >= (atMs - ends.getFirst().atMs) / SAMPLE_DIVISOR) {
            ends.add(new EndSample(endOffset, atMs));
        }
        passSamples();
    }

    /// Takes the position after a poll, and the number of records on the way there.
    ///
    /// @return the store's age if it has passed offsets without records, which compaction may have removed; else 0
    long read(long newPosition, long records, long nowMs) {
        long ageMs = newPosition - position > records && !isEmpty ? nowMs - currentMs : 0;
        // Until its first record, a store has no key whose tombstone it could miss.
        if (isEmpty) currentMs = nowMs;
        isEmpty &= records == 0;
        position = newPosition;
        passSamples();
        return ageMs;
    }

    private void passSamples() {
        while (!ends.isEmpty() && ends.getFirst().offset <= position) {
            currentMs = Math.max(currentMs, ends.removeFirst().atMs);
        }
    }
}
