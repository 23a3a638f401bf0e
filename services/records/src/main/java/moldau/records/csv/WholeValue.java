package moldau.records.csv;

import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import moldau.base.Utf8Text;
import moldau.records.format.NamedRecord;
import moldau.records.format.TimeText;
import moldau.records.json.PlainJson;
import moldau.records.value.NumberText;

/// The `_value` of an exported row, with which the row's other cells are compared.
///
/// @param fields the outermost ones; empty unless the value is a JSON object
record WholeValue(Map<?, ?> fields) {
    private static final Pattern ANY_NUMBER =
            Pattern.compile("[-+]?(?:\\d{1,400}(?:[.,]\\d{0,400})?|\\.\\d{1,400})(?:[eE][-+]?\\d{1,5})?");
    /// The characters that a cell does not keep, and those that stand in their place.
    private static final Pattern UNKEPT = Pattern.compile("[\\r\\x00\\p{Cs}?\\x{fffd}]");

    /// @param whole null for a tombstone
    static WholeValue of(byte[] whole) {
        try {
            String text = whole == null ? "{}" : Utf8Text.withoutMark(new String(whole, StandardCharsets.UTF_8));
            return new WholeValue(PlainJson.readRecord(text) instanceof Map<?, ?> fields ? fields : Map.of());
        } catch (IllegalArgumentException e) {
            return new WholeValue(Map.of());
        }
    }

    /// Whether the cell may be the field, as an export has written it or another program has saved it again.
    boolean agreesWith(String column, String cell) {
        Object field = fields.get(column);
        boolean isStructure = field instanceof Map || field instanceof List;
        Object structure = isStructure ? ExportedCell.structure(cell) : null;
        return isSame(structure == null ? ExportedCell.text(cell) : structure, field);
    }

    private static boolean isSame(Object shown, Object field) {
        // Avro's JSON may wrap a value in an object that names its branch.
        if (field instanceof Map<?, ?> map && map.size() == 1 && isSame(shown, map.values().iterator().next())) {
            return true;
        }
        if (shown instanceof Map<?, ?> one && field instanceof Map<?, ?> other) {
            return Stream.concat(one.keySet().stream(), other.keySet().stream())
                    .allMatch(name -> name.equals(NamedRecord.TYPE_FIELD) || isSame(one.get(name), other.get(name)));
        }
        if (shown instanceof List<?> one && field instanceof List<?> other) {
            return one.size() == other.size()
                    && IntStream.range(0, one.size()).allMatch(i -> isSame(one.get(i), other.get(i)));
        }
        Object one = meaning(shown);
        Object other = meaning(field);
        // A schema may make a time of a number, which cannot be compared without it.
        return Objects.equals(one, other) || one instanceof Instant && other instanceof Double;
    }

    /// What is left of a value in any of its spellings; null for one that a program may take for missing.
    private static Object meaning(Object value) {
        if (value instanceof Map || value instanceof List) return value;
        String text = value == null ? "" : value.toString().strip();
        if (CsvCells.looksMissing(text)) return null;
        if (text.equalsIgnoreCase("true") || text.equalsIgnoreCase("false")) return Boolean.valueOf(text);
        if (NumberText.notFinite(text) instanceof Double number) return number;
        // Spreadsheets keep 15 digits, and may have a decimal comma.
        if (ANY_NUMBER.matcher(text).matches()) {
            return new BigDecimal(text.replace(',', '.')).round(new MathContext(CsvCells.EXACT_DIGITS)).doubleValue();
        }
        if (TimeText.parse(text) instanceof Instant time) return time;
        return UNKEPT.matcher(text).replaceAll("");
    }
}
