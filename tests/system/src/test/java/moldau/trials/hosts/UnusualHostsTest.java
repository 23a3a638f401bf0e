package moldau.trials.hosts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import moldau.trials.kit.NodeProcess.Make;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Nodes on machines whose names or advertised addresses do not work for everybody.
@Tag("long")
@Tag("slow")
@Tag("services")
class UnusualHostsTest {
    private static final String STARTED = "Kafka Server started";

    private Lan lan;

    @BeforeEach
    void open(@TempDir Path dir) {
        lan = new Lan(dir);
    }

    @AfterEach
    void close() {
        if (lan != null) lan.close();
    }

    @Test
    void aSingleNodeServesEverybodyAlthoughItsNameDoesNotResolve() {
        Host laptop = lan.addUnnamed("laptop");
        Host client = lan.add("client");

        new HostNode(laptop, Make.MOLDAU, "lone", """
                process.roles=broker,controller
                node.id=1
                listeners=PLAINTEXT://:9092,CONTROLLER://:9093
                controller.listener.names=CONTROLLER
                controller.quorum.bootstrap.servers=localhost:9093
                moldau.rest.listeners=http://0.0.0.0:8082
                """, "--standalone").launch().await("The REST proxy is at").await(STARTED);

        client.run("echo 1 | kcat -b 10.0.0.1 -P -t orders");
        post(client, "http://10.0.0.1:8082/topics/orders", "");
        assertEquals("1\n{\"id\":2}\n", laptop.run("kcat -b localhost -C -t orders -e -q"));
    }

    /// The listener for users has other ports inside and outside, and a certificate only for the public name.
    @Test
    void callersOfTheRestProxyReachAllBrokersWithoutARouteToThePublicAddress() {
        List<Host> hosts = List.of(lan.add("kafka1"), lan.add("kafka2"));
        lan.names().set("public", "203.0.113.1");
        String pem = hosts.getFirst().run("openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=public -keyout -"
                + " -addext subjectAltName=DNS:public 2> /dev/null");
        var nodes = new ArrayList<HostNode>();
        for (int id = 1; id <= 2; id++) {
            hosts.get(id - 1).write("node.pem", pem);
            nodes.add(new HostNode(hosts.get(id - 1), Make.MOLDAU, "shop", """
                    process.roles=broker,controller
                    node.id=%1$d
                    listeners=USERS://:910%1$d,INSIDE://:9092,CONTROLLER://:9093
                    advertised.listeners=USERS://public:3000%1$d,INSIDE://kafka%1$d:9092
                    listener.security.protocol.map=USERS:SASL_SSL,INSIDE:PLAINTEXT,CONTROLLER:PLAINTEXT
                    inter.broker.listener.name=INSIDE
                    controller.listener.names=CONTROLLER
                    controller.quorum.voters=1@kafka1:9093,2@kafka2:9093
                    ssl.keystore.type=PEM
                    ssl.keystore.location=node.pem
                    sasl.enabled.mechanisms=PLAIN
                    listener.name.users.plain.sasl.jaas.config=\
                    org.apache.kafka.common.security.plain.PlainLoginModule required user_ann="tea";
                    moldau.rest.listeners=https://0.0.0.0:8082
                    """.formatted(id)).launch());
        }
        nodes.forEach(each -> each.await("The REST proxy is at").await(STARTED));
        Host first = hosts.getFirst();
        moldau(first, "kafka-topics", "--bootstrap-server", "kafka1:9092", "--create", "--topic", "orders",
                "--replica-assignment", "2");

        post(first, "https://localhost:8082/topics/orders", "--insecure --user ann:tea");

        assertTrue(first.run("kcat -b kafka1 -C -t orders -e -q").startsWith("{\"id\":2}\n"));
    }

    /// The voters are formatted with their addresses. Each machine has a name that only it knows.
    @Test
    void aQuorumKeepsItsAddressesAndTheDoctorNamesABrokerThatOthersCannotReach() {
        var nodes = new ArrayList<HostNode>();
        for (int id = 1; id <= 2; id++) {
            nodes.add(new HostNode(lan.addUnnamed("private" + id).asDebian(), Make.MOLDAU, "shop", """
                    process.roles=broker,controller
                    node.id=%1$d
                    listeners=CLIENTS://:9092,INSIDE://:9091,CONTROLLER://:9093
                    advertised.listeners=CLIENTS://10.0.0.%1$d:9092,INSIDE://%2$s:9091
                    listener.security.protocol.map=CLIENTS:PLAINTEXT,INSIDE:PLAINTEXT,CONTROLLER:PLAINTEXT
                    inter.broker.listener.name=INSIDE
                    controller.listener.names=CONTROLLER
                    controller.quorum.bootstrap.servers=10.0.0.1:9093,10.0.0.2:9093
                    """.formatted(id, id == 1 ? "10.0.0.1" : "localhost"), "--initial-controllers",
                    "1@10.0.0.1:9093:disk1AAAAAAAAAAAAAAAAA,2@10.0.0.2:9093:disk2AAAAAAAAAAAAAAAAA").launch());
        }
        Host client = lan.add("client");
        nodes.forEach(each -> each.await(STARTED));
        Lan.await(() -> "a warning in " + nodes.stream().map(HostNode::log).toList(),
                () -> nodes.stream().anyMatch(each -> each.log().contains("The quorum keeps its address 10.0.0.")));

        String quorum = moldau(client, "kafka-metadata-quorum", "--bootstrap-server", "10.0.0.1:9092", "describe",
                "--status");
        String doctor = moldau(client, "doctor", "-b", "10.0.0.1:9092", "--timeout", "30");

        assertTrue(quorum.contains("://10.0.0.1:9093") && quorum.contains("://10.0.0.2:9093"), quorum);
        assertTrue(doctor.contains("reach broker 2 at INSIDE://localhost:9091. That works only on its own machine."
                + "\n         fix: On broker 2, give INSIDE an address in advertised.listeners"), doctor);
        assertFalse(doctor.contains("address of broker 1") || doctor.contains("address of controller"), doctor);
    }

    /// Repeats the request until it succeeds, because a node looks for its brokers' inside addresses in the background.
    private static void post(Host from, String url, String options) {
        String request = "curl --silent --show-error --max-time 30 --write-out ' status %{http_code}' " + options
                + " --header 'Content-Type: application/json' --data '{\"id\":2}' " + url + " || true";
        Lan.await(() -> "another answer than " + from.run(request), () -> from.run(request).endsWith("status 200"));
    }

    private static String moldau(Host host, String... words) {
        host.start(words[0] + ".log", HostNode.moldau(words)).onExit().join();
        return host.read(words[0] + ".log");
    }
}
