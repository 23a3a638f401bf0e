package moldau.records.format;

/// Limits the size and depth of a decoded record's JSON. The record's own size is no bound, since field names come from
/// the schema.
public final class DecodingLimits {
    /// The memory per character of JSON, which is held in a growing buffer, in a string, and as encoded bytes.
    public static final int CHAR_BYTES = 5;

    private static final int DEPTH_MAX = 200;
    private static final int CHARS_MAX = 16 << 20;

    public static final class Exceeded extends IllegalArgumentException {
        private static final long serialVersionUID = 1;

        Exceeded(String message) {
            super(message);
        }
    }

    private DecodingLimits() {}

    public static void check(int depth, long chars) {
        if (depth > DEPTH_MAX) throw new Exceeded("the value is nested more than " + DEPTH_MAX + " levels deep");
        if (chars > CHARS_MAX) {
            throw new Exceeded("the value is larger than " + (CHARS_MAX >> 20) + " MB as JSON");
        }
    }
}
