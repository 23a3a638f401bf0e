package moldau.records.csv;

import java.math.BigDecimal;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import moldau.records.json.PlainJson;
import moldau.records.value.NumberText;

/// A field in a CSV export, written so that an import gives it its type again. Quotes tell a text from a number or a
/// boolean. An apostrophe tells a text that holds JSON from an object or a list, because both may need quotes.
public final class ExportedCell {
    /// Stands for bytes that are not UTF-8.
    private static final char REPLACEMENT = '\ufffd';
    private static final String QUOTED_BY_OTHERS = "\",;|#\t\r\n";

    private ExportedCell() {}

    /// Returns what [CsvLine] is to write for a field that is a text.
    static String of(String text) {
        return holdsStructure(text) ? "'" + text : withoutZeros(text);
    }

    /// A zero byte would make the whole file binary data for most programs, and for the import.
    static String withoutZeros(String text) {
        // `indexOf` looks at many characters at once, and `replace` at one.
        return text.indexOf('\0') < 0 ? text : text.replace('\0', REPLACEMENT);
    }

    /// Whether this field survives an export and an import unchanged.
    static boolean keeps(Object field) {
        return switch (field) {
            case BigDecimal number -> keepsNumber(number);
            // Inside a list or an object, NaN is written as a text.
            case Double _ -> false;
            case String text -> keepsText(text);
            case List<?> list -> keepsAll(list);
            case Map<?, ?> map -> keepsAll(map.keySet()) && keepsAll(map.values());
            case null, default -> true;
        };
    }

    /// A stream would take ten frames for each level, and the stack would not hold the deepest JSON.
    private static boolean keepsAll(Collection<?> fields) {
        for (Object each : fields) if (!keeps(each)) return false;
        return true;
    }

    /// The digits of a number are counted, so that it need not be printed.
    private static boolean keepsNumber(BigDecimal number) {
        long wholeDigits = number.signum() == 0 ? 1 : (long) number.precision() - number.scale();
        return wholeDigits <= NumberText.DIGITS_MAX + 1 && number.scale() <= NumberText.DIGITS_MAX;
    }

    private static boolean keepsText(String text) {
        for (int at = 0; at < text.length(); ) {
            int each = text.codePointAt(at);
            boolean isHalf = each >= Character.MIN_SURROGATE && each <= Character.MAX_SURROGATE;
            if (each == 0 || each == REPLACEMENT || isHalf) return false;
            at += Character.charCount(each);
        }
        return true;
    }

    /// Whether the cell is a number as an export writes it, or a program that has saved one.
    static boolean isNumber(String cell) {
        return NumberText.isFinite(cell);
    }

    /// Whether the cell is an object or a list.
    public static boolean isStructure(String cell) {
        return structure(cell) != null;
    }

    /// The text of a cell, without the apostrophe that [#of] has added.
    public static String text(String cell) {
        return cell.startsWith("'") && holdsStructure(cell) ? cell.substring(1) : cell;
    }

    /// The field that a cell stands for; null for none.
    ///
    /// @param isMarked whether the cell was in quotes or began with an apostrophe
    static Object value(String cell, boolean isMarked) {
        Object structure = structure(cell);
        if (structure != null) return structure;
        if (isMarked) return text(cell);
        if (cell.equalsIgnoreCase("true") || cell.equalsIgnoreCase("false")) return Boolean.valueOf(cell);
        if (NumberText.finite(cell) instanceof BigDecimal number) return number;
        return cell.isEmpty() ? null : text(cell);
    }

    /// Whether a program that saves a file would drop the quotes around this text. Some keep them for more than CSV
    /// demands: for other separators, the sign of comments, outer spaces, an empty text, and R's missing value.
    static boolean losesQuotes(String text) {
        for (int i = 0; i < text.length(); i++) if (QUOTED_BY_OTHERS.indexOf(text.charAt(i)) >= 0) return false;
        return !text.isEmpty() && !text.equals("NA") && text.strip().length() == text.length();
    }

    static boolean holdsStructure(String text) {
        for (int start = 0; start < text.length(); start++) {
            char first = text.charAt(start);
            if (first != '\'') return opensStructure(first) && isStructure(text.substring(start));
        }
        return false;
    }

    private static boolean opensStructure(char first) {
        return first == '{' || first == '[';
    }

    /// @return null unless the text is an object or a list
    static Object structure(String text) {
        try {
            return !text.isEmpty() && opensStructure(text.charAt(0)) ? PlainJson.read(text) : null;
        } catch (IllegalArgumentException e) {
            return null;
        }
    }
}
