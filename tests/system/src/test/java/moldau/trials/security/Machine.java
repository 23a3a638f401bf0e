package moldau.trials.security;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import moldau.trials.kit.HaltWatch;
import moldau.trials.kit.JavaCommand;

/// A folder in which people type `moldau`, as they would on a machine of their own.
public final class Machine implements AutoCloseable {
    private final Path home;
    private final List<Process> started = new ArrayList<>();
    private int outputs;
    private List<String> jvmOptions = List.of();

    public Machine(Path home) {
        try {
            this.home = Files.createDirectories(home);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// What a command said, and how it ended.
    public record Said(int exit, String text) {}

    /// A command that goes on, and the file of what it says.
    public record Running(Process process, Path out) {
        /// Waits until it has said something.
        public String until(String expected) throws Exception {
            long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
            while (true) {
                String text = Files.readString(out);
                if (text.contains(expected)) return text;
                if (!process.isAlive() || System.nanoTime() > deadline) throw new AssertionError(text);
                TimeUnit.MILLISECONDS.sleep(20);
            }
        }

        /// As from another terminal.
        void stop() throws InterruptedException {
            process.destroy();
            if (!process.waitFor(60, TimeUnit.SECONDS)) throw new AssertionError("it does not end");
        }
    }

    /// Applies to the nodes that are started from now on.
    void giveNodes(String... options) {
        jvmOptions = List.of(options);
    }

    public Path file(String name) {
        return home.resolve(name);
    }

    /// @param input what is typed while it runs
    public Running start(String input, String... words) throws IOException {
        boolean isNode = words.length == 0 || words[0].startsWith("-") || List.of(words).contains("start");
        List<String> command = isNode ? JavaCommand.server(jvmOptions, words) : JavaCommand.tool(words);
        Path out = home.resolve("said" + outputs++);
        Process process = new ProcessBuilder(command).directory(home.toFile())
                .redirectErrorStream(true).redirectOutput(out.toFile()).start();
        started.add(HaltWatch.watch(process, out));
        try (var in = process.outputWriter()) {
            in.write(input);
        } catch (IOException e) {
            // It wanted to know nothing.
        }
        return new Running(process, out);
    }

    public Said run(String input, String... words) throws Exception {
        Running command = start(input, words);
        if (!command.process.waitFor(60, TimeUnit.SECONDS)) {
            throw new AssertionError(String.join(" ", words) + ": " + Files.readString(command.out));
        }
        return new Said(command.process.exitValue(), Files.readString(command.out));
    }

    /// @return what it said
    public String ok(String... words) throws Exception {
        Said said = run("", words);
        if (said.exit != 0) throw new AssertionError(String.join(" ", words) + ": " + said.text);
        return said.text;
    }

    @Override
    public void close() throws InterruptedException {
        for (Process each : started) each.destroyForcibly().waitFor();
    }
}
