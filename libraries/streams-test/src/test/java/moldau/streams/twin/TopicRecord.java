package moldau.streams.twin;

import java.util.HexFormat;
import java.util.List;

/// A record of a topic, whichever library wrote it.
///
/// @param key in hexadecimal digits, as the value; null if there is none
/// @param headers each as its name, `=`, and the digits of its value
record TopicRecord(String topic, int partition, String key, String value, long timestampMs, List<String> headers) {
    static String hex(byte[] bytes) {
        return bytes == null ? null : HexFormat.of().formatHex(bytes);
    }

    static byte[] bytes(String hex) {
        return hex == null ? null : HexFormat.of().parseHex(hex);
    }

    boolean isOfChangelog() {
        return topic.endsWith("-changelog");
    }

    /// Buffers are logged when the task commits, with any timestamp and in any order of keys.
    boolean isOfBuffer() {
        return isOfChangelog() && topic.contains("SUPPRESS");
    }

    @Override
    public String toString() {
        return compared();
    }

    /// What has to be equal. A record without a key may go to any partition, and the stores of joins number their
    /// entries from 0 whenever they are opened, which a task that was on standby is not.
    String compared() {
        boolean isNumbered = isOfChangelog() && topic.matches(".*(JOINTHIS|JOINOTHER|OUTERTHIS|OUTEROTHER).*");
        return topic + (key == null ? "" : "-" + partition) + " "
                + (isNumbered ? key.substring(0, key.length() - 8) : key) + "=" + value
                + (isOfBuffer() ? "" : " at " + timestampMs) + (isOfChangelog() ? "" : " " + headers);
    }
}
