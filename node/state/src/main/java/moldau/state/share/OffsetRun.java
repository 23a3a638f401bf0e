package moldau.state.share;

/// A range of consecutive unfinished offsets that share one delivery state and count.
final class OffsetRun {
    static final long AT_ONCE = Long.MIN_VALUE;

    final long first;
    long last;
    DeliveryState state;
    int deliveries;
    /// The number of records that were first delivered together with these.
    long lotSize;
    /// Who has acquired them, and until when.
    String owner;
    long lockedUntilMs;
    /// Available records are not delivered before this time.
    long dueMs = AT_ONCE;
    /// Released records are not delivered before the share coordinator has confirmed this many writes.
    long writesNeeded;
    /// For a single record with ordering by key: its key if it is the first unfinished record of that key, and whether
    /// it waits behind another instead.
    long key = RecordTraits.NO_KEY;
    boolean isBehindKey;

    OffsetRun(long first, long last, DeliveryState state, int deliveries) {
        this.first = first;
        this.last = last;
        this.state = state;
        this.deliveries = deliveries;
        this.lotSize = size();
    }

    long size() {
        return last - first + 1;
    }

    /// Splits the run, so that it ends just before `offset`.
    ///
    /// @return the part from `offset` on
    OffsetRun cut(long offset) {
        assert first < offset && offset <= last : offset;
        var rest = new OffsetRun(offset, last, state, deliveries);
        rest.lotSize = lotSize;
        rest.owner = owner;
        rest.lockedUntilMs = lockedUntilMs;
        rest.dueMs = dueMs;
        rest.writesNeeded = writesNeeded;
        last = offset - 1;
        return rest;
    }

    StateBatch batch() {
        return new StateBatch(first, last, state, deliveries);
    }
}
