package moldau.records.value;

import java.math.BigDecimal;
import moldau.records.json.PlainJson;

/// Numbers as programs write them into text: JSON's, and those of spreadsheets, pandas, polars and DuckDB. A leading
/// zero or plus sign makes digits a postal code or a phone number.
///
/// An import asks about each cell of a file, for which regular expressions would cost more than all its other work.
public final class NumberText {
    /// More digits than any double has before or after its point.
    public static final int DIGITS_MAX = 400;

    private static final int EXPONENT_DIGITS_MAX = 3;
    private static final String INFINITY = "infinity";

    private NumberText() {}

    /// @return null if the text is no such number
    public static BigDecimal finite(String text) {
        return isFinite(text) ? PlainJson.number(text) : null;
    }

    /// Whether [#finite] reads the text.
    public static boolean isFinite(CharSequence text) {
        int start = !text.isEmpty() && text.charAt(0) == '-' ? 1 : 0;
        int digits = digitsAt(text, start);
        if (digits == 0 || digits > DIGITS_MAX + 1 || digits > 1 && text.charAt(start) == '0') return false;
        int end = fractionEnd(text, start + digits, '.', DIGITS_MAX);
        // An exponent follows only one digit before the point, because an id such as `12e34` is no number.
        return end == text.length() || digits == 1 && endsWithExponentAt(text, end);
    }

    /// How many of the digits 0 to 9 follow each other from this index on.
    public static int digitsAt(CharSequence text, int start) {
        int end = start;
        while (end < text.length() && text.charAt(end) >= '0' && text.charAt(end) <= '9') end++;
        return end - start;
    }

    /// Whether the text is one or more of the digits 0 to 9.
    public static boolean isDigits(CharSequence text) {
        return !text.isEmpty() && digitsAt(text, 0) == text.length();
    }

    /// The index behind the decimal separator at `start` and its digits; `start` if there is no such fraction.
    public static int fractionEnd(CharSequence text, int start, char separator, int placesMax) {
        if (start == text.length() || text.charAt(start) != separator) return start;
        int places = digitsAt(text, start + 1);
        return places == 0 || places > placesMax ? start : start + 1 + places;
    }

    /// Whether the rest of the text is an exponent, such as `e5` or `E-05`.
    public static boolean endsWithExponentAt(CharSequence text, int start) {
        if (start + 1 >= text.length() || text.charAt(start) != 'e' && text.charAt(start) != 'E') return false;
        int first = text.charAt(start + 1) == '-' || text.charAt(start + 1) == '+' ? start + 2 : start + 1;
        int digits = digitsAt(text, first);
        return digits > 0 && digits <= EXPONENT_DIGITS_MAX && first + digits == text.length();
    }

    /// Reads NaN or an infinity. These are words too, so the caller must know that a number is meant.
    ///
    /// @return null if the text is neither
    public static Double notFinite(String text) {
        // Each spelling ends with a letter, which spares the numbers of a file the rest.
        if (text.isEmpty() || text.charAt(text.length() - 1) <= '9') return null;
        if (text.equalsIgnoreCase("nan")) return Double.NaN;
        int start = text.startsWith("-") || text.startsWith("+") ? 1 : 0;
        int letters = text.length() - start;
        boolean isWholeWord = letters == "inf".length() || letters == INFINITY.length();
        if (!isWholeWord || !text.regionMatches(true, start, INFINITY, 0, letters)) return null;
        return text.startsWith("-") ? Double.NEGATIVE_INFINITY : Double.POSITIVE_INFINITY;
    }
}
