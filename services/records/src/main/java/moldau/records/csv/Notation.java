package moldau.records.csv;

import java.math.BigDecimal;
import java.util.regex.Pattern;
import moldau.records.json.PlainJson;

/// A way of writing numbers. Digits with a leading zero or plus sign are no number in either, because they are postal
/// codes and phone numbers.
enum Notation {
    /// `1,234.5`
    POINT('.', ","),
    /// `1.234,5`
    COMMA(',', ".");

    private static final String OTHER_GROUPING = " '’\u00a0\u202f";

    private final char decimal;
    private final Pattern number;
    private final Pattern anyNumber;
    private final Pattern grouping;

    Notation(char decimal, String thousands) {
        String group = "[" + thousands + OTHER_GROUPING + "]";
        String fraction = "[" + decimal + "]\\d{1,30}";
        this.decimal = decimal;
        this.grouping = Pattern.compile(group);
        this.anyNumber = Pattern.compile("-?\\d{1,400}(?:[" + decimal + "]\\d{1,400})?(?:[eE][-+]?\\d{1,3})?");
        // A whole number of more than 19 digits is an id, and an exponent without a sign or a fraction may be one too.
        this.number = Pattern.compile("[-−]?(?:(?:0|[1-9]\\d{0,18}|[1-9]\\d{0,2}(?:" + group + "\\d{3}){1,5})"
                + "(?:" + fraction + ")?|" + fraction + "|\\d(?:" + fraction + "[eE][-+]?|[eE][-+])\\d{1,3})");
    }

    static Notation of(char decimal) {
        return decimal == ',' ? COMMA : POINT;
    }

    boolean accepts(String cell) {
        return number.matcher(cell).matches();
    }

    /// Whether it is a number without separators of thousands, for a column that is known to hold numbers.
    boolean acceptsAnyLength(String cell) {
        return anyNumber.matcher(cell).matches();
    }

    /// Parses a cell that is a valid number in this notation.
    BigDecimal parse(String cell) {
        return PlainJson.number(grouping.matcher(cell).replaceAll("").replace(decimal, '.').replace('−', '-'));
    }
}
