import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// A node that `./moldau` starts as if its machine had the given memory and two cores for each event loop.
final class BenchNode implements AutoCloseable {
    private static final String CLUSTER_ID = "bWFjaGluZS1iZW5jaC1pZA";

    final Path home;
    final int port;
    private final List<String> settings = new ArrayList<>();
    private final String options;
    private Process process;

    /// Node 1 is also the controller.
    BenchNode(Path directory, int id, int controllerPort, int megabytes, int loops) throws IOException {
        home = Files.createDirectories(directory.resolve("node-" + id));
        port = freePort();
        options = "-XX:MaxRAM=%dm -XX:ActiveProcessorCount=%d -Xlog:gc:file=%s"
                .formatted(megabytes, 2 * loops, home.resolve("gc.log"));
        String ofController = id == 1 ? ",CONTROLLER://127.0.0.1:" + controllerPort : "";
        settings.addAll(List.of("node.id=" + id, "process.roles=broker" + (id == 1 ? ",controller" : ""),
                "listeners=PLAINTEXT://127.0.0.1:" + port + ofController,
                "listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT",
                "controller.listener.names=CONTROLLER", "controller.quorum.voters=1@127.0.0.1:" + controllerPort,
                "log.dirs=" + home.resolve("data"), "moldau.http.listeners=", "log.cleaner.backoff.ms=1000",
                "log.initial.task.delay.ms=1000", "log.retention.check.interval.ms=1000",
                "log.segment.delete.delay.ms=0", "remote.log.manager.task.interval.ms=500",
                "offsets.topic.replication.factor=1"));
    }

    static int freePort() throws IOException {
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    /// @param more settings for this start only
    void start(String... more) throws Exception {
        var lines = new ArrayList<>(settings);
        lines.addAll(List.of(more));
        String file = Files.write(home.resolve("server.properties"), lines).toString();
        if (!Files.exists(home.resolve("data"))) {
            launch("bin/kafka-storage.sh", "format", "-t", CLUSTER_ID, "-c", file).waitFor();
        }
        process = launch("bin/kafka-server-start.sh", file);
        await("the node to start", () -> Files.readString(home.resolve("log")).contains("Kafka Server started"));
    }

    private Process launch(String... command) throws IOException {
        var builder = new ProcessBuilder(command).redirectErrorStream(true)
                .redirectOutput(home.resolve("log").toFile());
        builder.environment().remove("KAFKA_HEAP_OPTS");
        builder.environment().put("KAFKA_OPTS", options);
        return builder.start();
    }

    interface Condition {
        boolean holds() throws Exception;
    }

    /// Fails after ten minutes, or as soon as the node has halted.
    void await(String what, Condition condition) throws Exception {
        for (long began = System.nanoTime(); !condition.holds(); Thread.sleep(250)) {
            if (!process.isAlive()) throw new IOException("the node halted: " + Files.readString(home.resolve("log")));
            if (System.nanoTime() - began > 600e9) throw new IOException("timed out waiting for " + what);
        }
    }

    String address() {
        return "127.0.0.1:" + port;
    }

    long peakMegabytes() throws IOException {
        return Files.readAllLines(Path.of("/proc/" + process.pid() + "/status")).stream()
                .filter(line -> line.startsWith("VmHWM:"))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) >> 10).sum();
    }

    /// The pauses of the garbage collector in milliseconds, the shortest first.
    double[] pauses() throws IOException {
        return Files.readAllLines(home.resolve("gc.log")).stream().filter(line -> line.matches(".* Pause .*ms"))
                .mapToDouble(line -> Double.parseDouble(line.replaceAll(".* |ms", "").replace(',', '.')))
                .sorted().toArray();
    }

    void stop() {
        process.destroy();
        process.onExit().join();
    }

    @Override
    public void close() {
        if (process != null) process.destroyForcibly().onExit().join();
    }
}
