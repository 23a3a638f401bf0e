package moldau.streams.query;

import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import moldau.streams.state.VersionedRecordIterator;

/// A query for all versions of a key that were valid at some time in a range.
public final class MultiVersionedKeyQuery<K, V> implements Query<VersionedRecordIterator<V>> {
    private final K key;
    private final Optional<Instant> fromTime;
    private final Optional<Instant> toTime;
    private final ResultOrder order;

    private MultiVersionedKeyQuery(
            K key, Optional<Instant> fromTime, Optional<Instant> toTime, ResultOrder order) {
        this.key = Objects.requireNonNull(key, "key is null");
        this.fromTime = fromTime;
        this.toTime = toTime;
        this.order = order;
    }

    public static <K, V> MultiVersionedKeyQuery<K, V> withKey(K key) {
        return new MultiVersionedKeyQuery<>(
                key, Optional.empty(), Optional.empty(), ResultOrder.ANY);
    }

    public MultiVersionedKeyQuery<K, V> fromTime(Instant fromTime) {
        return new MultiVersionedKeyQuery<>(key, Optional.ofNullable(fromTime), toTime, order);
    }

    public MultiVersionedKeyQuery<K, V> toTime(Instant toTime) {
        return new MultiVersionedKeyQuery<>(key, fromTime, Optional.ofNullable(toTime), order);
    }

    public MultiVersionedKeyQuery<K, V> withDescendingTimestamps() {
        return new MultiVersionedKeyQuery<>(key, fromTime, toTime, ResultOrder.DESCENDING);
    }

    public MultiVersionedKeyQuery<K, V> withAscendingTimestamps() {
        return new MultiVersionedKeyQuery<>(key, fromTime, toTime, ResultOrder.ASCENDING);
    }

    public K key() {
        return key;
    }

    public Optional<Instant> fromTime() {
        return fromTime;
    }

    public Optional<Instant> toTime() {
        return toTime;
    }

    public ResultOrder resultOrder() {
        return order;
    }
}
