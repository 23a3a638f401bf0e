package moldau.cli.csv;

import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.List;
import moldau.cli.options.Arguments;
import moldau.cli.options.Grammar;

/// What the command line says about CSV files. Whatever it leaves open is found out from each file.
///
/// @param separator 0 if not given
/// @param charset null if not given; so are `keyColumn` and `timeColumn`
/// @param decimal the decimal separator; 0 if not given
/// @param headerLine the number of the line with the column names; 0 if not given
/// @param names the column names of a file that has none; empty if not given
/// @param emptyIsTombstone whether a row with nothing but a key and a time is a tombstone
public record CsvOptions(
        char separator, Charset charset, char decimal, int headerLine, List<String> names, String keyColumn,
        String timeColumn, CsvTimes times, List<String> textColumns, boolean emptyIsTombstone) {
    private static final List<String> OPTIONS = List.of("--key-column", "--time-column", "--text-columns",
            "--columns", "--header-line", "--separator", "--decimal");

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
    public static CsvOptions of(Arguments given) {
        for (String each : OPTIONS) given.require(each, "--csv");
        if (!given.has("--csv")) return null;
        given.exclude("--columns", "--header-line");
        String decimal = given.get("--decimal", "");
        return new CsvOptions(separator(given), charset(given), decimal.isEmpty() ? 0 : decimal.equals("comma") ? ','
                : '.', given.has("--header-line") ? given.integer("--header-line", 1, 1) : 0,
                names(given, "--columns"), given.get("--key-column", null), given.get("--time-column", null),
                CsvTimes.of(given), names(given, "--text-columns"), given.has("--tombstone"));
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

    /// Whether the user has specified the header, which turns off the checks for title, unit and total rows.
    boolean isLayoutGiven() {
        return headerLine > 0 || !names.isEmpty();
    }
}
