package moldau.base;

import java.util.Collection;
import java.util.Locale;
import java.util.stream.Collectors;

/// Words times, counts, sizes and short lists for sentences that people read.
public final class Amounts {

    private static final long MINUTE_MS = 60_000;
    private static final long HOUR_MS = 60 * MINUTE_MS;
    private static final long DAY_MS = 24 * HOUR_MS;

    private Amounts() {}

    /// A duration in its largest unit of which it has at least two: `90 s`, `5 min`, `36 h`, `3 days`.
    public static String span(long ms) {
        if (ms < 2 * MINUTE_MS) return ms / 1_000 + " s";
        if (ms < 2 * HOUR_MS) return ms / MINUTE_MS + " min";
        return ms < 2 * DAY_MS ? ms / HOUR_MS + " h" : ms / DAY_MS + " days";
    }

    public static String number(long count) {
        return String.format(Locale.ROOT, "%,d", count);
    }

    public static String many(long count, String what) {
        return number(count) + " " + what + (count == 1 ? "" : "s");
    }

    /// The first few names, and how many are left out: `a, b and 3 more`.
    public static String some(Collection<?> names, int namedMax) {
        String first = names.stream().limit(namedMax).map(String::valueOf).collect(Collectors.joining(", "));
        return names.size() <= namedMax ? first : first + " and " + (names.size() - namedMax) + " more";
    }

    public static String size(long bytes) {
        if (bytes < 1_000) return bytes + " B";
        int step = Math.min(5, (int) Math.log10(bytes) / 3);
        double value = bytes / Math.pow(1_000, step);
        return String.format(Locale.ROOT, value < 10 ? "%.1f %cB" : "%.0f %cB", value, " kMGTP".charAt(step));
    }
}
