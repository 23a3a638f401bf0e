package moldau.records.csv;

import java.util.regex.Pattern;

/// Tells whether the digits that a column has in groups, such as `602 123 456` or `100.200.300`, are amounts.
///
/// | the column's cells | they are |
/// |---|---|
/// | have a fraction, or no groups with spaces or points | amounts |
/// | are mostly three or more groups, and no group is short | phone numbers or codes |
/// | differ in their number of digits | amounts |
/// | all have as many digits | unclear |
final class DigitGroups {
    private static final Pattern GROUPED =
            Pattern.compile("\\d{1,3}(?:(?:[ \\u00a0\\u202f]\\d{3})+|(?:\\.\\d{3}){2,})");
    private static final Pattern CODE = Pattern.compile("\\d{3}(?:\\D\\d{3}){2,}");
    private static final Pattern SIGN_OR_FRACTION = Pattern.compile("^[-−]|[.,]\\d+$");

    private long cells;
    private long codes;
    private boolean hasOtherGroups;
    private boolean isAmount;
    private long digitsMin = Long.MAX_VALUE;
    private long digitsMax;

    /// @param cell a number in one of the notations
    /// @return whether its digits are in groups
    boolean see(CsvCell cell) {
        if (isAmount) return false;
        cells++;
        int digits = 0;
        for (int i = 0; i < cell.length(); i++) if (cell.charAt(i) >= '0' && cell.charAt(i) <= '9') digits++;
        digitsMin = Math.min(digitsMin, digits);
        digitsMax = Math.max(digitsMax, digits);
        if (digits == cell.length()) return false;
        boolean isGrouped = GROUPED.matcher(cell).matches();
        if (!isGrouped) isAmount = SIGN_OR_FRACTION.matcher(cell).find();
        else if (CODE.matcher(cell).matches()) codes++;
        else hasOtherGroups = true;
        return isGrouped;
    }

    boolean areCodes() {
        return !isAmount && !hasOtherGroups && 2 * codes > cells;
    }

    boolean areUnclear() {
        return !isAmount && (codes > 0 || hasOtherGroups) && digitsMin == digitsMax;
    }
}
