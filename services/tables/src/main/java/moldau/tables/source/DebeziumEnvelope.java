package moldau.tables.source;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import moldau.client.Received;
import moldau.records.format.TimeValue;
import moldau.records.format.ValueType;
import moldau.records.json.PlainJson;
import moldau.tables.columns.Declared;
import moldau.wire.batch.Header;

/// How Debezium spells the change of a database's row.
public final class DebeziumEnvelope {
    public static final String BEFORE = "before";
    public static final String ROW = "after";
    public static final String OPERATION = "op";
    public static final String DELETE = "d";
    public static final String TRUNCATE = "t";

    private static final String SNAPSHOT = "r";
    private static final String SOURCE = "source";
    private static final String DELETED = "__deleted";
    private static final String CONNECTOR = "__debezium.context.connectorName";
    /// The headers that `ExtractNewRecordState` adds on request.
    private static final String OPERATION_HEADER = "__op";
    private static final String COMMIT_HEADER = "__source_ts_ms";
    private static final String LSN_HEADER = "__source_lsn";
    /// Ends the name of a row's schema.
    private static final String ROW_SUFFIX = ".Value";
    private static final Pattern DIGITS = Pattern.compile("\\d{1,18}");
    private static final List<String> FIELDS = List.of(BEFORE, ROW, SOURCE, OPERATION);
    private static final String PLACEHOLDER = "__debezium_unavailable_value";
    private static final byte[] PLACEHOLDER_BYTES = PLACEHOLDER.getBytes(StandardCharsets.UTF_8);
    /// The placeholder in a string, in bytes, in a UUID, and in an `hstore` that is sent as JSON.
    private static final Set<String> SPELLINGS = Set.of(PLACEHOLDER,
            Base64.getEncoder().encodeToString(PLACEHOLDER_BYTES), UUID.nameUUIDFromBytes(PLACEHOLDER_BYTES).toString(),
            PlainJson.write(Map.of(PLACEHOLDER, PLACEHOLDER)));
    private static final int SPELLING_CHARS_MAX = SPELLINGS.stream().mapToInt(String::length).max().orElseThrow();
    /// The placeholder in an array of integers.
    private static final List<String> NUMBERS = PLACEHOLDER.chars().mapToObj(Integer::toString).toList();

    private DebeziumEnvelope() {}

    /// Returns the type of the row, or null if this is no envelope.
    public static Declared rowOf(Declared value) {
        return value.type() instanceof ValueType.Struct it && it.fields().keySet().containsAll(FIELDS)
                && it.field(ROW) instanceof ValueType.Struct ? value.field(ROW) : null;
    }

    /// Whether this is the type of a row that a transformation has taken out of its envelope.
    public static boolean isFlattened(Declared value, Received record) {
        return String.valueOf(value.connectName()).endsWith(ROW_SUFFIX) || isFromConnector(record)
                && value.type() instanceof ValueType.Struct row && ("." + row.name()).endsWith(ROW_SUFFIX);
    }

    /// Whether a record has the headers that Debezium's newer connectors add.
    public static boolean isFromConnector(Received record) {
        return header(record, CONNECTOR) != null;
    }

    /// Names the database's table of a change.
    public static String originOf(Map<?, ?> change) {
        Map<?, ?> source = change.get(SOURCE) instanceof Map<?, ?> it ? it : Map.of();
        return source.get("name") + "." + source.get(source.containsKey("schema") ? "schema" : "db") + "."
                + source.get("table");
    }

    /// As [#originOf(Map)], for a flattened row. Both give the same name, because a truncation keeps its envelope. A
    /// router gives the rows of several tables one name, and tells them apart in their keys.
    ///
    /// @param keyFields null if the key has none
    public static String originOf(Declared row, String keyFields) {
        if (String.valueOf(keyFields).contains("__dbz__physicalTableIdentifier")) return SourceTable.SEVERAL;
        String name = String.valueOf(row.connectName());
        return name.endsWith(ROW_SUFFIX) ? name.substring(0, name.length() - ROW_SUFFIX.length()) : name;
    }

    /// Whether a flattened row says that it was deleted.
    public static boolean isDeleted(Map<?, ?> row) {
        return row.get(DELETED) instanceof Object flag && flag.toString().equals("true");
    }

    /// Whether a transformation has added this field to a flattened row.
    public static boolean isAdded(String field) {
        return field.startsWith("__");
    }

    /// Whether the database puts each new column at the end, and never moves one.
    public static boolean keepsOrder(Declared value, Received record) {
        String names = value.field(SOURCE).connectName() + " " + header(record, CONNECTOR);
        return !names.contains("mysql") && !names.contains("mariadb");
    }

    private static String header(Received record, String name) {
        for (Header each : record.headers()) {
            if (each.key().equals(name) && each.value() != null) {
                return new String(each.valueBytes(), StandardCharsets.UTF_8);
            }
        }
        return null;
    }

    /// The mark of a change in its envelope.
    public static ChangeMark markOf(Map<?, ?> change, Received record) {
        Map<?, ?> source = change.get(SOURCE) instanceof Map<?, ?> it ? it : Map.of();
        return mark(change.get(OPERATION), number(source.get("ts_ms")), number(source.get("lsn")), record);
    }

    /// The mark of a flattened row, which only its headers can give.
    public static ChangeMark markOf(Received record) {
        return mark(header(record, OPERATION_HEADER), number(header(record, COMMIT_HEADER)),
                number(header(record, LSN_HEADER)), record);
    }

    private static ChangeMark mark(Object operation, long commitMs, long lsn, Received record) {
        // The time of a snapshot is that of the connector's clock.
        boolean hasTime = operation != null && !SNAPSHOT.equals(operation);
        return new ChangeMark(hasTime ? commitMs : ChangeMark.UNKNOWN, lsn, record.timestampMs(), record.partition(),
                record.offset());
    }

    private static long number(Object value) {
        return switch (value) {
            case Number it -> it.longValue();
            case String text when DIGITS.matcher(text).matches() -> Long.parseLong(text);
            case null, default -> ChangeMark.UNKNOWN;
        };
    }

    /// Whether a default may be what Debezium reports for a function such as `now()` or `gen_random_uuid()`.
    public static boolean standsForFunction(Object meant) {
        return meant instanceof TimeValue time && time.seconds() == 0 && time.nanos() == 0
                && time.kind() != TimeValue.Kind.DURATION || new UUID(0, 0).toString().equals(meant);
    }

    /// Whether a value that has no schema of its own is an envelope.
    public static boolean isChange(Object value) {
        return value instanceof Map<?, ?> fields && fields.keySet().containsAll(FIELDS);
    }

    /// As [#isChange], for a text that need not be JSON.
    public static boolean spellsChange(String text) {
        try {
            return text.contains("\"before\"") && isChange(PlainJson.readRecord(text));
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    /// Whether this stands for a large value that an update has not changed, and that the database did not send.
    public static boolean isPlaceholder(Object value) {
        return switch (value) {
            case String text -> text.length() >= PLACEHOLDER.length() && text.length() <= SPELLING_CHARS_MAX
                    && SPELLINGS.contains(text);
            case byte[] bytes -> Arrays.equals(bytes, PLACEHOLDER_BYTES);
            case List<?> list when list.size() == 1 -> isPlaceholder(list.getFirst());
            case List<?> list -> list.size() == NUMBERS.size()
                    && list.stream().map(String::valueOf).toList().equals(NUMBERS);
            case Map<?, ?> map -> map.size() == 1 && PLACEHOLDER.equals(map.get(PLACEHOLDER));
            case null, default -> false;
        };
    }
}
