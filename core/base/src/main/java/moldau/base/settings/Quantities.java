package moldau.base.settings;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads durations and rates as people write them.
public final class Quantities {
    private static final Pattern RATE = Pattern.compile("(?i)(\\d{1,18}(?:\\.\\d{1,9})?) ?(?:([kmg])(i)?)?b?(?:/s)?");

    private Quantities() {}

    /// Reads a duration such as `500ms`, `30s`, `5m`, `12h` or `7d`.
    ///
    /// @return -1 if it is no duration
    public static long msOrNone(String text) {
        int digits = 0;
        while (digits < text.length() && Character.isDigit(text.charAt(digits))) digits++;
        if (digits == 0 || digits > 12) return -1;
        long count = Long.parseLong(text.substring(0, digits));
        long unitMs = switch (text.substring(digits)) {
            case "ms" -> 1;
            case "s" -> 1_000;
            case "m" -> 60_000;
            case "h" -> 3_600_000;
            case "d" -> 86_400_000;
            case "w" -> 7 * 86_400_000;
            default -> -1;
        };
        return unitMs < 0 || count > Long.MAX_VALUE / unitMs ? -1 : count * unitMs;
    }

    /// Reads a rate such as `500kB`, `10MB` or `8 MiB/s`, rounded to whole bytes.
    ///
    /// @return -1 if it is no rate above 0
    public static double bytesPerSecondOrNone(String text) {
        Matcher parts = RATE.matcher(text);
        if (!parts.matches()) return -1;
        int step = parts.group(2) == null ? 0 : "kmg".indexOf(parts.group(2).toLowerCase(Locale.ROOT)) + 1;
        double unit = Math.pow(parts.group(3) == null ? 1_000 : 1_024, step);
        double rate = Math.rint(Double.parseDouble(parts.group(1)) * unit);
        return rate > 0 ? rate : -1;
    }
}
