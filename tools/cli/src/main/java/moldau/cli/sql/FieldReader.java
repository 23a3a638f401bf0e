package moldau.cli.sql;

import java.io.StringWriter;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import moldau.cli.sql.TopicColumns.Column;
import moldau.registry.record.TimeText;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/// Takes the wanted fields out of JSON objects, and reads no further in each than it must. For one thread.
final class FieldReader {
    /// Programs print a double with up to so many digits, so only a number with more was meant to be exact.
    static final int PRINTED_DIGITS_MAX = 17;
    /// A double holds every number that is no longer than this.
    private static final int EXACT_CHARS_MAX = 15;
    private static final JsonFactory JSON =
            JsonFactory.builder().disable(JsonFactory.Feature.CHARSET_DETECTION).build();

    private final TopicColumns known;
    private final List<Column> wanted;
    /// The position in `wanted`, by field name.
    private final Map<String, Integer> positions = new HashMap<>();
    /// The fields that have a column; null if other fields do not matter to the query.
    private final Set<String> expected;
    private final Set<String> wantedInAnyCase = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    private final FieldScanner scanner;
    /// The columns of text in which this reader has met a number.
    private final Set<String> mixed = new HashSet<>();

    /// @param known is told of each value that does not fit its column, and of each field that is not expected
    FieldReader(TopicColumns known, List<Column> wanted, Set<String> expected) {
        this.known = known;
        this.wanted = wanted;
        this.expected = expected;
        for (int i = 0; i < wanted.size(); i++) {
            if (wanted.get(i).own() == null) positions.put(wanted.get(i).name(), i);
        }
        wantedInAnyCase.addAll(positions.keySet());
        scanner = new FieldScanner(wanted, positions, expected == null, this::needsColumn);
    }

    /// Names in SQL ignore letter case, so a query must learn of a field that differs only in that from one it uses.
    private boolean needsColumn(String name) {
        if (expected != null) return !expected.contains(name);
        return wantedInAnyCase.contains(name) && !positions.containsKey(name) && !known.has(name);
    }

    boolean wantsAny() {
        return expected != null || !positions.isEmpty();
    }

    /// @return false if the bytes are not a JSON object; all cells are then null
    boolean read(byte[] json, int from, int length, DeclaredNumbers numbers, Object[] cells) {
        return scan(json, from, length, cells) || parse(json, from, length, numbers, cells);
    }

    /// @return false if the record needs [#parse]; all cells are then null
    boolean scan(byte[] json, int from, int length, Object[] cells) {
        if (scanner.scan(json, from, from + length, cells)) return true;
        Arrays.fill(cells, null);
        return false;
    }

    boolean parse(byte[] json, int from, int length, DeclaredNumbers numbers, Object[] cells) {
        try (JsonParser parser = JSON.createParser(ObjectReadContext.empty(), json, from, length)) {
            if (parser.nextToken() != JsonToken.START_OBJECT) return false;
            int missing = positions.size();
            for (String name; (missing > 0 || expected != null) && (name = parser.nextName()) != null; ) {
                parser.nextToken();
                Integer position = positions.get(name);
                if (position != null && cells[position] == null) {
                    cells[position] = cell(parser, wanted.get(position), numbers);
                    if (cells[position] != null) missing--;
                } else if (needsColumn(name)) {
                    widen(parser, name, typeOf(parser, name, numbers));
                }
                parser.skipChildren();
            }
            return true;
        } catch (JacksonException e) {
            Arrays.fill(cells, null);
            return false;
        }
    }

    private void widen(JsonParser parser, String name, ColumnType seen) {
        if (seen == ColumnType.DECIMAL) known.widenFor(name, new BigDecimal(parser.getString()));
        else known.widen(name, seen);
    }

    private Object cell(JsonParser parser, Column column, DeclaredNumbers numbers) {
        String name = column.name();
        ColumnType type = column.type();
        if (parser.currentToken() == JsonToken.VALUE_NULL) return null;
        ColumnType seen = type == ColumnType.TEXT ? type : typeOf(parser, name, numbers);
        if (type.with(seen) != type) {
            widen(parser, name, seen);
            return null;
        }
        if (type == ColumnType.TEXT && parser.currentToken().isNumeric() && mixed.add(name)) known.noteNumber(name);
        boolean isQuoted = parser.currentToken() == JsonToken.VALUE_STRING;
        return switch (type) {
            case BOOLEAN -> parser.getBooleanValue();
            case INTEGER -> isQuoted ? Long.parseLong(parser.getString()) : parser.getLongValue();
            case REAL -> real(name, parser.getString());
            case DECIMAL -> decimal(column, new BigDecimal(parser.getString()));
            case DATE, TIME -> time(column, TimeText.parse(parser.getString()));
            default -> (parser.currentToken().isStructStart() ? copied(parser) : parser.getString())
                    .getBytes(StandardCharsets.UTF_8);
        };
    }

    private double real(String name, String text) {
        double near = Double.parseDouble(text);
        if (text.length() <= EXACT_CHARS_MAX) return near;
        var exact = new BigDecimal(text);
        boolean isWhole = exact.scale() == 0 && text.chars().allMatch(each -> each == '-' || Character.isDigit(each));
        if (isWhole ? Double.isInfinite(near) || new BigDecimal(near).compareTo(exact) != 0
                : exact.stripTrailingZeros().precision() > PRINTED_DIGITS_MAX) {
            known.noteRounded(name);
        }
        return near;
    }

    private Long time(Column column, Instant time) {
        Long cell = column.cell(time);
        if (cell == null) known.widenFor(column);
        return cell;
    }

    private byte[] decimal(Column column, BigDecimal number) {
        if (column.holds(number)) return number.toPlainString().getBytes(StandardCharsets.UTF_8);
        known.widenFor(column.name(), number);
        return null;
    }

    private static ColumnType typeOf(JsonParser parser, String name, DeclaredNumbers numbers) {
        if (parser.currentToken().isNumeric() && numbers.decimals().contains(name)) return ColumnType.DECIMAL;
        boolean isNumber = numbers.all().contains(name);
        return switch (parser.currentToken()) {
            case VALUE_NULL -> ColumnType.UNKNOWN;
            case VALUE_TRUE, VALUE_FALSE -> ColumnType.BOOLEAN;
            case VALUE_NUMBER_INT -> parser.getNumberType() == JsonParser.NumberType.BIG_INTEGER
                    ? ColumnType.DECIMAL : ColumnType.INTEGER;
            case VALUE_NUMBER_FLOAT -> ColumnType.REAL;
            case VALUE_STRING -> isNumber ? typeOfQuotedNumber(parser.getString()) : typeOfText(parser.getString());
            default -> ColumnType.JSON;
        };
    }

    private static ColumnType typeOfText(String text) {
        return TimeText.parse(text) == null ? ColumnType.TEXT
                : TimeText.isDate(text) ? ColumnType.DATE : ColumnType.TIME;
    }

    private static ColumnType typeOfQuotedNumber(String text) {
        if (text.equals("NaN") || text.equals("Infinity") || text.equals("-Infinity")) return ColumnType.REAL;
        try {
            Long.parseLong(text);
            return ColumnType.INTEGER;
        } catch (NumberFormatException e) {
            // Protobuf's unsigned numbers have up to 20 digits.
            return text.matches("\\d{19,20}") ? ColumnType.DECIMAL : ColumnType.TEXT;
        }
    }

    private static String copied(JsonParser parser) {
        var text = new StringWriter();
        try (JsonGenerator json = JSON.createGenerator(ObjectWriteContext.empty(), text)) {
            json.copyCurrentStructureExact(parser);
        }
        return text.toString();
    }
}
