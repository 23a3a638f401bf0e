package moldau.base;

/// Recognizes offsets and other counters in text.
public final class Digits {
    /// A regular expression without groups for the numbers from 0 to [Long#MAX_VALUE], so that what it matches can be
    /// parsed.
    public static final String LONG = upTo(Long.toString(Long.MAX_VALUE));

    private Digits() {}

    /// A number is no larger if it is equal, is lower at the first digit that differs, or has fewer digits.
    private static String upTo(String largest) {
        var pattern = new StringBuilder("(?:").append(largest);
        for (int i = 0; i < largest.length(); i++) {
            if (largest.charAt(i) == '0') continue;
            pattern.append('|').append(largest, 0, i).append("[0-").append((char) (largest.charAt(i) - 1))
                    .append("]\\d{").append(largest.length() - 1 - i).append('}');
        }
        return pattern.append("|\\d{1,").append(largest.length() - 1).append("})").toString();
    }
}
