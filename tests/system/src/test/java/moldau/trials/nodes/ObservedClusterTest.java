package moldau.trials.nodes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.ConfigOp;
import moldau.client.engine.admin.TopicSpec;
import moldau.trials.kit.FreePort;
import moldau.trials.kit.NodeProcess;
import moldau.trials.kit.NodeProcess.Make;
import moldau.trials.node.Browser;
import moldau.trials.nodes.StagedConsumers.Habit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// What three nodes say about their clients and their groups' lag: in commands, on pages and in metrics. The later
/// tests take rights and nodes away, so they run in order.
@Tag("long")
@Tag("slow")
@Tag("browser")
@Timeout(420)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ObservedClusterTest {
    private static final String ODD = "<img src=x onerror=alert(1)>";

    @TempDir
    static Path dir;

    private static final int[] PAGES = {FreePort.next(), FreePort.next(), FreePort.next()};
    private static ThreeVoters nodes;
    private static StagedConsumers consumers;
    private static ClusterAdmin admin;
    private static String brokers;

    @BeforeAll
    static void start() throws Exception {
        nodes = new ThreeVoters(dir, ThreeVoters.Voting.STATIC, Make.MOLDAU, Make.MOLDAU, Make.MOLDAU);
        for (int id = 1; id <= 3; id++) {
            nodes.node(id).with("moldau.http.listeners", pages(id)).with("offsets.topic.num.partitions", "1")
                    .with("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                    .with("allow.everyone.if.no.acl.found", "true").with("moldau.metrics.open", "true");
        }
        brokers = nodes.start().node(1).bootstrap();
        admin = ClusterAdmin.open(Map.of("bootstrap.servers", brokers));
        admin.topics().create(new TopicSpec("orders", 1, (short) 3, Map.of()), false);
        admin.topics().create(new TopicSpec("spread", 3, (short) 1, Map.of()), false);
        write("orders", 1, ODD, "1");
        write("orders", 1, "careful", "all");
        write("spread", 3, "careful", "all");
        write("spread", 3, "careless\u001b[2J", "0");
        consumers = new StagedConsumers(brokers);
        consumers.start("orders", Habit.REREADS, Map.of("group.id", "billing", "client.id", ODD), () -> true);
        try (var old = new Socket("127.0.0.1", Integer.parseInt(brokers.split(":")[1]))) {
            // This is the header of a Produce v2 from the client `old`.
            old.getOutputStream().write(HexFormat.of().parseHex("0000000d000000020000000100036f6c64"));
            assertEquals(-1, old.getInputStream().read());
        }
        await(() -> run("clients", "--topic", "orders"), " reads ");
    }

    @AfterAll
    static void stop() throws Exception {
        try (var _ = nodes; var _ = admin; var _ = consumers) {
            for (int id = 1; id <= 3; id++) assertEquals(List.of(), nodes.node(id).errors());
        }
    }

    private static void write(String topic, int partitions, String clientId, String acks) {
        try (Producer producer = Producer.open(Map.of("bootstrap.servers", brokers, "client.id", clientId, "acks", acks,
                "enable.idempotence", "" + acks.equals("all")))) {
            byte[] value = "poison".getBytes(StandardCharsets.UTF_8);
            for (int i = 0; i < 30; i++) {
                producer.send(new Event(topic, i % partitions, Event.NOW, null, value, List.of()));
            }
            producer.flush();
        }
    }

    private static String pages(int id) {
        return "http://127.0.0.1:" + PAGES[id - 1];
    }

    private static String get(int id, String path) throws IOException {
        try (var in = URI.create(pages(id) + path).toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /// A node knows of a new group only after its next look at the cluster.
    private static String getIfKnown(int id, String path) throws IOException {
        try {
            return get(id, path);
        } catch (FileNotFoundException _) {
            return "";
        }
    }

    private static String run(String... words) {
        CommandOutput said = CommandOutput.of(brokers, words);
        return said.out() + said.err();
    }

    private static String await(Callable<String> source, String regex) throws Exception {
        for (int tries = 0; ; tries++) {
            String text = source.call();
            if (Pattern.compile(regex).matcher(text).find()) return text;
            assertTrue(tries < 240, () -> regex + " is not in\n" + text);
            Thread.sleep(500);
        }
    }

    @Test
    @Order(1)
    void theCommandNamesWhoWritesWhoPinsAndWhoIsTooOld() throws Exception {
        String table = await(() -> run("clients"), "orders +writes +<img.* 30 +1 .*not idempotent; pins the topic");
        System.out.println(table);
        for (String each : List.of("orders +writes +careful +User:ANONYMOUS +127.0.0.1 +moldau.* 30 +all ",
                "spread +writes +careless\\\\u.* 30 +0 .*not idempotent\n", "refused +old .*Produce v2 is too old",
                "orders +reads +<img.*apache-kafka-java")) {
            assertTrue(Pattern.compile(each).matcher(table).find(), each + " is not in\n" + table);
        }
        await(() -> run("clients", "-o", "json", "--user", "ANONYMOUS", "--topic", "orders"),
                "\"clientId\":\"careful\".*\"records\":30,.*\"idempotent\":true,\"pinsTopic\":false");
        await(() -> run("clients", "--all"), "console \\(node\\)");
        assertFalse(run("clients").contains("console"));
        assertTrue(run("clients", "--user", "bob").startsWith("No client seen in the last "));
        assertNotEquals(0, CommandOutput.of(brokers, "clients", "--topic", "ordres").exit());
        assertNotEquals(0, CommandOutput.of(brokers, "clients", "orders").exit());
        assertNotEquals(0, CommandOutput.of(brokers, "group", "explain", "nobody").exit());
        await(() -> get(1, "/metrics"), "moldau_warning\\{rule=\"client-too-old\"");
    }

    @Test
    @Order(2)
    void thePagesShowTheSameAndKeepNamesAsText() throws Exception {
        Browser.walk(dir, "explain.mjs", pages(1), "billing", "orders", ODD);
    }

    @Test
    @Order(3)
    void aPausedBrokerHidesOnlyItsOwnPartitionAndOnlyWhileItIsPaused() throws Exception {
        admin.groupOffsets().commit("idle",
                admin.topics().partitions("spread").stream().collect(Collectors.toMap(at -> at, _ -> 5L)));
        int coordinator = admin.groups().coordinator("idle").id();
        NodeProcess other = nodes.node(coordinator == 3 ? 2 : 3);
        String sum = "kafka_consumergroup_lag_sum\\{consumergroup=\"idle\",topic=\"spread\"} ";
        await(() -> get(coordinator, "/metrics"), sum + "45\n");
        await(() -> getIfKnown(other.id(), "/api/history?group=idle"), "\"lag\":\\[[^]]*45");
        other.freeze();
        try {
            // The page has two of the three partitions, their sum, and the doubt.
            String partition = "kafka_consumergroup_lag\\{consumergroup=\"idle\".* 15\n";
            await(() -> get(coordinator, "/metrics"),
                    "lag_unknown_partitions [1-9](?s:.*)" + sum + "30\n(?s:.*)"
                            + "lag_incomplete\\{consumergroup=\"idle\",unit=\"records\"} 1(?s:.*)"
                            + partition + partition);
            await(() -> run("clients"), "Broker " + other.id() + " does not respond");
        } finally {
            other.thaw();
        }
        await(() -> get(coordinator, "/metrics"), sum + "45\n");
    }

    @Test
    @Order(4)
    void oneSettingTurnsTheObserverOff() throws Exception {
        String key = "moldau.observer.enable";
        admin.configs().alter(AdminConfigs.BROKER, "", List.of(new ConfigOp(key, ConfigOp.SET, "false")));
        await(() -> run("clients"), "M-2245");
        admin.configs().alter(AdminConfigs.BROKER, "", List.of(new ConfigOp(key, ConfigOp.SET, "true")));
        await(() -> run("clients"), "orders +reads");
    }

    /// Once a resource has an ACL, it allows only what that says.
    @Test
    @Order(5)
    void aCallerSeesOnlyWhatItMayDescribe() throws Exception {
        CommandOutput.of(brokers, "acl", "grant", "bob", "read", "topic", "spread").succeeded();
        CommandOutput.of(brokers, "acl", "grant", "bob", "read", "group", "idle").succeeded();
        await(() -> run("clients"), "(?s)\\A(?!.*(spread|careless)).*orders");
        assertNotEquals(0, CommandOutput.of(brokers, "group", "explain", "idle").exit());

        run("acl", "grant", "ANONYMOUS", "cluster-action", "cluster");
        await(() -> run("clients"), "CLUSTER_AUTHORIZATION_FAILED");
        System.out.println(await(() -> run("group", "explain", "billing"), "reads the same offset again and again"));
    }
}
