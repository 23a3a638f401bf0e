package moldau.streams.query;

import java.time.Instant;
import java.util.Optional;
import moldau.streams.kstream.Windowed;
import moldau.streams.state.ReadOnlyRecordIterator;

/// A query like [WindowRangeQuery], whose results have timestamps and headers.
public final class TimestampedWindowRangeWithHeadersQuery<K, V>
        implements Query<ReadOnlyRecordIterator<Windowed<K>, V>> {
    private final Optional<K> key;
    private final Optional<Instant> timeFrom;
    private final Optional<Instant> timeTo;

    private TimestampedWindowRangeWithHeadersQuery(
            Optional<K> key, Optional<Instant> timeFrom, Optional<Instant> timeTo) {
        this.key = key;
        this.timeFrom = timeFrom;
        this.timeTo = timeTo;
    }

    public static <K, V> TimestampedWindowRangeWithHeadersQuery<K, V> withKey(K key) {
        return new TimestampedWindowRangeWithHeadersQuery<>(
                Optional.of(key), Optional.empty(), Optional.empty());
    }

    public static <K, V> TimestampedWindowRangeWithHeadersQuery<K, V> withWindowStartRange(
            Instant timeFrom, Instant timeTo) {
        return new TimestampedWindowRangeWithHeadersQuery<>(
                Optional.empty(), Optional.of(timeFrom), Optional.of(timeTo));
    }

    public Optional<K> key() {
        return key;
    }

    public Optional<Instant> timeFrom() {
        return timeFrom;
    }

    public Optional<Instant> timeTo() {
        return timeTo;
    }

    @Override
    public String toString() {
        return "TimestampedWindowRangeWithHeadersQuery{key=" + key + ", timeFrom=" + timeFrom
                + ", timeTo=" + timeTo + "}";
    }
}
