package moldau.client.net;

import java.util.ArrayDeque;

/// A thread-safe pool of the buffers of large responses. Reuse is faster, because a new array has to be zeroed and is
/// not in the CPU's caches.
public final class SpareArrays {
    private static final int LARGE_BYTES = 64 << 10;
    /// Three buffers are enough: one is being read, one is queued and one is being filled.
    private static final int KEPT_MAX = 3;
    private static final int KEPT_BYTES_MAX = 32 << 20;
    /// After this many small responses in a row the consumer has caught up, and the pool is emptied.
    private static final int SMALL_ANSWERS_MAX = 32;
    private static final int SLACK_DIVISOR = 8;

    private final ArrayDeque<byte[]> spare = new ArrayDeque<>();
    private int smallAnswers;

    /// Returns the size of the largest response whose new array takes at most `heapBytes`.
    public static long fitting(long heapBytes) {
        return heapBytes / (SLACK_DIVISOR + 1) * SLACK_DIVISOR;
    }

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
        // The new array takes the place of one that does not fit, so that the pool adds nothing to the peak.
        spare.pollFirst();
        // The extra room lets the array be reused for a slightly larger response.
        return new byte[bytes + bytes / SLACK_DIVISOR];
    }

    /// Returns an array to the pool. The caller must not read it afterwards.
    public synchronized void give(byte[] array) {
        assert !spare.contains(array) : "an array is given back twice";
        if (array.length < LARGE_BYTES) return;
        if (spare.size() == KEPT_MAX) spare.removeFirst();
        spare.addLast(array);
        while (spare.stream().mapToLong(each -> each.length).sum() > KEPT_BYTES_MAX) spare.removeFirst();
    }
}
