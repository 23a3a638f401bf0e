package moldau.streams.query;

import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import moldau.streams.state.VersionedRecord;

/// A query for the version of a key that is valid now, or was valid at a given time.
public final class VersionedKeyQuery<K, V> implements Query<VersionedRecord<V>> {
    private final K key;
    private final Optional<Instant> asOf;

    private VersionedKeyQuery(K key, Optional<Instant> asOf) {
        this.key = Objects.requireNonNull(key, "key is null");
        this.asOf = asOf;
    }

    public static <K, V> VersionedKeyQuery<K, V> withKey(K key) {
        return new VersionedKeyQuery<>(key, Optional.empty());
    }

    public VersionedKeyQuery<K, V> asOf(Instant asOfTimestamp) {
        return new VersionedKeyQuery<>(key,
                Optional.of(Objects.requireNonNull(asOfTimestamp, "asOfTimestamp is null")));
    }

    public K key() {
        return key;
    }

    public Optional<Instant> asOfTimestamp() {
        return asOf;
    }
}
