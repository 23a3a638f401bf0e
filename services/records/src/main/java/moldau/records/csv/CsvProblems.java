package moldau.records.csv;

import moldau.base.Printable;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;

/// Builds the errors for rejected CSV or JSON input.
public final class CsvProblems {
    private CsvProblems() {}

    public static Failure of(String cause) {
        return Failure.of(Exit.FAILED, "M-2017 INPUT_DOES_NOT_FIT", cause);
    }

    public static Failure at(long line, String cause) {
        return of("line " + line + ": " + cause);
    }

    /// Text from the file, in quotes and safe for a terminal.
    public static String quoted(String text) {
        return "'" + Printable.of(text) + "'";
    }
}
