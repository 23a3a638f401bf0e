package moldau.cli.json;

import java.nio.charset.Charset;
import java.util.List;
import moldau.cli.options.Arguments;
import moldau.cli.options.Grammar;
import moldau.records.csv.CsvTimes;

/// What the command line says about inputs whose JSON values become records.
///
/// @param arrayField the path of the array that has the records; null if not given, as the other paths are
/// @param charset null to detect it
public record JsonOptions(String arrayField, String keyField, String timeField, CsvTimes times, Charset charset) {
    /// Each of these says that the input is JSON.
    private static final List<String> OPTIONS =
            List.of("--json-values", "--array-field", "--key-field", "--time-field");

    public static Grammar addTo(Grammar grammar) {
        return grammar.flag("--json-values", "read a JSON array or JSON Lines, check it, and send each value")
                .value("--array-field", "path", "like --json-values, for the array in this field, such as features")
                .value("--key-field", "path", "like --json-values, and this field is also the key, such as user.id")
                .value("--time-field", "path", "like --json-values, and this field is also the timestamp");
    }

    public static boolean areGiven(Arguments given) {
        return OPTIONS.stream().anyMatch(given::has);
    }

    public static JsonOptions of(Arguments given) {
        for (String each : OPTIONS) {
            for (String other : List.of("--csv", "--json", "--whole", "--delimiter", "--format", "--tombstone")) {
                given.exclude(each, other);
            }
        }
        given.exclude("--key", "--key-field");
        if (!areGiven(given)) given.require("--charset", "--csv");
        return new JsonOptions(given.get("--array-field", null), given.get("--key-field", null),
                given.get("--time-field", null), CsvArguments.times(given), CsvArguments.charset(given));
    }
}
