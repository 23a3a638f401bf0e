package moldau.client.net;

import java.util.ArrayDeque;

/// The arrays of large answers that have been read to their end, for the next ones: a new array has to be cleared, and
/// comes from memory that no cache holds. Callable from any thread.
public final class SpareArrays {
    private static final int LARGE_BYTES = 64 << 10;
    /// One is read, one waits and one is being filled.
    private static final int KEPT_MAX = 3;
    /// After so many small answers in a row a reader has caught up, and its memory is given back.
    private static final int SMALL_ANSWERS_MAX = 32;

    private final ArrayDeque<byte[]> spare = new ArrayDeque<>();
    private int smallAnswers;

    /// @return an array of at least so many bytes, its content undefined
    public synchronized byte[] take(int bytes) {
        if (bytes < LARGE_BYTES) {
            if (!spare.isEmpty() && ++smallAnswers > SMALL_ANSWERS_MAX) spare.clear();
            return new byte[bytes];
        }
        smallAnswers = 0;
        for (var each = spare.descendingIterator(); each.hasNext();) {
            byte[] array = each.next();
            if (array.length < bytes || array.length / 4 > bytes) continue;
            each.remove();
            return array;
        }
        // The next answer is about as large, seldom exactly.
        return new byte[bytes + bytes / 8];
    }

    /// @param array that nobody reads any more
    public synchronized void give(byte[] array) {
        assert !spare.contains(array) : "an array is given back twice";
        if (array.length < LARGE_BYTES) return;
        if (spare.size() == KEPT_MAX) spare.removeFirst();
        spare.addLast(array);
    }
}
