package moldau.trials.tools;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import moldau.cli.Main;
import moldau.cli.terminal.Terminal;

/// Somebody who runs `moldau` commands in this process.
///
/// @param connection the options that each command gets
public record CommandUser(List<String> connection) {
    /// Returns the output and then the errors of a command that must succeed.
    ///
    /// @param line is split at its spaces
    /// @param more further words, which may have spaces
    public String run(String input, String line, String... more) {
        return run(0, input, line, more);
    }

    public String run(int exit, String input, String line, String... more) {
        var out = new ByteArrayOutputStream();
        var err = new ByteArrayOutputStream();
        var terminal = new Terminal(new ByteArrayInputStream(input.getBytes(UTF_8)), new PrintStream(out, true, UTF_8),
                new PrintStream(err, true, UTF_8), Map.of(), false, false, false);
        int status = Main.run(terminal,
                Stream.of(List.of(line.split(" ")), List.of(more), connection).flatMap(List::stream).toList());
        String said = out.toString(UTF_8) + err.toString(UTF_8);
        assertEquals(exit, status, line + ": " + said);
        return said;
    }
}
