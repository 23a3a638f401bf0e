package moldau.registry.record;

import java.math.BigDecimal;
import java.util.List;
import java.util.regex.Pattern;
import moldau.registry.json.PlainJson;

/// Writes values as one line of a CSV file (RFC 4180), so that a spreadsheet never runs a text as a formula.
public final class CsvLine {
    /// Spreadsheets take a cell that begins like this for a formula, unless an apostrophe comes first.
    private static final Pattern FORMULA = Pattern.compile("'*(?:[\\t\\r\\n]|\\s*[-=+@＝＋－＠])");
    private static final Pattern NEEDS_QUOTES = Pattern.compile("[\",;\\t\\r\\n]");
    /// Quotes tell a reader that this is a text, although it looks like another value.
    private static final Pattern LOOKS_TYPED = Pattern.compile("(?i)[−(]?[\\d.'’ \\u00a0\\u202f０-９．，]*"
            + "(?:(?<=\\d)e[-+]?\\d+)?[-)]?|true|false|null|\\\\N|#?N/A|NA|NaN");

    private CsvLine() {}

    /// @param cells as [PlainJson] represents values; objects and lists are written as JSON
    /// @return the line without its line break
    public static String of(List<?> cells) {
        var line = new StringBuilder();
        for (Object each : cells) {
            switch (each) {
                case null -> { }
                case BigDecimal number -> line.append(number.toPlainString());
                case Number _, Boolean _ -> line.append(each);
                case String text -> line.append(cell(text));
                default -> line.append(cell(PlainJson.write(each)));
            }
            line.append(',');
        }
        return line.substring(0, Math.max(0, line.length() - 1));
    }

    private static String cell(String text) {
        String safe = FORMULA.matcher(text).lookingAt() ? "'" + text : text;
        boolean isPlain = !NEEDS_QUOTES.matcher(safe).find() && !LOOKS_TYPED.matcher(safe).matches()
                && safe.strip().length() == safe.length();
        return isPlain ? safe : '"' + safe.replace("\"", "\"\"") + '"';
    }

    /// The text of a cell that [#of] wrote, without the apostrophe that keeps it from being a formula.
    public static String original(String cell) {
        return cell.startsWith("'") && FORMULA.matcher(cell).lookingAt() ? cell.substring(1) : cell;
    }
}
