package moldau.streams.query;

import java.util.Optional;
import moldau.streams.state.ReadOnlyRecordIterator;

/// A query for the entries in an inclusive range of keys, with their timestamps and headers.
public final class TimestampedRangeWithHeadersQuery<K, V>
        implements Query<ReadOnlyRecordIterator<K, V>> {
    private final Optional<K> lower;
    private final Optional<K> upper;
    private final ResultOrder order;

    private TimestampedRangeWithHeadersQuery(
            Optional<K> lower, Optional<K> upper, ResultOrder order) {
        this.lower = lower;
        this.upper = upper;
        this.order = order;
    }

    private static <K, V> TimestampedRangeWithHeadersQuery<K, V> of(K lower, K upper) {
        return new TimestampedRangeWithHeadersQuery<>(
                Optional.ofNullable(lower), Optional.ofNullable(upper), ResultOrder.ANY);
    }

    /// Creates a query for an inclusive range.
    ///
    /// @param lower null to start at the first key
    /// @param upper null to end at the last key
    public static <K, V> TimestampedRangeWithHeadersQuery<K, V> withRange(K lower, K upper) {
        return of(lower, upper);
    }

    public static <K, V> TimestampedRangeWithHeadersQuery<K, V> withUpperBound(K upper) {
        return of(null, upper);
    }

    public static <K, V> TimestampedRangeWithHeadersQuery<K, V> withLowerBound(K lower) {
        return of(lower, null);
    }

    public static <K, V> TimestampedRangeWithHeadersQuery<K, V> withNoBounds() {
        return of(null, null);
    }

    public TimestampedRangeWithHeadersQuery<K, V> withDescendingKeys() {
        return new TimestampedRangeWithHeadersQuery<>(lower, upper, ResultOrder.DESCENDING);
    }

    public TimestampedRangeWithHeadersQuery<K, V> withAscendingKeys() {
        return new TimestampedRangeWithHeadersQuery<>(lower, upper, ResultOrder.ASCENDING);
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
