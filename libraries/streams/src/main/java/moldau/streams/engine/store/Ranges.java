package moldau.streams.engine.store;

import java.util.Arrays;
import moldau.client.common.utils.Bytes;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Bounds of ranges of keys.
final class Ranges {
    private static final Logger LOG = LoggerFactory.getLogger(Ranges.class);

    private Ranges() {}

    /// Whether `from` sorts after `to`. That is not an error, because byte order can differ from the keys' natural
    /// order: negative numbers sort last.
    static boolean isEmpty(Bytes from, Bytes to) {
        if (from == null || to == null || from.compareTo(to) <= 0) return false;
        LOG.warn("The range is empty, because its first key sorts after its last key as bytes. Either the keys are"
                + " swapped, or their serialized order differs from their natural order, as with negative numbers.");
        return true;
    }

    /// Whether a range covers exactly one key. Sliding windows fetch such a range for each record, so it has a fast
    /// path.
    static boolean isOneKey(Bytes from, Bytes to) {
        return from != null && from.equals(to);
    }

    /// The first key that does not begin with `prefix`; null if there is none.
    static Bytes after(Bytes prefix) {
        byte[] bytes = prefix.get();
        for (int last = bytes.length - 1; last >= 0; last--) {
            if (bytes[last] != -1) {
                byte[] next = Arrays.copyOf(bytes, last + 1);
                next[last]++;
                return Bytes.wrap(next);
            }
        }
        return null;
    }
}
