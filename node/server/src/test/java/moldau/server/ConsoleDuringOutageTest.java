package moldau.server;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.broker.config.NodeSettings;
import moldau.broker.metadata.Format;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.state.cluster.Bootstrap;
import moldau.state.cluster.Features;
import moldau.wire.message.CreateTopicsRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A controller and two brokers. Broker 3 advertises a port that accepts connections and never responds, as a frozen
/// broker does, and then the controller stops.
@Tag("long")
@Timeout(180)
@Tag("services")
class ConsoleDuringOutageTest {
    @TempDir
    Path directory;

    private final List<Socket> held = new ArrayList<>();
    private int controllerPort;

    private static ServerSocket port() throws IOException {
        return new ServerSocket(0, 200, InetAddress.getLoopbackAddress());
    }

    /// The system gives a bound port to nobody else who wants a free one, yet lets a node listen there.
    private int freePort() throws IOException {
        var socket = new Socket();
        held.add(socket);
        socket.setReuseAddress(true);
        socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        return socket.getLocalPort();
    }

    @AfterEach
    void releasePorts() throws IOException {
        for (Socket each : held) each.close();
    }

    private NodeServer start(int id, Map<String, String> own) {
        var all = new HashMap<>(Map.of("node.id", "" + id, "process.roles", "broker", "moldau.http.listeners", "",
                "log.dirs", directory + "/" + id, "controller.listener.names", "CONTROLLER",
                "controller.quorum.voters", "1@127.0.0.1:" + controllerPort, "inter.broker.listener.name", "BROKERS",
                "listener.security.protocol.map", "CLIENTS:PLAINTEXT,BROKERS:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT",
                "listeners", "CLIENTS://127.0.0.1:0,BROKERS://127.0.0.1:0", "controlled.shutdown.enable", "false"));
        // If the brokers did not log in, the console would use their listener, and never meet the frozen port.
        all.putAll(Map.of("sasl.enabled.mechanisms", "PLAIN", "sasl.mechanism.inter.broker.protocol", "PLAIN",
                "listener.name.brokers.plain.sasl.jaas.config", "org.apache.kafka.common.security.plain."
                        + "PlainLoginModule required username=node password=tea user_node=tea;"));
        all.putAll(own);
        NodeSettings settings = ((NodeSettings.Read.Good) NodeSettings.read(all)).node();
        new NodeStorage(settings).format("bW9sZGF1LXRyaWFsLWlkMQ", Format.Quorum.None.FIXED,
                Bootstrap.atFormat(Features.METADATA_4_3_IV0), false);
        return NodeServer.start(settings);
    }

    @Test
    void everyPageRespondsAndNamesWhatIsMissing() throws Exception {
        controllerPort = freePort();
        int internal = freePort();
        NodeServer controller = start(1, Map.of("process.roles", "controller",
                "listeners", "CONTROLLER://127.0.0.1:" + controllerPort));
        try (controller; ServerSocket frozen = port();
                NodeServer broker = start(2, Map.of("moldau.http.listeners", "http://127.0.0.1:0"));
                NodeServer other = start(3, Map.of("listeners", "CLIENTS://127.0.0.1:0,BROKERS://127.0.0.1:" + internal,
                        "moldau.http.listeners", "http://127.0.0.1:0", "advertised.listeners",
                        "CLIENTS://127.0.0.1:" + frozen.getLocalPort() + ",BROKERS://127.0.0.1:" + internal))) {
            var console = new HttpProbe(broker);
            write(broker);
            new HttpProbe(other).await("/metrics", "kafka_server_fetcherlagmetrics_consumerlag{", "topic=\"orders\"",
                    "kafka_server_replicafetchermanager_maxlag{clientId=\"Replica\"} 0");

            console.await("/api/summary", "Broker 3 does not respond at 127.0.0.1:", "\"down\":[3]");
            console.await("/api/topics/orders", "\"leader\":2,\"start\":\"0\",\"end\":\"1\"", "\"bytes\":-1",
                    "\"leader\":3,\"start\":\"-1\",\"end\":\"-1\"");
            console.await("/api/topics/orders/records", "first order", "\"missing\":\"Partition 1 was not read");
            console.await("/api/topics/orders/export", "503 ", "Partition 1 was not read");
            // These come from a page that was opened before the outage.
            console.await("/api/topics/orders/records?next=0:1,1:1", "first order", "Partition 1 was not read");
            console.await("/api/topics/orders/export?next=0:1,1:1", "503 ", "Partition 1 was not read");
            console.await("/api/topics/orders/outcomes?of=0:0,1:0", "{\"outcomes\":{\"0:0\":\"committed\"}}");
            console.await("/api/topics", "\"name\":\"orders\"", "\"records\":-1");
            console.await("/api/topics/orders/records?partition=1", "503 ", "no leader that responds");
            console.await("/api/groups", "\"partial\":true");

            controller.close();
            console.await("/api/summary", "\"noController\":true", "A majority of the controllers 1 must");
            console.await("/api/cluster", "\"quorum\":{\"leader\":-1", "\"up\":false");
            console.await("/api/moves", "\"unavailable\":", "no active controller");
            for (String page : List.of("topics", "topics/orders", "groups", "transactions", "settings", "pulse")) {
                String said = console.get("/api/" + page);
                assertTrue(said.startsWith("200 "), page + ": " + said);
            }
            console.await("/api/groups/billing", "503 ", "coordinator");
        }
    }

    private static void write(NodeServer broker) {
        var connection = broker.clientSettings();
        try (ClusterAdmin admin = ClusterAdmin.open(connection); Producer producer = Producer.open(connection)) {
            admin.topics().create(CreateTopicsRequest.Topic.DEFAULT.withName("orders").withNumPartitions(-1)
                    .withReplicationFactor((short) -1).withAssignments(List.of(
                            new CreateTopicsRequest.Assignment(0, List.of(2, 3)),
                            new CreateTopicsRequest.Assignment(1, List.of(3, 2)))), false);
            producer.send(new Event("orders", 0, System.currentTimeMillis(), null, "first order".getBytes(), List.of()))
                    .join();
        }
    }
}
