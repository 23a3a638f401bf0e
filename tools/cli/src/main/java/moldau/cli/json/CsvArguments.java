package moldau.cli.json;

import java.nio.charset.Charset;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoField;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import moldau.cli.options.Arguments;
import moldau.cli.options.Grammar;
import moldau.records.csv.CsvOptions;
import moldau.records.csv.CsvTimes;
import moldau.records.format.EpochUnit;

/// The options with which `moldau produce` is told about CSV files, and about the times in its input.
public final class CsvArguments {
    private static final List<String> OPTIONS = List.of("--key-column", "--time-column", "--text-columns",
            "--columns", "--header-line", "--separator", "--decimal");

    private CsvArguments() {}

    public static Grammar addTo(Grammar grammar) {
        return grammar.flag("-Z,--tombstone", "send an empty value, or a row without fields, as null (a tombstone)")
                .flag("--csv", "read CSV with a header, and send each row as a JSON object")
                .value("--key-column", "name", "with --csv: the column that is also the key")
                .value("--time-column", "name", "with --csv: the column that is also the timestamp")
                .value("--time-format", "pattern",
                        "of the time column or field, such as 'dd.MM.yyyy HH:mm' (default: ISO 8601)")
                .choice("--time-unit", "s|ms|us|ns",
                        "what numbers since 1970 count, in that column or field and in a schema's timestamps")
                .value("--time-zone", "zone",
                        "of the times that name none, in that column or field and in a schema's (default: UTC)")
                .value("--text-columns", "a,b", "with --csv: columns that stay text, even if they hold numbers")
                .value("--columns", "a,b", "with --csv: the column names of a file that has no header")
                .value("--header-line", "number", "with --csv: the line with the column names (default: detected)")
                .value("--separator", "character", "with --csv: such as ';' or '\\t' (default: detected)")
                .choice("--decimal", "point|comma", "with --csv: the decimal separator (default: detected)")
                .value("--charset", "name", "the encoding of CSV or JSON, such as windows-1252 (default: UTF-8)");
    }

    /// @return null without `--csv`
    public static CsvOptions csv(Arguments given) {
        for (String each : OPTIONS) given.require(each, "--csv");
        if (!given.has("--csv")) return null;
        given.exclude("--columns", "--header-line");
        String decimal = given.get("--decimal", "");
        return new CsvOptions(separator(given), charset(given), decimal.isEmpty() ? 0 : decimal.equals("comma") ? ','
                : '.', given.has("--header-line") ? given.integer("--header-line", 1, 1) : 0,
                names(given, "--columns"), given.get("--key-column", null), given.get("--time-column", null),
                times(given), names(given, "--text-columns"), given.has("--tombstone"));
    }

    /// The names that an option lists with commas between them.
    public static List<String> names(Arguments given, String option) {
        return given.all(option).stream().flatMap(each -> Arrays.stream(each.split(","))).map(String::strip).toList();
    }

    private static char separator(Arguments given) {
        if (!given.has("--separator")) return 0;
        String text = given.get("--separator", "").replace("\\t", "\t");
        if (text.length() != 1 || "\"\r\n".contains(text)) {
            throw given.grammar().misused("--separator must be one character, and no quote or line break");
        }
        return text.charAt(0);
    }

    /// @return null if it is not given
    public static Charset charset(Arguments given) {
        try {
            return given.has("--charset") ? Charset.forName(given.get("--charset", "")) : null;
        } catch (IllegalArgumentException e) {
            throw given.grammar().misused("--charset: the encoding '" + given.get("--charset", "") + "' is unknown");
        }
    }

    /// @return null if it is not given
    public static EpochUnit unit(Arguments given) {
        return switch (given.get("--time-unit", "")) {
            case "s" -> EpochUnit.SECONDS;
            case "ms" -> EpochUnit.MILLISECONDS;
            case "us" -> EpochUnit.MICROSECONDS;
            case "ns" -> EpochUnit.NANOSECONDS;
            default -> null;
        };
    }

    /// @return null if it is not given
    public static ZoneId zone(Arguments given) {
        try {
            return given.has("--time-zone") ? ZoneId.of(given.get("--time-zone", "")) : null;
        } catch (DateTimeException e) {
            throw given.grammar().misused("--time-zone must be a zone such as Europe/Prague or +01:00");
        }
    }

    public static CsvTimes times(Arguments given) {
        String needed = given.has("--csv") ? "--time-column" : "--time-field";
        given.require("--time-format", needed);
        for (String each : List.of("--time-zone", "--time-unit")) {
            if (given.has(each) && !given.has(needed) && !hasSchema(given)) given.require(each, needed);
        }
        ZoneId zone = Objects.requireNonNullElse(zone(given), ZoneOffset.UTC);
        try {
            if (!given.has("--time-format")) return new CsvTimes(null, zone, unit(given));
            // A strict formatter refuses 30 February, and needs an era to understand `yyyy`.
            return new CsvTimes(new DateTimeFormatterBuilder().parseCaseInsensitive()
                    .appendPattern(given.get("--time-format", "")).parseDefaulting(ChronoField.ERA, 1)
                    .toFormatter(Locale.ENGLISH).withResolverStyle(ResolverStyle.STRICT), zone, unit(given));
        } catch (IllegalArgumentException e) {
            throw given.grammar().misused("--time-format must be a pattern such as 'dd.MM.yyyy HH:mm'");
        }
    }

    private static boolean hasSchema(Arguments given) {
        return Stream.of("--encode", "--schema", "--key-schema").anyMatch(given::has);
    }
}
