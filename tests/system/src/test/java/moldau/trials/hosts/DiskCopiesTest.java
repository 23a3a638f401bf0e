package moldau.trials.hosts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import moldau.trials.kit.NodeProcess.Make;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Nodes that start from snapshots of other nodes' disks, by mistake and as `docs/operate/snapshots.md` says.
@Tag("long")
@Tag("services")
@Timeout(900)
class DiskCopiesTest {
    private static final String STARTED = "Kafka Server started";
    private static final String REFUSED = "M-2039 ORIGINAL_RUNNING";
    private static final String NEW_ID = "4L6g3nShT-eMCtK--X86sw";
    /// Takes the id, and the first part of the controllers' names.
    private static final String OF_THREE = """
            process.roles=broker,controller
            node.id=%1$d
            listeners=PLAINTEXT://:9092,CONTROLLER://:9093
            controller.listener.names=CONTROLLER
            controller.quorum.bootstrap.servers=%2$s1.example.test:9093,%2$s2.example.test:9093,%2$s3.example.test:9093
            num.partitions=3
            default.replication.factor=3
            min.insync.replicas=2
            """;
    /// Takes the id, the role, the listener and the controller's host.
    private static final String OF_ONE_ROLE = """
            node.id=%d
            process.roles=%s
            listeners=%s
            controller.listener.names=CONTROLLER
            controller.quorum.voters=1@%s:9093
            num.partitions=3
            """;
    /// Takes the id, and the hosts of both voters.
    private static final String SECURE = """
            process.roles=controller
            node.id=%d
            listeners=CONTROLLER://:9093
            controller.listener.names=CONTROLLER
            controller.quorum.voters=1@%s:9093,2@%s:9093
            listener.security.protocol.map=CONTROLLER:SASL_SSL
            ssl.keystore.type=PEM
            ssl.keystore.location=node.pem
            ssl.truststore.type=PEM
            ssl.truststore.location=node.pem
            sasl.enabled.mechanisms=PLAIN
            sasl.mechanism.controller.protocol=PLAIN
            listener.name.controller.plain.sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule \
            required username="node" password="tea" user_node="tea";
            """;

    private Lan lan;
    private Host client;

    @BeforeEach
    void open(@TempDir Path dir) {
        lan = new Lan(dir);
        client = lan.add("client");
    }

    @AfterEach
    void close() {
        if (lan != null) lan.close();
    }

    @Test
    @Tag("slow")
    void copiesRunOnlyAsASeparateClusterAndTheOriginalKeepsEveryRecord() throws IOException {
        List<HostNode> originals = threeNodes();
        write("kafka1", 0, 100);
        Process writer = client.start("writer.log",
                HostNode.java(SteadyWriter.class.getName(), "kafka1:9092,kafka2:9092,kafka3:9092", "steady"));
        awaitInSync("kafka1", "steady", 3);
        // On a busy machine, a restart can take longer than a copy waits by default.
        List<HostNode> copies = IntStream.rangeClosed(1, 3).mapToObj(id -> originals.get(id - 1).copyTo(
                lan.add("copy" + id), OF_THREE.formatted(id, "copy") + "broker.session.timeout.ms=90000\n")).toList();
        write("kafka1", 100, 150);

        // The first original is restarting while its copy starts.
        originals.getFirst().kill();
        copies.forEach(HostNode::launch);
        copies.getFirst().await("in case its data is a copy");
        originals.getFirst().launch();
        copies.forEach(each -> assertRefused(each, "the original is running"));

        for (HostNode each : copies) {
            each.host().run("sed -i /session/d server.properties");
            assertContains(restore(each, 0, "--new-cluster-id", NEW_ID), "can be started");
        }
        copies.forEach(HostNode::launch);
        awaitInSync("copy1", "orders", 3);
        write("copy1", 1000, 1010);
        Lan.await(() -> "other voters than " + quorum("copy1"), () -> !quorum("copy1").contains("://kafka"));
        assertContains(restore(copies.getFirst(), 0, "--new-cluster-id", NEW_ID), "nothing to do");

        assertEquals(Stream.concat(numbers(0, 100).stream(), numbers(1000, 1010).stream()).toList(),
                read("copy2", "orders"));
        assertEquals(numbers(0, 150), read("kafka2", "orders"));
        assertFalse(quorum("kafka1").contains("copy"), () -> quorum("kafka1"));
        writer.getOutputStream().close();
        Lan.await(() -> "the end of the writer: " + client.read("writer.log"), () -> !writer.isAlive());
        Matcher outcome = Pattern.compile("written (\\d+) failed 0").matcher(client.read("writer.log"));
        assertTrue(outcome.find(), () -> client.read("writer.log"));
        assertEquals(numbers(0, Integer.parseInt(outcome.group(1))), read("kafka1", "steady"));
    }

    /// As on Debian, where a machine's own name means 127.0.1.1. Only the other nodes can tell a clone of its original.
    @Test
    @Tag("slow")
    void clonesToWhichTheOriginalsNameMeansThemselvesAreRefusedWhicheverNodeLeads() {
        // A busy machine must not take the leader away, because a clone is then like any node of a cold start.
        List<HostNode> originals = threeNodes("controller.quorum.fetch.timeout.ms=15000\n");
        List<HostNode> clones = IntStream.rangeClosed(1, 3).mapToObj(id -> {
            Host clone = lan.addUnnamed("clone" + id);
            clone.pin("127.0.1.1 kafka" + id + ".example.test");
            return originals.get(id - 1).copyTo(clone, OF_THREE.formatted(id, "kafka") + """
                    advertised.listeners=PLAINTEXT://kafka%1$d.example.test:9092,\
                    CONTROLLER://kafka%1$d.example.test:9093
                    controller.quorum.request.timeout.ms=15000
                    """.formatted(id));
        }).toList();
        write("kafka1", 0, 100);
        awaitInSync("kafka1", "orders", 3);
        String leader = leader("kafka1");

        clones.forEach(HostNode::launch);

        for (int id = 1; id <= 3; id++) {
            assertRefused(clones.get(id - 1), leader.startsWith(id + " ")
                    ? "the other controllers keep fetching from it" : "keeps fetching from the active controller");
        }
        assertEquals(leader, leader("kafka1"));
    }

    /// The voters remember their leader across a restart, and need its vote to elect another. It gets in when they have
    /// given it up, because until then it cannot be told from a copy.
    @Test
    @Tag("slow")
    void theFormerLeaderIsNoCopyInAColdStart() {
        List<HostNode> nodes = threeNodes("controller.quorum.fetch.timeout.ms=15000\n");
        int leader = Integer.parseInt(leader("kafka1").split(" ")[0]);
        nodes.forEach(HostNode::kill);
        nodes.forEach(each -> each.host().write("node.log", ""));

        HostNode other = nodes.get(leader % 3).launch().await("The console is at");
        HostNode former = nodes.get(leader - 1).launch().await(STARTED);

        assertTrue((former.log() + other.log()).contains("is the active controller"), former::log);
    }

    @Test
    @Tag("slow")
    void aNodeMovesWhenItsOriginalIsGoneAndGivesWayIfThatReturns() {
        List<HostNode> originals = threeNodes();
        write("kafka1", 0, 100);
        originals.getLast().stop();

        HostNode moved = originals.getLast().copyTo(lan.add("moved"), OF_THREE.formatted(3, "kafka")).launch();
        moved.await(STARTED);
        Lan.await(() -> "other voters than " + quorum("kafka1"), () -> quorum("kafka1").contains("://moved"));
        write("kafka1", 100, 150);
        originals.getLast().launch();

        assertRefused(moved, "the original is running at kafka3.example.test:9093");
        Lan.await(() -> "other voters than " + quorum("kafka1"), () -> quorum("kafka1").contains("://kafka3"));
        awaitInSync("kafka3", "orders", 3);
        assertEquals(numbers(0, 150), read("kafka3", "orders"));
    }

    /// As in a Deployment without a volume, whose Service leads to the old pod until the new one is ready.
    @Test
    @Tag("slow")
    void aNewClusterOfOneNodeStartsWhileItsNameLeadsToItsPredecessor() {
        String settings =
                OF_ONE_ROLE.formatted(1, "broker,controller", "PLAINTEXT://:9092,CONTROLLER://:9093", "kafka1");
        new HostNode(lan.add("kafka1"), Make.MOLDAU, "shop", settings).launch().await(STARTED);

        new HostNode(lan.add("next"), Make.MOLDAU, "shop", settings).launch().await(STARTED);
    }

    /// The broker's snapshot is later than the controller's, and has a topic that the controller never knew.
    @Test
    void aClusterIsRestoredInPlaceFromSnapshotsOfDifferentMoments() {
        String ofController = OF_ONE_ROLE.formatted(1, "controller", "CONTROLLER://:9093", "kafka1");
        String ofBroker = OF_ONE_ROLE.formatted(2, "broker", "PLAINTEXT://:9092", "kafka1");
        var controller = new HostNode(lan.add("kafka1"), Make.MOLDAU, "shop", ofController).launch();
        var broker = new HostNode(lan.add("kafka2"), Make.MOLDAU, "shop", ofBroker).launch().await(STARTED);
        write("kafka2", 0, 100);
        HostNode earlier = controller.copyTo(lan.add("copy1"), ofController);
        client.run("echo 1 | kcat -b kafka2 -P -t later");
        HostNode later = broker.copyTo(lan.add("copy2"), ofBroker);
        HostNode stray = broker.copyTo(lan.add("stray"), ofBroker);
        write("kafka2", 100, 150);

        assertRefused(stray.launch(), "the original is running");
        assertContains(restore(stray, 1, "--in-place"), "use --new-cluster-id");
        assertContains(restore(broker, 1, "--in-place"), "M-2006 DIRECTORY_IN_USE");
        broker.stop();
        controller.stop();
        assertContains(restore(controller, 1, "--new-cluster-id", NEW_ID), "controllers of the original cluster");
        controller.host().run("rm -r data; cp -a " + earlier.host().home().resolve("data") + " .");
        broker.host().run("rm -r data; cp -a " + later.host().home().resolve("data") + " .");
        for (HostNode each : List.of(controller, broker)) {
            assertContains(restore(each, 0, "--in-place", "--once", "monday"), "can be started");
            each.launch();
        }

        awaitInSync("kafka2", "orders", 1);
        assertContains(restore(broker, 0, "--in-place", "--once", "monday"), "nothing to do");
        write("kafka2", 1000, 1010);
        assertEquals(Stream.concat(numbers(0, 100).stream(), numbers(1000, 1010).stream()).toList(),
                read("kafka2", "orders"));
        assertFalse(client.run("kcat -b kafka2 -L").contains("later"));
    }

    /// The quorum has no leader that could tell of the original, and Apache Kafka's controller accepts any greeting.
    @Test
    @Tag("slow")
    void aCopyFindsAnOriginalOfApacheKafkaBehindTlsAndSasl() {
        List<Host> hosts = List.of(lan.add("kafka1"), lan.add("kafka2"), lan.add("copy1"));
        String pem = client.run("openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=node -keyout - -addext"
                + " 'subjectAltName=DNS:*.example.test,DNS:kafka1,DNS:kafka2,DNS:copy1' 2> /dev/null");
        hosts.forEach(each -> each.write("node.pem", pem));
        var original = new HostNode(hosts.get(0), Make.APACHE, "shop", SECURE.formatted(1, "kafka1", "kafka2"));
        var other = new HostNode(hosts.get(1), Make.MOLDAU, "shop", SECURE.formatted(2, "kafka1", "kafka2"));
        original.launch();
        other.launch();
        String findRegistration = "grep -alr kafka1 data --include '*.log' || true";
        Lan.await(other::log, () -> !original.host().run(findRegistration).isEmpty());
        HostNode copy = original.copyTo(hosts.get(2), SECURE.formatted(1, "copy1", "kafka2"));
        other.kill();

        assertRefused(copy.launch(), "the original is running at kafka1");
    }

    private List<HostNode> threeNodes() {
        return threeNodes("");
    }

    private List<HostNode> threeNodes(String settings) {
        String voters = String.join(",", IntStream.rangeClosed(1, 3)
                .mapToObj("%1$d@kafka%1$d.example.test:9093:disk%1$dAAAAAAAAAAAAAAAAA"::formatted).toList());
        List<HostNode> nodes = IntStream.rangeClosed(1, 3).mapToObj(id -> new HostNode(lan.add("kafka" + id),
                Make.MOLDAU, "shop", OF_THREE.formatted(id, "kafka") + settings, "--initial-controllers", voters))
                .toList();
        nodes.forEach(HostNode::launch);
        nodes.forEach(each -> each.await(STARTED));
        return nodes;
    }

    private static void assertRefused(HostNode copy, String evidence) {
        assertEquals(1, copy.awaitEnd(), copy::log);
        for (String each : List.of(REFUSED, evidence, "moldau server restore")) assertContains(copy.log(), each);
    }

    private static void assertContains(String text, String part) {
        assertTrue(text.contains(part), () -> "no '" + part + "' in\n" + text);
    }

    private static String restore(HostNode node, int exit, String... options) {
        String[] words = Stream.concat(Stream.of("server", "restore", "-c", "server.properties"), Stream.of(options))
                .toArray(String[]::new);
        node.host().write("restore.log", "");
        int found = node.host().start("restore.log", HostNode.moldau(words)).onExit().join().exitValue();
        assertEquals(exit, found, () -> node.host().read("restore.log"));
        return node.host().read("restore.log");
    }

    private String quorum(String host) {
        client.write("quorum.log", "");
        Process command = client.start("quorum.log",
                HostNode.moldau("kafka-metadata-quorum", "--bootstrap-server", host + ":9092", "describe", "--status"));
        assertEquals(0, command.onExit().join().exitValue(), () -> client.read("quorum.log"));
        return client.read("quorum.log");
    }

    /// Returns the active controller's id and its epoch.
    private String leader(String host) {
        return quorum(host).replaceFirst("(?s).*LeaderId:\\s*(\\d+).*LeaderEpoch:\\s*(\\d+).*", "$1 in epoch $2");
    }

    /// Waits until a cluster lists only its own brokers, and has so many replicas of each partition in sync.
    private void awaitInSync(String host, String topic, int replicas) {
        var inSync = Pattern.compile("(?m)leader \\d, .*isrs: \\d(,\\d){" + (replicas - 1) + "}$");
        var own = Pattern.compile("broker \\d at " + host.replaceAll("\\d", ""));
        String command = "kcat -b " + host + " -L -t " + topic + " || true";
        Lan.await(() -> "other metadata than " + client.run(command), () -> {
            String text = client.run(command);
            return inSync.matcher(text).results().count() == 3 && own.matcher(text).results().count() == replicas;
        });
    }

    private void write(String host, int from, int to) {
        client.run("seq " + from + " " + (to - 1) + " | kcat -b " + host + " -P -t orders -X enable.idempotence=true");
    }

    private List<Integer> read(String host, String topic) {
        return client.run("kcat -b " + host + " -C -t " + topic + " -e -q").lines().map(Integer::valueOf).sorted()
                .toList();
    }

    private static List<Integer> numbers(int from, int to) {
        return IntStream.range(from, to).boxed().toList();
    }
}
