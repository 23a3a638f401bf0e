package moldau.cli.quota;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import moldau.base.failure.Failure;
import moldau.base.settings.Quantities;

/// The five quota types, each with its command-line option and its Kafka config key.
enum QuotaOption {
    PRODUCE("producer_byte_rate", "size",
            "bytes produced per second per broker, such as 500kB, 10MB or 8MiB (producer_byte_rate)"),
    CONSUME("consumer_byte_rate", "size", "bytes fetched per second per broker (consumer_byte_rate)"),
    TIME("request_percentage", "percent", "request time, in percent of one event loop per broker (request_percentage)"),
    PARTITIONS("controller_mutation_rate", "number",
            "partitions created or deleted per second (controller_mutation_rate)"),
    CONNECTIONS("connection_creation_rate", "number",
            "new connections per second per broker from an IP address (connection_creation_rate)");

    private static final Pattern NUMBER = Pattern.compile("(\\d{1,18}(?:\\.\\d{1,9})?)%?");
    private static final String STEPS = "kMG";

    final String key;
    final String argument;
    final String purpose;

    QuotaOption(String key, String argument, String purpose) {
        this.key = key;
        this.argument = argument;
        this.purpose = purpose;
    }

    String option() {
        return "--" + word();
    }

    String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    private boolean isBytes() {
        return this == PRODUCE || this == CONSUME;
    }

    /// Parses the value of this quota's option, such as `10MB`.
    ///
    /// @throws Failure if the text is not a valid positive amount
    double read(String text) {
        Matcher number = NUMBER.matcher(text);
        double value = isBytes() ? Quantities.bytesPerSecondOrNone(text)
                : !number.matches() || text.endsWith("%") && this != TIME ? 0 : Double.parseDouble(number.group(1));
        if (value > 0 && (this != CONNECTIONS || value == Math.rint(value))) return value;
        throw Failure.usage(option() + " takes " + (isBytes() ? "a size such as 10MB"
                : this == CONNECTIONS ? "a whole number" : "a number") + " above 0, not '" + text + "'")
                .hint("for no limit", "moldau quota rm ... " + option());
    }

    /// Formats a quota value without rounding. Byte rates use the largest unit that divides them evenly.
    String show(double value) {
        if (!isBytes()) return exact(value).toPlainString() + (this == TIME ? " %" : "/s");
        for (int step = STEPS.length(); step > 0; step--) {
            for (int base : new int[] {1_000, 1_024}) {
                double unit = Math.pow(base, step);
                if (value % unit != 0) continue;
                return exact(value / unit).toPlainString() + " " + STEPS.charAt(step - 1)
                        + (base == 1_000 ? "B/s" : "iB/s");
            }
        }
        return exact(value).toPlainString() + " B/s";
    }

    static BigDecimal exact(double value) {
        return BigDecimal.valueOf(Math.min(value, Double.MAX_VALUE)).stripTrailingZeros();
    }
}
