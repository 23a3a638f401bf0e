package moldau.cli.topic;

import java.nio.charset.Charset;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import moldau.cli.options.Arguments;
import moldau.cli.options.Grammar;
import moldau.records.csv.CsvOptions;
import moldau.records.format.EpochUnit;
import moldau.records.input.InputTimes;
import moldau.records.input.JsonOptions;

/// The options with which `moldau produce` is told about CSV and JSON files, and about the times in its input.
final class ImportArguments {
    private static final List<String> CSV_OPTIONS = List.of("--key-column", "--time-column", "--text-columns",
            "--mixed-columns", "--columns", "--header-line", "--separator", "--decimal");
    /// Each of these says that the input is JSON.
    private static final List<String> JSON_OPTIONS =
            List.of("--json-values", "--array-field", "--key-field", "--time-field");

    private ImportArguments() {}

    static Grammar addTo(Grammar grammar) {
        return grammar.flag("-Z,--tombstone", "send an empty value, or a row without fields, as null (a tombstone)")
                .flag("--csv", "read CSV with a header, and send each row as a JSON object")
                .value("--key-column", "name", "with --csv: the column that is also the key")
                .value("--time-column", "name", "with --csv: the column that is also the timestamp")
                .value("--time-format", "pattern",
                        "of the time column or field, such as 'dd.MM.yyyy HH:mm' (default: ISO 8601)")
                .choice("--time-unit", "s|ms|us|ns",
                        "what numbers since 1970 count, in a record's timestamp and in a schema's timestamps")
                .value("--time-zone", "zone",
                        "of the times that name none, in that column or field and in a schema's (default: UTC)")
                .value("--text-columns", "a,b", "with --csv: columns that stay text, even if they hold numbers")
                .value("--mixed-columns", "a,b", "with --csv: columns of an export whose cells each keep their type")
                .value("--columns", "a,b", "with --csv: the column names of a file that has no header")
                .value("--header-line", "number", "with --csv: the line with the column names (default: detected)")
                .value("--separator", "character", "with --csv: such as ';' or '\\t' (default: detected)")
                .choice("--decimal", "point|comma", "with --csv: the decimal separator (default: detected)")
                .value("--charset", "name", "the encoding of CSV or JSON, such as windows-1252 (default: UTF-8)")
                .flag("--json-values", "read a JSON array or JSON Lines, check it, and send each value")
                .value("--array-field", "path", "like --json-values, for the array in this field, such as features")
                .value("--key-field", "path", "like --json-values, and this field is also the key, such as user.id")
                .value("--time-field", "path", "like --json-values, and this field is also the timestamp")
                .flag("--allow-missing", "also send the records that lack the column or field for the key or the time");
    }

    static boolean isJson(Arguments given) {
        return JSON_OPTIONS.stream().anyMatch(given::has);
    }

    static JsonOptions json(Arguments given) {
        for (String each : JSON_OPTIONS) {
            for (String other : List.of("--csv", "--json", "--whole", "--delimiter", "--format", "--tombstone")) {
                given.exclude(each, other);
            }
        }
        given.exclude("--key", "--key-field");
        if (!isJson(given)) for (String each : List.of("--charset", "--allow-missing")) given.require(each, "--csv");
        return new JsonOptions(given.get("--array-field", null), given.get("--key-field", null),
                given.get("--time-field", null), times(given), charset(given), given.has("--allow-missing"));
    }

    /// @return null without `--csv`
    static CsvOptions csv(Arguments given) {
        for (String each : CSV_OPTIONS) given.require(each, "--csv");
        if (!given.has("--csv")) return null;
        given.exclude("--columns", "--header-line");
        String decimal = given.get("--decimal", "");
        return new CsvOptions(separator(given), charset(given), decimal.isEmpty() ? 0 : decimal.equals("comma") ? ','
                : '.', given.has("--header-line") ? given.integer("--header-line", 1, 1) : 0,
                names(given, "--columns"), given.get("--key-column", null), given.get("--time-column", null),
                times(given), names(given, "--text-columns"), names(given, "--mixed-columns"),
                given.has("--tombstone"), given.has("--allow-missing"));
    }

    /// The names that an option lists with commas between them.
    static List<String> names(Arguments given, String option) {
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

    private static Charset charset(Arguments given) {
        try {
            return Charset.forName(given.get("--charset", "UTF-8"));
        } catch (IllegalArgumentException e) {
            throw given.grammar().misused("--charset: the encoding '" + given.get("--charset", "") + "' is unknown");
        }
    }

    /// @return null if it is not given
    static EpochUnit unit(Arguments given) {
        return switch (given.get("--time-unit", "")) {
            case "s" -> EpochUnit.SECONDS;
            case "ms" -> EpochUnit.MILLISECONDS;
            case "us" -> EpochUnit.MICROSECONDS;
            case "ns" -> EpochUnit.NANOSECONDS;
            default -> null;
        };
    }

    /// @return null if it is not given
    static ZoneId zone(Arguments given) {
        try {
            return given.has("--time-zone") ? ZoneId.of(given.get("--time-zone", "")) : null;
        } catch (DateTimeException e) {
            throw given.grammar().misused("--time-zone must be a zone such as Europe/Prague or +01:00");
        }
    }

    static InputTimes times(Arguments given) {
        String needed = given.has("--csv") ? "--time-column" : "--time-field";
        given.require("--time-format", needed);
        if (!hasSchema(given)) {
            given.require("--time-zone", needed);
            if (!given.has("--json") && !given.has("--format")) given.require("--time-unit", needed);
        }
        ZoneId zone = Objects.requireNonNullElse(zone(given), ZoneOffset.UTC);
        try {
            return InputTimes.of(given.get("--time-format", null), zone, unit(given));
        } catch (IllegalArgumentException e) {
            throw given.grammar().misused("--time-format must be a pattern such as 'dd.MM.yyyy HH:mm'");
        }
    }

    private static boolean hasSchema(Arguments given) {
        return Stream.of("--encode", "--schema", "--key-schema").anyMatch(given::has);
    }
}
