package moldau.records.csv;

import java.math.BigDecimal;
import moldau.records.json.PlainJson;
import moldau.records.value.NumberText;

/// A way of writing numbers. Digits with a leading zero or plus sign are no number in either, because they are postal
/// codes and phone numbers.
enum Notation {
    /// `1,234.5`
    POINT('.', ','),
    /// `1.234,5`
    COMMA(',', '.');

    private static final String OTHER_GROUPING = " '’\u00a0\u202f";
    private static final char MINUS = '−';
    /// A whole number of more digits is an id.
    private static final int DIGITS_MAX = 19;
    private static final int PLACES_MAX = 30;
    /// `BigDecimal` prints 0.0000001 as 1E-7.
    private static final int PLACES_WITHOUT_EXPONENT = 6;
    private static final int GROUP_DIGITS = 3;
    private static final int GROUPS_MAX = 5;

    private final char decimal;
    private final char thousands;

    Notation(char decimal, char thousands) {
        this.decimal = decimal;
        this.thousands = thousands;
    }

    static Notation of(char decimal) {
        return decimal == ',' ? COMMA : POINT;
    }

    /// Whether the cell is a number such as `-12`, `1,234.5`, `.5`, `1.5e3` or `2e-05`.
    boolean accepts(CsvCell cell) {
        int start = cell.startsWith('-') || cell.startsWith(MINUS) ? 1 : 0;
        int digits = NumberText.digitsAt(cell, start);
        boolean beginsWithZero = digits > 0 && cell.charAt(start) == '0';
        if (digits > DIGITS_MAX || digits > 1 && beginsWithZero) return false;
        boolean mayHaveGroups = digits > 0 && digits <= GROUP_DIGITS && !beginsWithZero;
        int wholeEnd = mayHaveGroups ? groupsEnd(cell, start + digits) : start + digits;
        int end = NumberText.fractionEnd(cell, wholeEnd, decimal, PLACES_MAX);
        if (end == cell.length()) return end > start;
        if (wholeEnd != start + 1 || !NumberText.endsWithExponentAt(cell, end)) return false;
        // An exponent without a sign or a fraction may be an id.
        return end > wholeEnd || NumberText.digitsAt(cell, end + 1) == 0;
    }

    private int groupsEnd(CsvCell cell, int start) {
        int end = start;
        for (int groups = 0; groups < GROUPS_MAX; groups++) {
            if (end == cell.length() || !isGrouping(cell.charAt(end))) break;
            if (NumberText.digitsAt(cell, end + 1) != GROUP_DIGITS) break;
            end += 1 + GROUP_DIGITS;
        }
        return end;
    }

    private boolean isGrouping(char each) {
        return each == thousands || each != decimal && OTHER_GROUPING.indexOf(each) >= 0;
    }

    /// Whether it is a number without separators of thousands, for a column that is known to hold numbers.
    boolean acceptsAnyLength(CsvCell cell) {
        int start = cell.startsWith('-') ? 1 : 0;
        int digits = NumberText.digitsAt(cell, start);
        if (digits == 0 || digits > NumberText.DIGITS_MAX) return false;
        int end = NumberText.fractionEnd(cell, start + digits, decimal, NumberText.DIGITS_MAX);
        return end == cell.length() || NumberText.endsWithExponentAt(cell, end);
    }

    /// Whether [#parse] would give a number that is printed as the cell stands. Exponents and many zeros after the
    /// point are spelled anew, and `-0` loses its sign.
    boolean keepsSpelling(CsvCell cell) {
        int start = cell.startsWith('-') ? 1 : 0;
        int digits = NumberText.digitsAt(cell, start);
        if (digits == 0 || digits > DIGITS_MAX) return false;
        boolean beginsWithZero = cell.charAt(start) == '0';
        if (beginsWithZero && cell.length() > 1 && (digits > 1 || start > 0)) return false;
        int placesMax = this == COMMA ? 0 : beginsWithZero ? PLACES_WITHOUT_EXPONENT : PLACES_MAX;
        return NumberText.fractionEnd(cell, start + digits, decimal, placesMax) == cell.length();
    }

    /// Parses a cell that is a valid number in this notation.
    BigDecimal parse(CsvCell cell) {
        var plain = new char[cell.length()];
        int length = 0;
        for (int i = 0; i < cell.length(); i++) {
            char each = cell.charAt(i);
            if (each >= '0' && each <= '9') plain[length++] = each;
            else if (!isGrouping(each)) plain[length++] = each == decimal ? '.' : each == MINUS ? '-' : each;
        }
        return PlainJson.number(plain, 0, length);
    }
}
