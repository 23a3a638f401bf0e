package moldau.streams.query;

import java.util.Optional;
import moldau.streams.state.KeyValueIterator;
import moldau.streams.state.ValueAndTimestamp;

/// A query for the entries in an inclusive range of keys, with their timestamps.
public final class TimestampedRangeQuery<K, V>
        implements Query<KeyValueIterator<K, ValueAndTimestamp<V>>> {
    private final Optional<K> lower;
    private final Optional<K> upper;
    private final ResultOrder order;

    private TimestampedRangeQuery(Optional<K> lower, Optional<K> upper, ResultOrder order) {
        this.lower = lower;
        this.upper = upper;
        this.order = order;
    }

    private static <K, V> TimestampedRangeQuery<K, V> of(K lower, K upper) {
        return new TimestampedRangeQuery<>(
                Optional.ofNullable(lower), Optional.ofNullable(upper), ResultOrder.ANY);
    }

    /// Creates a query for an inclusive range.
    ///
    /// @param lower null to start at the first key
    /// @param upper null to end at the last key
    public static <K, V> TimestampedRangeQuery<K, V> withRange(K lower, K upper) {
        return of(lower, upper);
    }

    public static <K, V> TimestampedRangeQuery<K, V> withUpperBound(K upper) {
        return of(null, upper);
    }

    public static <K, V> TimestampedRangeQuery<K, V> withLowerBound(K lower) {
        return of(lower, null);
    }

    public static <K, V> TimestampedRangeQuery<K, V> withNoBounds() {
        return of(null, null);
    }

    public TimestampedRangeQuery<K, V> withDescendingKeys() {
        return new TimestampedRangeQuery<>(lower, upper, ResultOrder.DESCENDING);
    }

    public TimestampedRangeQuery<K, V> withAscendingKeys() {
        return new TimestampedRangeQuery<>(lower, upper, ResultOrder.ASCENDING);
    }

    public Optional<K> lowerBound() {
        return lower;
    }

    public Optional<K> upperBound() {
        return upper;
    }

    public ResultOrder resultOrder() {
        return order;
    }
}
