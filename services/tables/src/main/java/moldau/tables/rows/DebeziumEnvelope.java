package moldau.tables.rows;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import moldau.records.format.ValueType;
import moldau.records.json.PlainJson;

/// How Debezium spells the change of a database's row.
final class DebeziumEnvelope {
    static final String ROW = "after";
    static final String OPERATION = "op";
    static final String DELETE = "d";
    static final String TRUNCATE = "t";

    private static final List<String> FIELDS = List.of("before", ROW, "source", OPERATION);
    private static final String PLACEHOLDER = "__debezium_unavailable_value";
    private static final byte[] PLACEHOLDER_BYTES = PLACEHOLDER.getBytes(StandardCharsets.UTF_8);
    /// The placeholder in a string, in bytes, in a UUID, and in an `hstore` that is sent as JSON.
    private static final Set<String> SPELLINGS = Set.of(PLACEHOLDER,
            Base64.getEncoder().encodeToString(PLACEHOLDER_BYTES), UUID.nameUUIDFromBytes(PLACEHOLDER_BYTES).toString(),
            PlainJson.write(Map.of(PLACEHOLDER, PLACEHOLDER)));
    /// The placeholder in an array of integers.
    private static final List<String> NUMBERS = PLACEHOLDER.chars().mapToObj(Integer::toString).toList();

    private DebeziumEnvelope() {}

    /// Returns the type of the row, or null if this is no envelope.
    static ValueType.Struct rowOf(ValueType.Struct value) {
        boolean isEnvelope = value.fields().keySet().containsAll(FIELDS);
        return isEnvelope && value.field(ROW) instanceof ValueType.Struct row ? row : null;
    }

    /// Whether a value that has no schema of its own is an envelope.
    static boolean isChange(Object value) {
        return value instanceof Map<?, ?> fields && fields.keySet().containsAll(FIELDS);
    }

    /// As [#isChange], for a text that need not be JSON.
    static boolean spellsChange(String text) {
        try {
            return text.contains("\"before\"") && isChange(PlainJson.readRecord(text));
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    /// Whether this stands for a large value that an update has not changed, and that the database did not send.
    static boolean isPlaceholder(Object value) {
        return switch (value) {
            case String text -> SPELLINGS.contains(text);
            case byte[] bytes -> Arrays.equals(bytes, PLACEHOLDER_BYTES);
            case List<?> list when list.size() == 1 -> isPlaceholder(list.getFirst());
            case List<?> list -> list.size() == NUMBERS.size()
                    && list.stream().map(String::valueOf).toList().equals(NUMBERS);
            case Map<?, ?> map -> map.size() == 1 && PLACEHOLDER.equals(map.get(PLACEHOLDER));
            case null, default -> false;
        };
    }
}
