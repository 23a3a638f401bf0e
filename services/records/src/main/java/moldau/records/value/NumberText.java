package moldau.records.value;

import java.math.BigDecimal;
import java.util.regex.Pattern;
import moldau.records.json.PlainJson;

/// Numbers as programs write them into text: JSON's, and those of spreadsheets, pandas, polars and DuckDB. A leading
/// zero or plus sign makes digits a postal code or a phone number.
public final class NumberText {
    /// An exponent follows only one digit before the point, because an id such as `12e34` is no number.
    private static final Pattern FINITE = Pattern.compile(
            "-?(?:(?:0|[1-9]\\d{0,400})(?:\\.\\d{1,400})?|\\d(?:\\.\\d{1,400})?[eE][-+]?\\d{1,3})");
    private static final Pattern INFINITE = Pattern.compile("(?i)[-+]?inf(?:inity)?");

    private NumberText() {}

    /// @return null if the text is no such number
    public static BigDecimal finite(String text) {
        return FINITE.matcher(text).matches() ? PlainJson.number(text) : null;
    }

    /// Reads NaN or an infinity. These are words too, so the caller must know that a number is meant.
    ///
    /// @return null if the text is neither
    public static Double notFinite(String text) {
        if (text.equalsIgnoreCase("nan")) return Double.NaN;
        if (!INFINITE.matcher(text).matches()) return null;
        return text.startsWith("-") ? Double.NEGATIVE_INFINITY : Double.POSITIVE_INFINITY;
    }
}
