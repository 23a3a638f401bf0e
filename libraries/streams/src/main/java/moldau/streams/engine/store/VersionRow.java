package moldau.streams.engine.store;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// A key's versions whose validity ended in one stretch of time. They follow each other without a
/// gap; a value may be missing, as after a delete.
///
/// ```
/// i64 end of the newest, i64 begin of the oldest,
/// {i64 begin, i32 length (-1: no value)} newest first, values oldest first
/// ```
///
/// A row without versions says that there was no value at its time, and none before.
///
/// @param end when the newest version stopped to be valid
/// @param versions oldest first
record VersionRow(long end, List<Version> versions) {
    /// @param value null for a tombstone
    record Version(long begin, byte[] value) {}

    private static final int HEAD_BYTES = 16;
    private static final int VERSION_BYTES = 12;

    long begin() {
        return versions.isEmpty() ? end : versions.getFirst().begin;
    }

    /// The version valid at a time between begin and end.
    Version at(long time) {
        Version found = null;
        for (Version each : versions) {
            if (each.begin > time) break;
            found = each;
        }
        return found;
    }

    byte[] write() {
        assert versions.isEmpty() || versions.getLast().begin <= end : "a version ends before it begins";
        int length = HEAD_BYTES;
        for (Version each : versions) {
            length += VERSION_BYTES + (each.value == null ? 0 : each.value.length);
        }
        ByteBuffer bytes = ByteBuffer.allocate(length).putLong(end).putLong(begin());
        for (Version each : versions.reversed()) {
            bytes.putLong(each.begin).putInt(each.value == null ? -1 : each.value.length);
        }
        for (Version each : versions) {
            if (each.value != null) bytes.put(each.value);
        }
        return bytes.array();
    }

    static VersionRow read(byte[] row) {
        ByteBuffer bytes = ByteBuffer.wrap(row);
        long end = bytes.getLong();
        long begin = bytes.getLong();
        List<Version> versions = new ArrayList<>();
        if (begin == end) return new VersionRow(end, versions);
        int valueEnd = row.length;
        for (long next = end; next != begin; ) {
            next = bytes.getLong();
            int length = bytes.getInt();
            byte[] value = null;
            if (length >= 0) {
                value = Arrays.copyOfRange(row, valueEnd - length, valueEnd);
                valueEnd -= length;
            }
            versions.addFirst(new Version(next, value));
        }
        return new VersionRow(end, versions);
    }
}
