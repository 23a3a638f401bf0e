package moldau.state.share;

/// Unfinished offsets in a row that have had one fate so far.
final class OffsetRun {
    static final long AT_ONCE = Long.MIN_VALUE;

    final long first;
    long last;
    DeliveryState state;
    int deliveries;
    /// How many were first handed out together with these.
    long lotSize;
    /// Who has acquired them, and until when.
    String owner;
    long lockedUntilMs;
    /// Available ones are not delivered before.
    long dueMs = AT_ONCE;
    /// Released records are not delivered before the share coordinator has confirmed this many writes.
    long writesNeeded;
    /// For a run of one record: the key whose turn it has, and whether it waits for that turn instead.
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

    /// Ends before `offset`.
    ///
    /// @return the rest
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
