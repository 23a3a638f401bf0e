package moldau.trials.node;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import moldau.trials.nodes.FreePort;
import moldau.trials.nodes.HaltWatch;
import moldau.trials.nodes.JavaCommand;

/// Our node in a process of its own: on free ports, on a directory that outlives it.
public final class NodeProcess implements AutoCloseable {
    private static final long START_SECONDS_MAX = 60;
    private static final String PAGES = "moldau.http.listeners=";

    private final Path home;
    private final int port;
    private final int controllerPort;
    private final List<String> options = new ArrayList<>();
    /// What stands before its command.
    private final List<String> wrapper = new ArrayList<>();
    private Process process;
    private int starts;

    private NodeProcess(Path home, int port, int controllerPort) {
        this.home = home;
        this.port = port;
        this.controllerPort = controllerPort;
    }

    /// @param home a directory for its data, settings and log lines
    public static NodeProcess in(Path home) {
        return new NodeProcess(home, FreePort.next(), FreePort.next());
    }

    /// Options of its virtual machine, such as `-Dname=value`.
    public NodeProcess with(String... options) {
        this.options.addAll(List.of(options));
        return this;
    }

    /// Its process may have no more files open than this.
    public NodeProcess withOpenFiles(int limit) {
        wrapper.addAll(List.of("bash", "-c", "ulimit -n " + limit + " && exec \"$@\"", "node"));
        return this;
    }

    /// It is started by this command, which takes the node's own as its last words and becomes it.
    NodeProcess within(List<String> command) {
        wrapper.addAll(command);
        return this;
    }

    /// Starts and waits until it says that it has, and for its pages, which come a moment later.
    ///
    /// @param more lines of server.properties
    public NodeProcess start(String... more) {
        starts++;
        try {
            Path properties = properties(more);
            var command = new ArrayList<>(wrapper);
            command.addAll(JavaCommand.server(options, "server", "start", "-c", properties.toString()));
            process = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(log().toFile())
                    .start();
            HaltWatch.watch(process, log());
            awaitLine("Kafka Server started");
            for (String each : more) if (each.startsWith(PAGES)) awaitPages(URI.create(each.substring(PAGES.length())));
            return this;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// As Apache Kafka would read it too.
    Path properties(String... more) throws IOException {
        Path file = home.resolve("server.properties");
        var lines = new ArrayList<String>(List.of(
                "process.roles=broker,controller",
                "node.id=1",
                "listeners=PLAINTEXT://127.0.0.1:" + port + ",CONTROLLER://127.0.0.1:" + controllerPort,
                "controller.listener.names=CONTROLLER",
                "controller.quorum.bootstrap.servers=127.0.0.1:" + controllerPort,
                "listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT",
                "log.dirs=" + data(),
                "offsets.topic.num.partitions=3",
                "offsets.topic.replication.factor=1",
                "transaction.state.log.replication.factor=1",
                "transaction.state.log.min.isr=1",
                "share.coordinator.state.topic.replication.factor=1",
                "share.coordinator.state.topic.min.isr=1",
                // Records of tests are decades old: retention is not to take them while a slow machine is at work.
                "log.initial.task.delay.ms=3600000",
                "group.initial.rebalance.delay.ms=0"));
        lines.addAll(List.of(more));
        Files.write(file, lines);
        return file;
    }

    public static String classPath() {
        return JavaCommand.classPath();
    }

    Path data() {
        return home.resolve("data");
    }

    /// Log lines of the present life.
    Path log() {
        return home.resolve("node-" + starts + ".log");
    }

    public String bootstrap() {
        return "127.0.0.1:" + port;
    }

    public int port() {
        return port;
    }

    public int controllerPort() {
        return controllerPort;
    }

    public long pid() {
        return process.pid();
    }

    Process process() {
        return process;
    }

    /// Waits until the present life has said this.
    public void awaitLine(String line) throws IOException {
        awaitLine(0, line);
    }

    /// As above, but ignores so many characters at the start of its [#text].
    public void awaitLine(int from, String line) throws IOException {
        await("say: " + line, () -> text().indexOf(line, from) >= 0);
    }

    private void awaitPages(URI at) throws IOException {
        await("listen at " + at, () -> {
            try (var socket = new Socket(at.getHost(), at.getPort())) {
                return socket.isConnected();
            } catch (ConnectException notYet) {
                return false;
            }
        });
    }

    private interface Sign {
        boolean isThere() throws IOException;
    }

    private void await(String what, Sign sign) throws IOException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(START_SECONDS_MAX);
        while (!sign.isThere()) {
            if (!process.isAlive() || System.nanoTime() > deadline) {
                throw new AssertionError("the node did not " + what + "\n" + text());
            }
            pause();
        }
    }

    /// Waiting for another process is polling its signs; nothing here depends on how long it takes.
    static void pause() {
        try {
            TimeUnit.MILLISECONDS.sleep(20);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /// Asks it to end in good order and waits.
    void stop() {
        end(process::destroy);
    }

    /// Ends it at once, as `kill -9` does.
    public void kill() {
        end(process::destroyForcibly);
    }

    private void end(Runnable how) {
        how.run();
        try {
            if (!process.waitFor(60, TimeUnit.SECONDS)) throw new AssertionError("the node does not end");
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /// Lines of the present life that tell of a bug.
    public List<String> errors() {
        try (var lines = Files.lines(log())) {
            return lines.filter(line -> line.contains("] ERROR ")).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// All that the present life has said.
    public String text() throws IOException {
        return Files.readString(log());
    }

    @Override
    public void close() {
        if (process != null && process.isAlive()) kill();
    }
}
