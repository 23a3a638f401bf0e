package moldau.cli.terminal;

/// Durations as people write them: `500ms`, `30s`, `5m`, `12h`, `7d`.
public final class Durations {
    private Durations() {}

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
}
