package moldau.cli.topic;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import moldau.base.failure.Failure;
import moldau.records.input.InputProblems;

/// What the first line of an input shows about its JSON.
enum JsonStart {
    /// An object or an array that goes on in the next line, so the input's lines are no records.
    INDENTED,
    /// An array of objects, which may be meant as one record or as many.
    ARRAY,
    OTHER;

    /// How many bytes of the first line are examined.
    private static final int BYTES_MAX = 8 << 10;
    private static final Pattern OPEN =
            Pattern.compile("[\\[{][\\s\\[{]*|[\\[{][\\s\\[{]*\".*[\\[{,]", Pattern.DOTALL);
    private static final Pattern OBJECTS = Pattern.compile("\\[\\s*\\{");

    /// Looks at the first line that is not blank, and leaves the input where it was.
    static JsonStart of(BufferedInputStream in) throws IOException {
        in.mark(BYTES_MAX + 1);
        var line = new StringBuilder();
        int next = 0;
        for (int read = 0; read < BYTES_MAX && (next = in.read()) >= 0; read++) {
            if ((next == '\n' || next == '\r') && !line.isEmpty()) break;
            // Byte-order marks and the zeros of UTF-16 do not matter here.
            if (next > ' ' && next <= '~') line.append((char) next);
        }
        in.reset();
        return of(line.toString(), next == '\n' || next == '\r');
    }

    /// @param firstLine without its line break
    static JsonStart of(byte[] firstLine) {
        int length = Math.min(firstLine.length, BYTES_MAX);
        return of(new String(firstLine, 0, length, StandardCharsets.UTF_8).strip(), length == firstLine.length);
    }

    /// The refusal of such an input where no option says what its records are.
    ///
    /// @param name null for standard input
    static Failure refusal(String name) {
        return InputProblems.of((name == null ? "the input" : name) + " is a JSON array or indented JSON")
                .hint("to send each of its values", "--json-values")
                .hint("to send it as one record", "--whole")
                .hint("to send each line", "-D '\\n'");
    }

    private static JsonStart of(String line, boolean isWholeLine) {
        if (isWholeLine && OPEN.matcher(line).matches()) return INDENTED;
        if (!OBJECTS.matcher(line).lookingAt()) return OTHER;
        return isWholeLine && !line.endsWith("]") ? INDENTED : ARRAY;
    }
}
