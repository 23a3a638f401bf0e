package moldau.records.csv;

import java.math.BigDecimal;
import java.util.List;
import moldau.records.json.PlainJson;
import moldau.records.value.NumberText;

/// Writes values as one line of a CSV file (RFC 4180). Unless it is plain, no text can run as a formula.
public final class CsvLine {
    /// pandas reads only 17 digits of a number, and counts the zeros after the point among them.
    private static final int SCALE_MAX = 16;
    private static final int USUAL_CELL_CHARS = 16;
    private static final String FORMULA_SIGNS = "-=+@＝＋－＠";
    /// What may stand between the digits of a number, in any notation.
    private static final String NUMBER_SIGNS = ".'’ \u00a0\u202f．，";
    /// In any letter case, these are booleans or missing values.
    private static final String[] TYPED_WORDS = {"true", "false", "null", "\\N", "N/A", "#N/A", "NA"};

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
        var line = new StringBuilder(cells.size() * USUAL_CELL_CHARS);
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
        return needsQuotes(text) ? '"' + text.replace("\"", "\"\"") + '"' : text;
    }

    /// Beside what CSV demands, quotes keep the spaces around a text, and tell a reader that it is a text although it
    /// looks like another value.
    static boolean needsQuotes(String text) {
        for (int i = 0; i < text.length(); i++) {
            char each = text.charAt(i);
            if (each > ';') continue;
            if (each == '"' || each == ',' || each == ';' || each == '\t' || each == '\r' || each == '\n') return true;
        }
        return looksLikeNumber(text) || isTypedWord(text) || text.strip().length() != text.length();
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
