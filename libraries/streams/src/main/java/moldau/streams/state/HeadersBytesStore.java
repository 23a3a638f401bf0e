package moldau.streams.state;

/// Marks stores whose values are `varint size of headers, headers, i64 timestamp, value`.
public interface HeadersBytesStore {
    /// Puts the empty headers before a value that has only a timestamp.
    static byte[] convertToHeaderFormat(byte[] valueAndTimestamp) {
        return before(valueAndTimestamp, 1);
    }

    /// Puts empty headers and an unknown timestamp (-1) before a plain value.
    static byte[] convertFromPlainToHeaderFormat(byte[] value) {
        return convertToHeaderFormat(TimestampedBytesStore.convertToTimestampedFormat(value));
    }

    private static byte[] before(byte[] value, int zeros) {
        if (value == null) return null;
        byte[] longer = new byte[zeros + value.length];
        System.arraycopy(value, 0, longer, zeros, value.length);
        return longer;
    }
}
