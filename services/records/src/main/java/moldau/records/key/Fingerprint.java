package moldau.records.key;

import java.util.Arrays;
import java.util.zip.CRC32C;

/// Stands for a key or a value where many of them have to be remembered.
public final class Fingerprint {
    private Fingerprint() {}

    /// The checksum has another polynomial than librdkafka's, whose remainder all keys of a partition may share.
    ///
    /// @param bytes may be null, which differs from empty
    public static long of(byte[] bytes) {
        var checksum = new CRC32C();
        if (bytes != null) checksum.update(bytes);
        return checksum.getValue() << Integer.SIZE | Integer.toUnsignedLong(Arrays.hashCode(bytes));
    }
}
