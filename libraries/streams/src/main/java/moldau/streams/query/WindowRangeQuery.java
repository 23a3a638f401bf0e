package moldau.streams.query;

import java.time.Instant;
import java.util.Optional;
import moldau.streams.kstream.Windowed;
import moldau.streams.state.KeyValueIterator;

/// A query for all windows of one key, or for all keys in the windows that start in a time range.
public class WindowRangeQuery<K, V>
        implements Query<KeyValueIterator<Windowed<K>, V>> {
    private final Optional<K> key;
    private final Optional<Instant> timeFrom;
    private final Optional<Instant> timeTo;

    private WindowRangeQuery(
            Optional<K> key, Optional<Instant> timeFrom, Optional<Instant> timeTo) {
        this.key = key;
        this.timeFrom = timeFrom;
        this.timeTo = timeTo;
    }

    public static <K, V> WindowRangeQuery<K, V> withKey(K key) {
        return new WindowRangeQuery<>(
                Optional.of(key), Optional.empty(), Optional.empty());
    }

    public static <K, V> WindowRangeQuery<K, V> withWindowStartRange(
            Instant timeFrom, Instant timeTo) {
        return new WindowRangeQuery<>(
                Optional.empty(), Optional.of(timeFrom), Optional.of(timeTo));
    }

    public Optional<K> getKey() {
        return key;
    }

    public Optional<Instant> getTimeFrom() {
        return timeFrom;
    }

    public Optional<Instant> getTimeTo() {
        return timeTo;
    }

    @Override
    public String toString() {
        return "WindowRangeQuery{key=" + key + ", timeFrom=" + timeFrom + ", timeTo="
                + timeTo + "}";
    }
}
