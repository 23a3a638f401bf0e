package moldau.trials.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import moldau.cli.Main;
import moldau.cli.terminal.Terminal;

/// A terminal for a browser's script, which posts a command line to `/run`. Bash splits the line and feeds its pipe,
/// and the command then runs in this process, which saves a JVM for each. A question is answered with yes.
final class PastedCommands implements AutoCloseable {
    /// Without a `PATH`, Bash calls this function instead of the program.
    private static final String PRINT_WORDS = """
            PATH=/nonexistent
            command_not_found_handle() { printf '%s\\0' "$@"; IFS= read -rd '' input; printf %s "$input"; }
            """;

    private final HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    private final Path home;

    /// @param home where the schema files are that commands name
    PastedCommands(Path home) throws IOException {
        this.home = home;
        server.createContext("/run", call ->
                answer(call, () -> run(new String(call.getRequestBody().readAllBytes(), UTF_8))));
        server.start();
    }

    /// Lets the script ask for a step that no command can take.
    void offer(String path, Callable<?> step) {
        server.createContext(path, call -> answer(call, step));
    }

    String address() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    private static void answer(HttpExchange call, Callable<?> step) throws IOException {
        int status = 200;
        String text;
        try {
            text = String.valueOf(step.call());
        } catch (Exception | AssertionError e) {
            status = 500;
            text = e.toString();
        }
        try (call) {
            call.sendResponseHeaders(status, 0);
            call.getResponseBody().write(text.getBytes(UTF_8));
        }
    }

    /// Returns the output of a command that succeeds.
    String run(String line) throws IOException {
        List<String> words = wordsAndInput(line);
        String input = words.removeLast();
        String program = words.removeFirst();
        if (!program.equals("moldau")) words.addFirst(program.replace(".sh", ""));
        words.replaceAll(each -> each.endsWith(".avsc") ? home.resolve(each).toString() : each);
        boolean isTyped = !line.contains(" | ");
        var out = new ByteArrayOutputStream();
        var err = new ByteArrayOutputStream();
        int exit = Main.run(new Terminal(new ByteArrayInputStream((isTyped ? "y\n" : input).getBytes(UTF_8)),
                new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8),
                Map.of("XDG_STATE_HOME", home.toString()), isTyped, false, false), words);
        if (exit != 0) throw new AssertionError(line + "\n" + out.toString(UTF_8) + err.toString(UTF_8));
        return out.toString(UTF_8);
    }

    /// The line goes to Bash's input, because the JVM would encode an argument by the locale.
    private static List<String> wordsAndInput(String line) throws IOException {
        Process bash = new ProcessBuilder("bash").redirectErrorStream(true).start();
        try (var script = bash.getOutputStream()) {
            script.write((PRINT_WORDS + "{ " + line + "\n} < /dev/null").getBytes(UTF_8));
        }
        return new ArrayList<>(List.of(new String(bash.getInputStream().readAllBytes(), UTF_8).split("\0", -1)));
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
