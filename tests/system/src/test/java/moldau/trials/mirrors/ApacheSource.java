package moldau.trials.mirrors;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import moldau.trials.kit.ApacheCommand;
import moldau.trials.kit.FreePort;
import moldau.trials.kit.JavaCommand;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;

/// Brokers of Apache Kafka, of which the first are also the controllers. Every topic has a replica on each.
/// `-Dmirror.kafka=DIR` runs the release whose jars are in that directory.
final class ApacheSource implements AutoCloseable {
    private final Path home;
    private final int brokers;
    private final int controllers;
    private final Map<Integer, Process> processes = new TreeMap<>();
    private final Map<Integer, Ports> ports = new TreeMap<>();
    private int starts;

    /// What runs on the configuration and the data of a node.
    enum Program { APACHE_KAFKA, MOLDAU }

    /// @param http for the time in which the node runs Moldau
    private record Ports(int broker, int controller, int http) {}

    ApacheSource(Path home, int brokers, int controllers) throws IOException, InterruptedException {
        this.home = Files.createDirectories(home);
        this.brokers = brokers;
        this.controllers = controllers;
        for (int id = 1; id <= brokers; id++) {
            ports.put(id, new Ports(FreePort.next(), FreePort.next(), FreePort.next()));
        }
        for (int id : ports.keySet()) {
            Files.writeString(file(id), settings(id));
            Path log = start(id, java("kafka.tools.StorageTool", "format", "-t", "bWlycm9yLXNvdXJjZS1pZA", "-c",
                    file(id).toString()));
            assertEquals(0, processes.get(id).waitFor(), log::toString);
            start(id, java("kafka.Kafka", file(id).toString()));
        }
    }

    private Path file(int id) {
        return home.resolve(id + ".properties");
    }

    private String settings(int id) {
        String voters = IntStream.rangeClosed(1, controllers)
                .mapToObj(each -> each + "@127.0.0.1:" + ports.get(each).controller).collect(Collectors.joining(","));
        Ports own = ports.get(id);
        return """
                node.id=%d
                process.roles=%s
                listeners=PLAINTEXT://127.0.0.1:%s
                controller.quorum.voters=%s
                controller.listener.names=CONTROLLER
                listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT
                log.dirs=%s
                default.replication.factor=%6$d
                offsets.topic.num.partitions=2
                offsets.topic.replication.factor=%6$d
                transaction.state.log.num.partitions=1
                transaction.state.log.replication.factor=%6$d
                group.initial.rebalance.delay.ms=0
                log.cleaner.backoff.ms=200
                log.cleaner.dedupe.buffer.size=4000000
                broker.session.timeout.ms=60000
                controller.quorum.fetch.timeout.ms=10000
                moldau.http.listeners=http://127.0.0.1:%7$d
                """.formatted(id, id <= controllers ? "broker,controller" : "broker",
                own.broker + (id <= controllers ? ",CONTROLLER://127.0.0.1:" + own.controller : ""), voters,
                home.resolve("d" + id), brokers, own.http);
    }

    private static List<String> java(String... words) {
        String jars = System.getProperty("mirror.kafka");
        if (jars == null) return ApacheCommand.of(words);
        var command = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java", "-Xmx400m",
                "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "--enable-native-access=ALL-UNNAMED", "-cp",
                jars + File.separator + '*'));
        command.addAll(List.of(words));
        return command;
    }

    /// @return the file with its output
    private Path start(int id, List<String> command) throws IOException {
        Path log = home.resolve(id + "-" + ++starts + ".log");
        processes.put(id, new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start());
        return log;
    }

    /// Stops a node in good order, starts a program in its place, and waits until the cluster is healthy again.
    void restart(int id, Program program) throws Exception {
        processes.get(id).destroy();
        MirrorSide.await(() -> "node " + id + " to stop", () -> !processes.get(id).isAlive());
        start(id, program == Program.APACHE_KAFKA ? java("kafka.Kafka", file(id).toString())
                : JavaCommand.server(List.of(), "server", "start", "-c", file(id).toString()));
        awaitHealth(id);
    }

    /// Waits until all brokers are registered, and all replicas are in sync.
    void awaitHealth() throws Exception {
        awaitHealth(1);
    }

    /// @param first the node that is asked first, and must therefore run
    private void awaitHealth(int first) throws Exception {
        try (Admin admin = new MirrorSide("127.0.0.1:" + ports.get(first).broker).admin()) {
            MirrorSide.await(() -> "a healthy cluster in " + home, () -> isHealthy(admin));
        }
    }

    private boolean isHealthy(Admin admin) throws InterruptedException {
        try {
            var topics = admin.listTopics(new ListTopicsOptions().listInternal(true)).names().get();
            return admin.describeCluster().nodes().get().size() == brokers
                    && admin.describeTopics(topics).allTopicNames().get().values().stream()
                            .flatMap(each -> each.partitions().stream())
                            .allMatch(each -> each.isr().size() == each.replicas().size());
        } catch (ExecutionException notYet) {
            return false;
        }
    }

    String address() {
        return "127.0.0.1:" + ports.get(1).broker;
    }

    /// Returns the schema registry of the first node, while that runs Moldau.
    String registry() {
        return "http://127.0.0.1:" + ports.get(1).http;
    }

    @Override
    public void close() {
        processes.values().forEach(each -> each.destroyForcibly().onExit().join());
    }
}
