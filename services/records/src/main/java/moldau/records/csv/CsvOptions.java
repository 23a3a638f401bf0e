package moldau.records.csv;

import java.nio.charset.Charset;
import java.util.List;
import moldau.records.input.InputTimes;

/// What the command line says about CSV files. Whatever it leaves open is found out from each file.
///
/// @param separator 0 if not given
/// @param charset of a file without a byte-order mark
/// @param decimal the decimal separator; 0 if not given
/// @param headerLine the number of the line with the column names; 0 if not given
/// @param names the column names of a file that has none; empty if not given
/// @param keyColumn null if not given; so is `timeColumn`
/// @param mixedColumns of an export, in which a number or a boolean among texts is no text
/// @param emptyIsTombstone whether a row with nothing but a key and a time is a tombstone
/// @param allowsMissing whether a cell in the key or time column may be empty
public record CsvOptions(
        char separator, Charset charset, char decimal, int headerLine, List<String> names, String keyColumn,
        String timeColumn, InputTimes times, List<String> textColumns, List<String> mixedColumns,
        boolean emptyIsTombstone, boolean allowsMissing) {
    /// Whether the user has specified the header, which turns off the checks for title, unit and total rows.
    boolean isLayoutGiven() {
        return headerLine > 0 || !names.isEmpty();
    }
}
