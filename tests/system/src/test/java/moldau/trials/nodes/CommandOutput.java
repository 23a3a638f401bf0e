package moldau.trials.nodes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import moldau.cli.Main;
import moldau.cli.terminal.Terminal;

/// What a `moldau` command has printed, in this process.
record CommandOutput(int exit, String out, String err) {

    static CommandOutput of(String brokers, String... words) {
        return of(Stream.concat(Stream.of(words), Stream.of("-b", brokers)).toList());
    }

    static CommandOutput of(List<String> words) {
        var out = new ByteArrayOutputStream();
        var err = new ByteArrayOutputStream();
        var terminal = new Terminal(InputStream.nullInputStream(), new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8), Map.of(), false, false, false);
        int exit = Main.run(terminal, words);
        return new CommandOutput(exit, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    String succeeded() {
        assertEquals(0, exit, out + err);
        return out;
    }

    /// The causes in the JSON of `moldau group explain`.
    Set<String> causes() {
        return Pattern.compile("\"cause\":\"([a-z-]+)").matcher(succeeded()).results().map(each -> each.group(1))
                .collect(Collectors.toSet());
    }
}
