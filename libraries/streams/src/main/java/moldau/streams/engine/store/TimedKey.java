package moldau.streams.engine.store;

/// A key of [Timelines] with its entries. Most keys of a large store have a single entry, which is stored inline; a
/// [Timeline] is allocated for the second.
final class TimedKey {
    private static final Timeline.Part NOTHING = new Timeline.Part(new long[0], new long[0], new byte[0][]);

    final byte[] bytes;
    final int hash;

    /// The next key in the same hash chain of [TimedKeys].
    TimedKey next;

    /// The time bucket to which the key was last added.
    long bucket = Long.MIN_VALUE;

    private long first;
    private long second;
    private byte[] value;
    private Timeline many;

    TimedKey(byte[] bytes, int hash) {
        this.bytes = bytes;
        this.hash = hash;
    }

    boolean isEmpty() {
        return many == null ? value == null : many.isEmpty();
    }

    byte[] get(long first, long second) {
        if (many != null) return many.get(first, second);
        return first == this.first && second == this.second ? value : null;
    }

    boolean hasBetween(long firstFrom, long firstTo) {
        return many != null ? many.hasBetween(firstFrom, firstTo)
                : value != null && first >= firstFrom && first <= firstTo;
    }

    /// @param value null removes
    void put(long first, long second, byte[] value) {
        if (many != null) {
            many.put(first, second, value);
        } else if (this.value == null || first == this.first && second == this.second) {
            this.first = first;
            this.second = second;
            this.value = value;
        } else if (value != null) {
            many = new Timeline();
            many.put(this.first, this.second, this.value);
            many.put(first, second, value);
            this.value = null;
        }
    }

    /// Returns the entries whose time (`first`) is in the inclusive range.
    Timeline.Part part(long firstFrom, long firstTo) {
        if (many != null) return many.part(firstFrom, firstTo);
        return hasBetween(firstFrom, firstTo)
                ? new Timeline.Part(new long[] {first}, new long[] {second}, new byte[][] {value}) : NOTHING;
    }

    /// Removes the entries whose time is before `live`.
    void trim(long live) {
        if (many != null) many.trim(live);
        else if (first < live) value = null;
    }
}
