package moldau.streams.engine.store;

import java.util.Arrays;
import moldau.client.common.header.Headers;
import moldau.client.common.header.internals.RecordHeaders;
import moldau.streams.processor.StateStore;
import moldau.streams.state.HeadersBytesStore;
import moldau.streams.state.TimestampedBytesStore;

/// The binary format of a stored value. Changelogs hold only the plain value, and use the record's own timestamp and
/// headers.
///
/// ```
/// PLAIN        value
/// TIMESTAMPED  i64 timestamp, value
/// HEADERS      varint size of headers, headers, i64 timestamp, value
/// AGGREGATED   varint size of headers, headers, value
/// ```
public enum ValueLayout {
    PLAIN,
    TIMESTAMPED,
    HEADERS,
    /// The format of sessions with headers. It has no timestamp, because the session's end serves as one.
    AGGREGATED;

    /// The value alone; null stays null.
    byte[] value(byte[] stored) {
        if (stored == null || this == PLAIN) return stored;
        int valueAt = valueAt(stored);
        assert valueAt <= stored.length : stored.length + " bytes are too few for a value that is " + this;
        return Arrays.copyOfRange(stored, valueAt, stored.length);
    }

    int valueAt(byte[] stored) {
        return switch (this) {
            case PLAIN -> 0;
            case TIMESTAMPED -> 8;
            case HEADERS -> HeaderBytes.end(stored) + 8;
            case AGGREGATED -> HeaderBytes.end(stored);
        };
    }

    boolean hasHeaders() {
        return this == HEADERS || this == AGGREGATED;
    }

    /// Returns the headers for a changelog record: the stored value's, or for a delete the current record's.
    ///
    /// @return null for stores that keep none
    Headers logged(byte[] stored, StoreContext context) {
        if (!hasHeaders()) return null;
        return stored == null ? new RecordHeaders(context.headers()) : HeaderBytes.read(stored);
    }

    /// @param otherwise the result for a delete, and for a layout without timestamps
    long timestamp(byte[] stored, long otherwise) {
        if (stored == null) return otherwise;
        return switch (this) {
            case PLAIN, AGGREGATED -> otherwise;
            case TIMESTAMPED -> Longs.at(stored, 0);
            case HEADERS -> Longs.at(stored, HeaderBytes.end(stored));
        };
    }

    /// Encodes a value with its timestamp and headers in this layout. Null stays null.
    public byte[] stored(byte[] value, long timestamp, Headers headers) {
        if (value == null || this == PLAIN) return value;
        byte[] before = this == TIMESTAMPED ? HeaderBytes.NOTHING : HeaderBytes.of(headers);
        int valueAt = before.length + (this == AGGREGATED ? 0 : 8);
        byte[] stored = new byte[valueAt + value.length];
        System.arraycopy(before, 0, stored, 0, before.length);
        if (this != AGGREGATED) Longs.put(stored, before.length, timestamp);
        System.arraycopy(value, 0, stored, valueAt, value.length);
        return stored;
    }

    /// The layout of a store that is about to be restored, however many layers it has.
    public static ValueLayout of(StateStore store) {
        return switch (store) {
            case HasLayout laid -> laid.layout();
            case HeadersBytesStore _ -> HEADERS;
            case TimestampedBytesStore _ -> TIMESTAMPED;
            default -> PLAIN;
        };
    }

    /// A store that knows its layout.
    interface HasLayout {
        ValueLayout layout();
    }
}
