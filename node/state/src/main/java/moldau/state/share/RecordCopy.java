package moldau.state.share;

/// A waiting record in memory, which can be delivered without reading the log. Copies are ordered by their times.
///
/// @param notBeforeMs the time in its header
/// @param batch holds only this record
public record RecordCopy(long notBeforeMs, long offset, byte[] batch) implements Comparable<RecordCopy> {
    /// This object, the header of its array, and its entry in a tree.
    private static final int OVERHEAD_BYTES = 96;

    long heapBytes() {
        return OVERHEAD_BYTES + (long) batch.length;
    }

    @Override
    public int compareTo(RecordCopy other) {
        int byTime = Long.compare(notBeforeMs, other.notBeforeMs);
        return byTime != 0 ? byTime : Long.compare(offset, other.offset);
    }
}
