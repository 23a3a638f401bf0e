package moldau.streams.state;

/// Marks stores whose values consist of the headers' size as a varint, the headers, a 64-bit timestamp and the value.
public interface HeadersBytesStore {
    /// Adds empty headers to a value that has only a timestamp.
    static byte[] convertToHeaderFormat(byte[] valueAndTimestamp) {
        return before(valueAndTimestamp, 1);
    }

    /// Adds empty headers and the unknown timestamp -1 to a plain value.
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
