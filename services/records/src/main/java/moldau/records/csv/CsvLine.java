package moldau.records.csv;

import java.math.BigDecimal;
import java.util.List;
import moldau.records.json.PlainJson;
import moldau.records.value.NumberText;

/// Writes values as one line of a CSV file (RFC 4180). Unless it is plain, no text can run as a formula.
public final class CsvLine {
    /// pandas reads only 17 digits of a number, and counts the zeros after the point among them.
    private static final int SCALE_MAX = 16;
    /// A long holds any number of this many digits.
    private static final int LONG_DIGITS = 18;
    private static final int USUAL_CELL_CHARS = 16;
    private static final String FORMULA_SIGNS = "-=+@＝＋－＠";
    /// What may stand between the digits of a number, in any notation.
    private static final String NUMBER_SIGNS = ".'’ \u00a0\u202f．，";
    /// In any letter case, these are booleans or missing values.
    static final String[] TYPED_WORDS = {"true", "false", "null", "\\N", "N/A", "#N/A", "NA"};
    /// By the codes of Latin-1. One look into a table is quicker than comparisons, whose outcome nobody can predict.
    private static final boolean[] IS_SYNTAX = new boolean[256];

    static {
        for (char each : "\",;\t\r\n".toCharArray()) IS_SYNTAX[each] = true;
    }

    /// A number or a mark that is written as it stands, such as `-inf`.
    public record Spelled(String number) {}

    /// An object or a list that is written already.
    public record Json(String text) {}

    private CsvLine() {}

    /// @param cells as [PlainJson] represents values; objects and lists are written as JSON
    /// @return the line without its line break
    public static String of(List<?> cells) {
        return of(cells.toArray(), false);
    }

    /// @param isPlain whether texts stay as they are, for a program that runs no formulas
    static String of(Object[] cells, boolean isPlain) {
        var line = new StringBuilder(cells.length * USUAL_CELL_CHARS);
        for (int i = 0; i < cells.length; i++) {
            if (i > 0) line.append(',');
            if (cells[i] instanceof BigDecimal number && isLong(number)) line.append(number.longValue());
            else if (cells[i] != null) line.append(written(cells[i], isPlain));
        }
        return line.toString();
    }

    /// Such a number needs no string of its own.
    private static boolean isLong(BigDecimal number) {
        return number.scale() == 0 && number.precision() <= LONG_DIGITS;
    }

    private static String written(Object value, boolean isPlain) {
        return switch (value) {
            case String text when OrdinaryText.is(text) -> hasSyntax(text) ? quoted(text) : text;
            case String text -> cell(!isPlain && isFormula(text) ? "'" + text : text);
            case BigDecimal it -> it.scale() > SCALE_MAX ? it.toString() : it.toPlainString();
            case Number _, Boolean _ -> value.toString();
            case Spelled(String number) -> number;
            case Json(String text) -> cell(text);
            default -> cell(PlainJson.write(value));
        };
    }

    /// Spreadsheets take a cell for a formula if it begins with a tab, a line break, or a sign such as `=` behind any
    /// white space. Apostrophes before that count too, because one of them is taken off again.
    static boolean isFormula(String text) {
        int at = 0;
        while (at < text.length() && text.charAt(at) == '\'') at++;
        for (int first = at; at < text.length(); at++) {
            char each = text.charAt(at);
            if (at == first && (each == '\t' || each == '\r' || each == '\n')) return true;
            boolean isSpace = each == ' ' || each >= '\t' && each <= '\r';
            if (!isSpace) return FORMULA_SIGNS.indexOf(each) >= 0;
        }
        return false;
    }

    private static String cell(String text) {
        return needsQuotes(text) ? quoted(text) : text;
    }

    private static String quoted(String text) {
        return '"' + text.replace("\"", "\"\"") + '"';
    }

    /// Beside what CSV demands, quotes keep the spaces around a text, and tell a reader that it is a text although it
    /// looks like another value.
    static boolean needsQuotes(String text) {
        return hasSyntax(text) || looksLikeNumber(text) || isTypedWord(text) || text.strip().length() != text.length();
    }

    /// Whether the text has a quote, or a character that may end a cell.
    private static boolean hasSyntax(String text) {
        for (int i = 0; i < text.length(); i++) {
            char each = text.charAt(i);
            if (each < IS_SYNTAX.length && IS_SYNTAX[each]) return true;
        }
        return false;
    }

    /// This is generous: a sign or a parenthesis, any mix of digits and separators, an exponent, and a closing sign.
    private static boolean looksLikeNumber(String text) {
        int at = text.startsWith("-") || text.startsWith("−") || text.startsWith("(") ? 1 : 0;
        while (at < text.length() && isOfNumber(text.charAt(at))) at++;
        boolean followsDigit = at > 0 && NumberText.digitsAt(text, at - 1) > 0;
        if (followsDigit && (text.startsWith("e", at) || text.startsWith("E", at))) {
            int first = text.startsWith("-", at + 1) || text.startsWith("+", at + 1) ? at + 2 : at + 1;
            int digits = NumberText.digitsAt(text, first);
            if (digits > 0) at = first + digits;
        }
        return at == text.length() || at == text.length() - 1 && (text.endsWith("-") || text.endsWith(")"));
    }

    private static boolean isOfNumber(char each) {
        return each >= '0' && each <= '9' || each >= '０' && each <= '９' || NUMBER_SIGNS.indexOf(each) >= 0;
    }

    private static boolean isTypedWord(String text) {
        for (String each : TYPED_WORDS) if (each.equalsIgnoreCase(text)) return true;
        return NumberText.notFinite(text) != null;
    }

    /// The text of a cell that [#of] wrote, without the apostrophe that keeps it from being a formula.
    public static String original(String cell) {
        return cell.startsWith("'") && isFormula(cell) ? cell.substring(1) : cell;
    }
}
