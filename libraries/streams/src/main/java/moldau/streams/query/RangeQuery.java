package moldau.streams.query;

import java.util.Optional;
import moldau.streams.state.KeyValueIterator;

/// A query for the entries in an inclusive range of keys, in the order of the keys' bytes.
public final class RangeQuery<K, V>
        implements Query<KeyValueIterator<K, V>> {
    private final Optional<K> lower;
    private final Optional<K> upper;
    private final ResultOrder order;

    private RangeQuery(Optional<K> lower, Optional<K> upper, ResultOrder order) {
        this.lower = lower;
        this.upper = upper;
        this.order = order;
    }

    private static <K, V> RangeQuery<K, V> of(K lower, K upper) {
        return new RangeQuery<>(
                Optional.ofNullable(lower), Optional.ofNullable(upper), ResultOrder.ANY);
    }

    /// Creates a query for an inclusive range.
    ///
    /// @param lower null to start at the first key
    /// @param upper null to end at the last key
    public static <K, V> RangeQuery<K, V> withRange(K lower, K upper) {
        return of(lower, upper);
    }

    public static <K, V> RangeQuery<K, V> withUpperBound(K upper) {
        return of(null, upper);
    }

    public static <K, V> RangeQuery<K, V> withLowerBound(K lower) {
        return of(lower, null);
    }

    public static <K, V> RangeQuery<K, V> withNoBounds() {
        return of(null, null);
    }

    public RangeQuery<K, V> withDescendingKeys() {
        return new RangeQuery<>(lower, upper, ResultOrder.DESCENDING);
    }

    public RangeQuery<K, V> withAscendingKeys() {
        return new RangeQuery<>(lower, upper, ResultOrder.ASCENDING);
    }

    public Optional<K> getLowerBound() {
        return lower;
    }

    public Optional<K> getUpperBound() {
        return upper;
    }

    public ResultOrder resultOrder() {
        return order;
    }
}
