package moldau.base.failure;

import java.io.IOException;
import java.io.InputStream;
import java.util.Locale;
import moldau.base.Amounts;

/// The limits of size and nesting for what users give to a command or a service, and the words that refuse an input.
///
/// A reader checks its limit before it builds the input in memory. An input of exactly [#max] is accepted.
/// `docs/reference/input-limits.md` lists these limits, and `InputLimitsTest` tries each from both sides.
public enum InputLimit {
    /// Far more than a record may have by default, and little enough for the heap to hold a few copies.
    LINE("a line", Unit.BYTES, new HeapShare(8)),

    CSV_CELL("a CSV cell", Unit.CHARACTERS, 4 << 20),
    CSV_ROW("a CSV row", Unit.CHARACTERS, 8 << 20),
    /// As many as Excel has.
    CSV_COLUMNS("the columns of a CSV file", Unit.COLUMNS, 16_384),

    /// Far more than a record may have by default, and little enough for the heap to hold a tree of it.
    JSON_VALUE("a JSON value", Unit.BYTES, new HeapShare(64)),
    JSON_DEPTH("the nesting of JSON", Unit.LEVELS, 1_000),
    JSON_NAME("a name in JSON", Unit.CHARACTERS, 50_000),
    /// The time for converting a number grows with the square of its length.
    JSON_NUMBER("a number in JSON", Unit.DIGITS, 1_000),

    SCHEMA("a schema", Unit.BYTES, 4 << 20),
    /// Counts the objects and arrays of the schema's text.
    SCHEMA_DEPTH("the nesting of an Avro or JSON schema", Unit.LEVELS, 500),
    /// Printing a file takes cubic time in its depth. `protoc` allows only 32 levels.
    PROTOBUF_DEPTH("the nesting of a Protobuf schema", Unit.LEVELS, 100),

    YAML_FILE("a YAML file", Unit.BYTES, new HeapShare(8)),
    /// As much as a schema may have.
    YAML_TEXT("a text in YAML", Unit.CHARACTERS, 4 << 20),
    YAML_DEPTH("the nesting of YAML", Unit.LEVELS, 500),
    /// An alias counts as all the values that it stands for.
    YAML_VALUES("the values of a YAML file", Unit.VALUES, new HeapShare(256)),

    SETTINGS_FILE("a settings file", Unit.BYTES, 4 << 20),
    KEY_FILE("a file of keys, certificates or a secret", Unit.BYTES, 16 << 20),
    /// Any other file that a command reads whole, such as a plan of reassignments.
    COMMAND_FILE("a command's file", Unit.BYTES, new HeapShare(8)),

    CONDITION("a condition", Unit.CHARACTERS, 128 << 10),
    QUERY("a query", Unit.BYTES, 1 << 20),
    /// DuckDB's own limit.
    QUERY_DEPTH("the nesting of a query", Unit.LEVELS, 1_000),
    QUERY_COLUMNS("the columns of a topic in SQL", Unit.COLUMNS, 10_000),

    ACCESS_LOG_LINE("a line of an access log", Unit.BYTES, 64 << 10),

    HTTP_BODY("a request to the console or the schema registry", Unit.BYTES, 1 << 20),
    PROXY_BODY("a request to the REST proxy", Unit.BYTES, 8 << 20),
    PROXY_RECORDS("the records of a request to the REST proxy", Unit.RECORDS, 50_000),
    PROXY_ENCODED("JSON that the REST proxy encodes", Unit.BYTES, 1 << 20);

    private enum Unit { BYTES, CHARACTERS, DIGITS, COLUMNS, LEVELS, VALUES, RECORDS }

    /// A limit of one unit for so many bytes of the heap.
    private record HeapShare(int divisor) {
        /// A collector reports a little less than `-Xmx`. Rounding up gives the same limits with every collector.
        private static final long STEP_BYTES = 32 << 20;
        private static final long RESULT_MAX = 1 << 30;

        int of(long heapBytes) {
            long steps = (heapBytes - 1) / STEP_BYTES + 1;
            return (int) Math.min(steps * (STEP_BYTES / divisor), RESULT_MAX);
        }
    }

    /// An input stream had more bytes than its limit allows. The message lacks the name of the file.
    public static final class Exceeded extends IOException {
        private static final long serialVersionUID = 1;

        private Exceeded(String message) {
            super(message);
        }

        /// Messages quote other `IOException`s with their class, which is all that some of them say.
        @Override
        public String toString() {
            return getMessage();
        }
    }

    private final String title;
    private final Unit unit;
    /// Null if the limit is fixed.
    private final HeapShare share;
    private final int max;

    InputLimit(String title, Unit unit, int max) {
        this.title = title;
        this.unit = unit;
        this.share = null;
        this.max = max;
    }

    InputLimit(String title, Unit unit, HeapShare share) {
        this.title = title;
        this.unit = unit;
        this.share = share;
        this.max = share.of(Runtime.getRuntime().maxMemory());
    }

    /// The most that is accepted in this process.
    public int max() {
        return max;
    }

    /// The most that is accepted in a process with this heap.
    public int maxWith(long heapBytes) {
        return share == null ? max : share.of(heapBytes);
    }

    public boolean followsHeap() {
        return share != null;
    }

    /// What users know the limit as, such as `a CSV cell`.
    public String title() {
        return title;
    }

    /// A count with the unit of this limit, such as `32 MiB` or `1,000 levels`.
    public String amount(int count) {
        if (unit == Unit.BYTES && count % (1 << 20) == 0) return Amounts.number(count >> 20) + " MiB";
        if (unit == Unit.BYTES && count % (1 << 10) == 0) return Amounts.number(count >> 10) + " KiB";
        return Amounts.number(count) + " " + unit.name().toLowerCase(Locale.ROOT);
    }

    /// The one sentence that refuses an input, for a reader that has its own kind of error.
    ///
    /// @param subject such as `line 3` or `the value`
    /// @return such as `line 3 exceeds the limit for a CSV row, which is 8,388,608 characters`
    public String refusal(String subject) {
        return subject + " exceeds the limit for " + title + ", which is " + amount(max)
                + (followsHeap() ? " with this heap (KAFKA_HEAP_OPTS sets a larger one)" : "");
    }

    /// The [#refusal] as the end of a command.
    public Failure failure(String subject) {
        return Failure.of(Exit.FAILED, "M-2017 INPUT_DOES_NOT_FIT", refusal(subject));
    }

    /// @throws IllegalArgumentException with the [#refusal], if the count is past the limit
    public void check(long count, String subject) {
        if (count > max) throw new IllegalArgumentException(refusal(subject));
    }

    /// Reads a stream to its end, but stops one byte past the limit.
    ///
    /// @throws Exceeded if there is that byte
    public byte[] readAll(InputStream in) throws IOException {
        assert unit == Unit.BYTES : this;
        byte[] bytes = in.readNBytes(max);
        if (bytes.length == max && in.read() >= 0) throw new Exceeded(refusal("it"));
        return bytes;
    }
}
