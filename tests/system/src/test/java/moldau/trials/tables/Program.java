package moldau.trials.tables;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import moldau.trials.kit.Await;

/// A process whose output is kept in files.
final class Program implements AutoCloseable {
    private final Path out;
    private final Path err;
    private final Process process;

    Program(Path home, List<String> command) {
        try {
            out = Files.createTempFile(Files.createDirectories(home), "out", ".txt");
            err = Files.createTempFile(home, "err", ".txt");
            var builder = new ProcessBuilder(command).directory(home.toFile()).redirectOutput(out.toFile())
                    .redirectError(err.toFile());
            builder.environment().keySet().removeIf(name -> name.matches("(?i)AWS_.*|.*_proxy"));
            builder.environment().put("AWS_EC2_METADATA_DISABLED", "true");
            process = builder.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    String out() {
        return read(out);
    }

    String err() {
        return read(err);
    }

    private static String read(Path file) {
        try {
            return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    int exit() {
        Await.until(() -> "the end of " + this, () -> !process.isAlive());
        return process.exitValue();
    }

    /// As [#exit], for work of any length. It is taken to hang only if it prints nothing more.
    int exitAfterProgress() {
        while (process.isAlive()) {
            long size = out.toFile().length();
            Await.until(() -> "progress of " + this, () -> !process.isAlive() || out.toFile().length() > size);
        }
        return process.exitValue();
    }

    Program endsWith(int exit) {
        assertEquals(exit, exit(), this::toString);
        return this;
    }

    /// Waits until it has printed this text on either stream.
    Program prints(String text) {
        Await.until(() -> "'" + text + "' in " + this, () -> !process.isAlive() || toString().contains(text));
        assertTrue(toString().contains(text), () -> "'" + text + "' is not in " + this);
        return this;
    }

    boolean isAlive() {
        return process.isAlive();
    }

    void assertRunning() {
        assertTrue(process.isAlive(), this::toString);
    }

    void signal(String name) {
        assertRunning();
        new Program(out.getParent(), List.of("kill", "-" + name, "" + process.pid())).endsWith(0);
    }

    /// As `kill -9`, for the processes that it has started.
    void killChildren() {
        List<ProcessHandle> children = process.descendants().toList();
        children.forEach(ProcessHandle::destroyForcibly);
        children.forEach(each -> each.onExit().join());
    }

    /// As `kill -9`.
    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }

    @Override
    public String toString() {
        return "the process that has " + (process.isAlive() ? "" : "ended with " + process.exitValue() + " and ")
                + "printed:\n" + out() + err();
    }
}
