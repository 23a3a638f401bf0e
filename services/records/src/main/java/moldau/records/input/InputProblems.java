package moldau.records.input;

import moldau.base.Printable;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;

/// Builds the errors for rejected CSV or JSON input.
public final class InputProblems {
    private InputProblems() {}

    public static Failure of(String cause) {
        return Failure.of(Exit.FAILED, "M-2017 INPUT_DOES_NOT_FIT", cause);
    }

    public static Failure at(long line, String cause) {
        return of("line " + line + ": " + cause);
    }

    /// Adds the remedy for a text that is not in the encoding in which it was read.
    public static Failure ofEncoding(Failure failure) {
        return failure.hint("save it as UTF-8, or name its encoding",
                "--charset windows-1252 (Western European), windows-1250 (Central European), UTF-16LE, Shift_JIS, ...");
    }

    /// The refusal of a record that lacks the column or field which the user has named for its key or its time.
    public static Failure lacking(long line, String place) {
        return at(line, "the record has nothing in " + place)
                .hint("to send such records without a key, or with the present time", "--allow-missing");
    }

    /// Text from the file, in quotes and safe for a terminal.
    public static String quoted(String text) {
        return "'" + Printable.of(text) + "'";
    }
}
