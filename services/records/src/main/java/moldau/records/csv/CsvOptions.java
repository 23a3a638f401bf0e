package moldau.records.csv;

import java.nio.charset.Charset;
import java.util.List;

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
    /// Whether the user has specified the header, which turns off the checks for title, unit and total rows.
    boolean isLayoutGiven() {
        return headerLine > 0 || !names.isEmpty();
    }
}
