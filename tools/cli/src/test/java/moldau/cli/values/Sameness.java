package moldau.cli.values;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import moldau.records.csv.CsvLine;
import moldau.records.csv.ExportedCell;
import moldau.records.format.TimeText;
import moldau.records.json.PlainJson;

/// Whether what a way out shows is the plain value of a [Sample].
final class Sameness {
    private static final Map<String, String> NOT_FINITE = Map.of("NaN", "nan", "Infinity", "inf", "-Infinity", "-inf");
    private static final int DOUBLE_DIGITS = 17;

    private Sameness() {}

    /// A choice may name its branch or not. That it does where it must shows when the JSON is written again.
    static boolean ofJson(Object plain, Object shown) {
        return switch (plain) {
            case null -> shown == null;
            case Sample.Choice it -> ofJson(it.value(), shown) || it.branch() != null && shown instanceof Map<?, ?> map
                    && map.size() == 1 && map.containsKey(it.branch()) && ofJson(it.value(), map.get(it.branch()));
            case BigDecimal number -> shown instanceof BigDecimal other && number.compareTo(other) == 0;
            case List<?> list -> shown instanceof List<?> other && list.size() == other.size()
                    && IntStream.range(0, list.size()).allMatch(i -> ofJson(list.get(i), other.get(i)));
            case Map<?, ?> map -> shown instanceof Map<?, ?> other && map.keySet().equals(other.keySet())
                    && map.keySet().stream().allMatch(name -> ofJson(map.get(name), other.get(name)));
            case String text when shown instanceof String other && TimeText.parse(text) != null ->
                    TimeText.parse(text).equals(TimeText.parse(other));
            default -> plain.equals(shown);
        };
    }

    /// A cell of a table, which has only text.
    ///
    /// @param remark what the command has said about the column's precision; empty if nothing
    static boolean ofCell(Object plain, String written) {
        String cell = ExportedCell.text(CsvLine.original(written));
        return switch (plain) {
            case null -> cell.isEmpty();
            case Sample.Choice it -> ofCell(it.value(), written);
            case Boolean flag -> cell.equals(flag.toString());
            case BigDecimal number -> ofNumber(number, new BigDecimal(cell));
            case String text -> cell.equals(text.replace('\0', '\ufffd')) || cell.equals(NOT_FINITE.get(text))
                    || ofTime(TimeText.parse(text), TimeText.parse(cell));
            default -> ofJson(plain, withoutAddedNulls(PlainJson.read(cell), plain));
        };
    }

    /// A struct of SQL has a null for each field that a value lacks.
    private static Object withoutAddedNulls(Object shown, Object plain) {
        if (plain instanceof Sample.Choice choice) return withoutAddedNulls(shown, choice.value());
        if (shown instanceof Map<?, ?> map && plain instanceof Map<?, ?> own) {
            map.entrySet().removeIf(each -> each.getValue() == null && !own.containsKey(each.getKey()));
            map.forEach((name, each) -> withoutAddedNulls(each, own.get(name)));
        } else if (shown instanceof List<?> list && plain instanceof List<?> own && list.size() == own.size()) {
            for (int i = 0; i < list.size(); i++) withoutAddedNulls(list.get(i), own.get(i));
        }
        return shown;
    }

    private static boolean ofNumber(BigDecimal number, BigDecimal shown) {
        // Programs print the same double with different digits.
        boolean mayBeDouble = number.scale() != 0 && number.stripTrailingZeros().precision() <= DOUBLE_DIGITS
                || number.compareTo(new BigDecimal(number.doubleValue())) == 0;
        return number.compareTo(shown) == 0
                || mayBeDouble && number.doubleValue() == shown.doubleValue();
    }

    private static boolean ofTime(Instant time, Instant shown) {
        return time != null && time.equals(shown);
    }
}
