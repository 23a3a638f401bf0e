package moldau.streams.query;

import java.time.Instant;
import java.util.Optional;
import moldau.streams.kstream.Windowed;
import moldau.streams.state.ReadOnlyRecordIterator;

/// A query for the windows of one key that start in a time range, with their timestamps and headers.
public final class TimestampedWindowKeyWithHeadersQuery<K, V>
        implements Query<ReadOnlyRecordIterator<Windowed<K>, V>> {
    private final K key;
    private final Instant timeFrom;
    private final Instant timeTo;

    private TimestampedWindowKeyWithHeadersQuery(K key, Instant timeFrom, Instant timeTo) {
        this.key = key;
        this.timeFrom = timeFrom;
        this.timeTo = timeTo;
    }

    public static <K, V> TimestampedWindowKeyWithHeadersQuery<K, V> withKeyAndWindowStartRange(
            K key, Instant timeFrom, Instant timeTo) {
        return new TimestampedWindowKeyWithHeadersQuery<>(key, timeFrom, timeTo);
    }

    public K key() {
        return key;
    }

    public Optional<Instant> timeFrom() {
        return Optional.ofNullable(timeFrom);
    }

    public Optional<Instant> timeTo() {
        return Optional.ofNullable(timeTo);
    }

    @Override
    public String toString() {
        return "TimestampedWindowKeyWithHeadersQuery{key=" + key + ", timeFrom=" + timeFrom
                + ", timeTo=" + timeTo + "}";
    }
}
