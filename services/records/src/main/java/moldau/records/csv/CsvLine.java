package moldau.records.csv;

import java.math.BigDecimal;
import java.util.List;
import java.util.regex.Pattern;
import moldau.records.json.PlainJson;

/// Writes values as one line of a CSV file (RFC 4180). Unless it is plain, no text can run as a formula.
public final class CsvLine {
    /// pandas reads only 17 digits of a number, and counts the zeros after the point among them.
    private static final int SCALE_MAX = 16;
    /// Spreadsheets take a cell that begins like this for a formula, unless an apostrophe comes first.
    private static final Pattern FORMULA = Pattern.compile("'*(?:[\\t\\r\\n]|\\s*[-=+@＝＋－＠])");
    private static final Pattern NEEDS_QUOTES = Pattern.compile("[\",;\\t\\r\\n]");
    /// Quotes tell a reader that this is a text, although it looks like another value.
    private static final Pattern LOOKS_TYPED = Pattern.compile("(?i)[-−(]?[\\d.'’ \\u00a0\\u202f０-９．，]*"
            + "(?:(?<=\\d)e[-+]?\\d+)?[-)]?|true|false|null|\\\\N|#?N/A|NA|NaN|[-+]?inf(?:inity)?");

    /// A number or a mark that is written as it stands, such as `-inf`.
    public record Spelled(String number) {}

    /// An object or a list that is written already.
    public record Json(String text) {}

    private CsvLine() {}

    /// @param cells as [PlainJson] represents values; objects and lists are written as JSON
    /// @return the line without its line break
    public static String of(List<?> cells) {
        return of(cells, false);
    }

    /// @param isPlain whether texts stay as they are, for a program that runs no formulas
    public static String of(List<?> cells, boolean isPlain) {
        var line = new StringBuilder();
        for (Object each : cells) {
            switch (each) {
                case null -> { }
                case BigDecimal it -> line.append(it.scale() > SCALE_MAX ? it.toString() : it.toPlainString());
                case Number _, Boolean _ -> line.append(each);
                case Spelled(String number) -> line.append(number);
                case Json(String text) -> line.append(cell(text));
                case String text -> line.append(cell(!isPlain && isFormula(text) ? "'" + text : text));
                default -> line.append(cell(PlainJson.write(each)));
            }
            line.append(',');
        }
        return line.substring(0, Math.max(0, line.length() - 1));
    }

    static boolean isFormula(String text) {
        return FORMULA.matcher(text).lookingAt();
    }

    private static String cell(String text) {
        boolean isBare = !NEEDS_QUOTES.matcher(text).find() && !LOOKS_TYPED.matcher(text).matches()
                && text.strip().length() == text.length();
        return isBare ? text : '"' + text.replace("\"", "\"\"") + '"';
    }

    /// The text of a cell that [#of] wrote, without the apostrophe that keeps it from being a formula.
    public static String original(String cell) {
        return cell.startsWith("'") && isFormula(cell) ? cell.substring(1) : cell;
    }
}
