package moldau.trials.trips;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.broker.config.NodeSettings;
import moldau.client.net.Wait;
import moldau.server.NodeServer;
import moldau.trials.kit.FreePort;
import moldau.wire.Uuid;

/// Brokers in this process, of which the first is the controller. Clients reach them directly, or through a relay.
final class RelayedCluster implements AutoCloseable {
    private static final String HOST = "127.0.0.1:";
    /// Many brokers share a small heap, and a busy machine must not make one of them fail over.
    private static final String SETTINGS = """
            controller.listener.names=CONTROLLER
            inter.broker.listener.name=NEAR
            default.replication.factor=1
            listener.security.protocol.map=NEAR:PLAINTEXT,FAR:PLAINTEXT,CONTROLLER:PLAINTEXT
            authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
            super.users=User:ANONYMOUS
            moldau.loops=1
            moldau.topic.undelete.hours=1
            moldau.topic.undelete.min.free.percent=0
            moldau.durability=replicated
            moldau.fast.failover=false
            broker.session.timeout.ms=120000
            log.cleaner.dedupe.buffer.size=2097152
            group.initial.rebalance.delay.ms=0
            offsets.topic.replication.factor=1
            transaction.state.log.replication.factor=1
            transaction.state.log.min.isr=1
            share.coordinator.state.topic.replication.factor=1
            share.coordinator.state.topic.min.isr=1
            share.coordinator.state.topic.num.partitions=1
            """;

    private final List<NodeServer> nodes = new ArrayList<>();
    private final String clusterId = Uuid.random(1, FreePort.next()).toString();
    private final String controller = HOST + FreePort.next();
    private final Path home;
    private final LockstepRelay relay;
    String near;
    String far;
    String farRegistry;

    RelayedCluster(Path home, LockstepRelay relay) throws IOException {
        this.home = Files.createDirectories(home);
        this.relay = relay;
    }

    void start(int brokers) throws IOException {
        for (int id = 1; id <= brokers; id++) {
            var settings = new HashMap<String, String>();
            SETTINGS.lines().map(each -> each.split("=")).forEach(each -> settings.put(each[0], each[1]));
            settings.putAll(Map.of("node.id", "" + id, "log.dirs", home.resolve("node-" + id).toString(),
                    "process.roles", id == 1 ? "broker,controller" : "broker",
                    "controller.quorum.voters", "1@" + controller, "offsets.topic.num.partitions", "" + brokers,
                    "transaction.state.log.num.partitions", "" + brokers));
            settings.putAll(listeners(id == 1));
            Path file = Files.write(home.resolve(id + ".properties"),
                    settings.entrySet().stream().map(Object::toString).toList());
            CommandRun.succeeded(home, "kafka-storage", "format", "-t", clusterId, "-c", file.toString());
            nodes.add(NodeServer.launch(((NodeSettings.Read.Good) NodeSettings.read(settings)).node(), ""));
        }
        nodes.forEach(NodeServer::awaitReady);
        awaitMetadata();
    }

    private Map<String, String> listeners(boolean isFirst) throws IOException {
        String direct = HOST + FreePort.next();
        int port = FreePort.next();
        int httpPort = FreePort.next();
        String relayed = HOST + relay.open(port, false);
        if (isFirst) {
            near = direct;
            far = relayed;
            farRegistry = "http://" + HOST + relay.open(httpPort, true);
        }
        return Map.of("advertised.listeners", "NEAR://" + direct + ",FAR://" + relayed,
                "listeners", "NEAR://" + direct + ",FAR://" + HOST + port
                        + (isFirst ? ",CONTROLLER://" + controller : ""),
                "moldau.http.listeners", isFirst ? "http://" + HOST + httpPort : "");
    }

    /// Waits until all brokers know what any of them knows now.
    void awaitMetadata() {
        long newest = nodes.stream().mapToLong(each -> each.node().imageEnd()).max().orElseThrow();
        assertTrue(Wait.inRealTime().upTo(60_000).every(5)
                .until(() -> nodes.stream().allMatch(each -> each.node().imageEnd() >= newest)));
    }

    @Override
    public void close() {
        nodes.reversed().forEach(NodeServer::kill);
    }
}
