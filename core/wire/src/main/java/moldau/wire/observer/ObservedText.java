package moldau.wire.observer;

/// Shortens the names and reasons that clients choose, so that a broker keeps little of each. Whoever compares such a
/// name with an observed one shortens it too.
public final class ObservedText {

    private static final int CHARS_MAX = 255;

    private ObservedText() {}

    public static String of(String text) {
        if (text.length() <= CHARS_MAX) return text;
        // The hash keeps names apart that differ only at their ends, as those of the threads of one application do.
        String ending = "…" + Integer.toHexString(text.hashCode());
        int end = CHARS_MAX - ending.length();
        return text.substring(0, Character.isHighSurrogate(text.charAt(end - 1)) ? end - 1 : end) + ending;
    }

    /// Returns a member's host without the slash with which Kafka shows it.
    public static String address(String host) {
        return host.substring(host.indexOf('/') + 1);
    }

    /// Returns at least the heap that these strings take.
    public static int heapBytes(String... texts) {
        int bytes = 0;
        for (String each : texts) bytes += each.isEmpty() ? 0 : 48 + 2 * each.length();
        return bytes;
    }
}
