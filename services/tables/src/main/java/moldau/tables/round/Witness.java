package moldau.tables.round;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/// The last record that a table has read of a partition. A log that was restored and has grown again shows no other
/// sign of that than another record at this offset.
///
/// @param latestMs the largest timestamp of this record and those before it
public record Witness(long offset, long latestMs, int checksum) {
    /// @param createdMs the record's timestamp, or -1 if the broker has set it, as a mirror's broker would again
    /// @param key null if it has none, as for `value`
    public static int checksum(long createdMs, byte[] key, byte[] value) {
        var sum = new CRC32C();
        sum.update(ByteBuffer.allocate(Long.BYTES).putLong(0, createdMs));
        if (key != null) sum.update(key);
        if (value != null) sum.update(value);
        return (int) sum.getValue();
    }
}
