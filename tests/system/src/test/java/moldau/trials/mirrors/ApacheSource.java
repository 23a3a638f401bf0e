package moldau.trials.mirrors;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import moldau.trials.nodes.FreePort;
import moldau.trials.nodes.JavaCommand;

/// Two brokers of Apache Kafka, of which the first is also the controller. `-Dmirror.kafka=DIR` runs the release whose
/// jars are in that directory.
final class ApacheSource implements AutoCloseable {
    private final List<Process> processes = new ArrayList<>();
    private final int[] ports = {FreePort.next(), FreePort.next(), FreePort.next()};

    ApacheSource(Path home) throws IOException, InterruptedException {
        Files.createDirectories(home);
        for (int id = 1; id <= 2; id++) {
            Path file = Files.writeString(home.resolve(id + ".properties"), settings(home, id));
            Path log = home.resolve(id + ".log");
            assertEquals(0, java(log, "kafka.tools.StorageTool", "format", "-t", "bWlycm9yLXNvdXJjZS1pZA", "-c",
                    file.toString()).waitFor(), log::toString);
            java(log, "kafka.Kafka", file.toString());
        }
    }

    private String settings(Path home, int id) {
        return """
                node.id=%d
                process.roles=%s
                listeners=PLAINTEXT://127.0.0.1:%s
                controller.quorum.voters=1@127.0.0.1:%d
                controller.listener.names=CONTROLLER
                listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT
                log.dirs=%s
                default.replication.factor=2
                offsets.topic.num.partitions=2
                offsets.topic.replication.factor=2
                transaction.state.log.num.partitions=1
                transaction.state.log.replication.factor=2
                group.initial.rebalance.delay.ms=0
                log.cleaner.backoff.ms=200
                log.cleaner.dedupe.buffer.size=4000000
                broker.session.timeout.ms=60000
                """.formatted(id, id == 1 ? "broker,controller" : "broker",
                ports[id] + (id == 1 ? ",CONTROLLER://127.0.0.1:" + ports[0] : ""), ports[0], home.resolve("d" + id));
    }

    private Process java(Path log, String... words) throws IOException {
        String jars = System.getProperty("mirror.kafka");
        var command = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java", "-Xmx400m",
                "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "--enable-native-access=ALL-UNNAMED", "-cp",
                jars == null ? JavaCommand.classPath() : jars + File.separator + '*'));
        command.addAll(List.of(words));
        processes.add(new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start());
        return processes.getLast();
    }

    String address() {
        return "127.0.0.1:" + ports[1];
    }

    @Override
    public void close() {
        processes.forEach(each -> each.destroyForcibly().onExit().join());
    }
}
