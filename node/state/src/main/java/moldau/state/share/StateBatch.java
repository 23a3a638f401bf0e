package moldau.state.share;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import moldau.base.fault.Malformed;

/// Consecutive offsets, `first` to `last` inclusive, with the same delivery state and count.
///
/// @param releasedWallMs when they were released, so that the next leader can resume their backoff. It is [#NO_TIME] in
///     groups without backoff. Apache Kafka's share coordinator does not keep it
public record StateBatch(long first, long last, DeliveryState state, int deliveries, long releasedWallMs) {
    public static final long NO_TIME = 0;
    static final int HEAP_BYTES = 48;

    /// No setting allows a record more deliveries.
    private static final int DELIVERIES_MAX = 25;
    /// Orders the states of a record from older to newer. This works because a final state is never left, and the
    /// delivery count never falls.
    private static final Comparator<StateBatch> PROGRESS = Comparator
            .<StateBatch, Boolean>comparing(batch -> batch.state.isFinished())
            .thenComparing(batch -> batch.state == DeliveryState.ARCHIVING)
            .thenComparingInt(StateBatch::deliveries)
            .thenComparing(StateBatch::state)
            .thenComparingLong(StateBatch::releasedWallMs);

    /// @throws Malformed if the offset range or the delivery count is invalid
    public StateBatch {
        if (first < 0 || last < first || last == Long.MAX_VALUE || deliveries < 0) {
            throw new Malformed("offsets " + first + " to " + last + " after " + deliveries + " deliveries");
        }
    }

    public StateBatch(long first, long last, DeliveryState state, int deliveries) {
        this(first, last, state, deliveries, NO_TIME);
    }

    /// Creates a batch from its fields in a request or a stored record.
    public static StateBatch of(long first, long last, byte state, short deliveries) {
        return new StateBatch(first, last, DeliveryState.of(state), deliveries);
    }

    public StateBatch releasedAt(long wallMs) {
        return new StateBatch(first, last, state, deliveries, wallMs);
    }

    /// Returns a batch with the same state for another range of offsets.
    StateBatch over(long from, long upTo) {
        return new StateBatch(from, upTo, state, deliveries, releasedWallMs);
    }

    /// Whether they were released, or have lost their lock.
    boolean awaitsRedelivery() {
        return state == DeliveryState.AVAILABLE && deliveries > 0;
    }

    public long size() {
        return last - first + 1;
    }

    /// Gives a finished batch a uniform state and count that override any earlier ones. Apache Kafka's share
    /// coordinator merges only equal batches, so they would otherwise pile up after a delayed record.
    StateBatch joinable() {
        return state.isFinished() ? new StateBatch(first, last, DeliveryState.ARCHIVED, DELIVERIES_MAX) : this;
    }

    /// Merges batches, given in any order, into sorted ranges from `start` on. Where they overlap, the most advanced
    /// state wins.
    public static List<StateBatch> merged(List<StateBatch> claims, long start) {
        var waiting = new ArrayList<>(claims);
        waiting.sort(Comparator.comparingLong(StateBatch::first));
        var open = new PriorityQueue<>(PROGRESS.reversed());
        var merged = new ArrayList<StateBatch>();
        long at = Math.max(0, start);
        for (int next = 0; next < waiting.size() || !open.isEmpty(); ) {
            if (open.isEmpty()) at = Math.max(at, waiting.get(next).first);
            while (next < waiting.size() && waiting.get(next).first <= at) open.add(waiting.get(next++));
            while (!open.isEmpty() && open.peek().last < at) open.poll();
            if (open.isEmpty()) continue;
            StateBatch winner = open.peek();
            long last = next < waiting.size() ? Math.min(winner.last, waiting.get(next).first - 1) : winner.last;
            append(merged, winner.over(at, last));
            at = last + 1;
        }
        return merged;
    }

    /// Adds `next` at the end, as a part of the batch before it if it continues that.
    static void append(List<StateBatch> batches, StateBatch next) {
        StateBatch before = batches.isEmpty() ? null : batches.getLast();
        if (before != null && before.last + 1 == next.first && before.releasedWallMs == next.releasedWallMs
                && before.state == next.state && before.deliveries == next.deliveries) {
            batches.set(batches.size() - 1, next.over(before.first, next.last));
        } else {
            batches.add(next);
        }
    }
}
