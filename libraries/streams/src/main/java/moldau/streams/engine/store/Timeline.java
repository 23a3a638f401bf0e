package moldau.streams.engine.store;

import java.util.Arrays;

/// One key's entries, sorted by a pair `(first, second)`: window start and counter, or session end and start. It uses
/// sorted arrays, because entries mostly arrive in time order.
final class Timeline {
    private long[] firsts = new long[2];
    private long[] seconds = new long[2];
    private byte[][] values = new byte[2][];
    private int from;
    private int to;
    /// A copy of a range of entries, oldest first.
    record Part(long[] firsts, long[] seconds, byte[][] values) {}

    boolean isEmpty() {
        return from == to;
    }

    byte[] get(long first, long second) {
        int index = find(first, second);
        return isAt(index, first, second) ? values[index] : null;
    }

    /// Whether any entry's time (`first`) is in the inclusive range.
    boolean hasBetween(long firstFrom, long firstTo) {
        int index = find(firstFrom, Long.MIN_VALUE);
        return index < to && firsts[index] <= firstTo;
    }

    /// @param value null removes
    void put(long first, long second, byte[] value) {
        int index = find(first, second);
        if (isAt(index, first, second)) {
            if (value == null) remove(index);
            else values[index] = value;
        } else if (value != null) {
            insert(index, first, second, value);
        }
    }

    /// Returns the entries whose time (`first`) is in the inclusive range.
    Part part(long firstFrom, long firstTo) {
        int start = find(firstFrom, Long.MIN_VALUE);
        int end = firstTo == Long.MAX_VALUE ? to : find(firstTo + 1, Long.MIN_VALUE);
        int last = Math.max(start, end);
        return new Part(Arrays.copyOfRange(firsts, start, last),
                Arrays.copyOfRange(seconds, start, last), Arrays.copyOfRange(values, start, last));
    }

    /// Removes the entries whose time is before `first`.
    void trim(long first) {
        int start = find(first, Long.MIN_VALUE);
        Arrays.fill(values, from, start, null);
        from = start;
    }

    private boolean isAt(int index, long first, long second) {
        return index < to && firsts[index] == first && seconds[index] == second;
    }

    /// The index of the first entry that is not before these numbers.
    private int find(long first, long second) {
        if (from == to || isBefore(to - 1, first, second)) return to;
        int low = from;
        int high = to - 1;
        while (low < high) {
            int middle = low + high >>> 1;
            if (isBefore(middle, first, second)) low = middle + 1;
            else high = middle;
        }
        return low;
    }

    private boolean isBefore(int index, long first, long second) {
        return firsts[index] < first || firsts[index] == first && seconds[index] < second;
    }

    private void remove(int index) {
        shift(index + 1, index);
        to--;
        values[to] = null;
    }

    private void insert(int index, long first, long second, byte[] value) {
        int place = index;
        if (to == firsts.length) {
            place -= from;
            makeRoom();
        }
        shift(place, place + 1);
        firsts[place] = first;
        seconds[place] = second;
        values[place] = value;
        to++;
    }

    private void shift(int start, int target) {
        int count = to - start;
        System.arraycopy(firsts, start, firsts, target, count);
        System.arraycopy(seconds, start, seconds, target, count);
        System.arraycopy(values, start, values, target, count);
    }

    /// Moves the entries to the front of the arrays, and doubles the arrays if they are more than half full.
    private void makeRoom() {
        int size = to - from;
        int capacity = size * 2 > firsts.length ? firsts.length * 2 : firsts.length;
        firsts = Arrays.copyOf(Arrays.copyOfRange(firsts, from, to), capacity);
        seconds = Arrays.copyOf(Arrays.copyOfRange(seconds, from, to), capacity);
        values = Arrays.copyOf(Arrays.copyOfRange(values, from, to), capacity);
        from = 0;
        to = size;
    }
}
