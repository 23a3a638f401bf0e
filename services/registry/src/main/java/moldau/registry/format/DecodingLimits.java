package moldau.registry.format;

/// How much JSON a record may become. Its own size says little of that, since names come from the schema.
final class DecodingLimits {
    /// A character of JSON stands in a buffer that doubles, in a string, and in the bytes that are made of that.
    static final int CHAR_BYTES = 5;

    private static final int DEPTH_MAX = 200;
    private static final int CHARS_MAX = 16 << 20;

    static final class Exceeded extends IllegalArgumentException {
        private static final long serialVersionUID = 1;

        Exceeded(String message) {
            super(message);
        }
    }

    private DecodingLimits() {}

    static void check(int depth, long chars) {
        if (depth > DEPTH_MAX) throw new Exceeded("the value is nested more than " + DEPTH_MAX + " levels deep");
        if (chars > CHARS_MAX) {
            throw new Exceeded("the value is larger than " + (CHARS_MAX >> 20) + " MB as JSON");
        }
    }
}
