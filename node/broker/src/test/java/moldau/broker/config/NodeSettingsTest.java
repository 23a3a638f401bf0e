package moldau.broker.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.base.Endpoint;
import moldau.base.settings.PropertiesText;
import moldau.base.settings.Settings;
import moldau.log.LogSettings;
import moldau.state.cluster.ClusterFold;
import moldau.state.cluster.ClusterImage;
import moldau.wire.record.ConfigRecord;
import org.junit.jupiter.api.Test;

class NodeSettingsTest {
    private static final String BOTH = """
            process.roles=broker,controller
            node.id=1
            controller.listener.names=CONTROLLER
            """;
    private static final String TWO = "listeners=PLAINTEXT://:9092,CONTROLLER://:9093\n";
    private static final String BOOTSTRAP = "controller.quorum.bootstrap.servers=localhost:9093\n";
    private static final String MAP = "listener.security.protocol.map="
            + "PLAINTEXT:PLAINTEXT,SSL:SSL,CONTROLLER:PLAINTEXT\n";

    @Test
    void aNodeThatWasToldNothingIsSingleOnLoopbackAndSyncs() {
        NodeSettings node = Nodes.development(Map.of());

        assertTrue(node.isBroker() && node.isController());
        assertEquals(1, node.nodeId());
        assertEquals(List.of(new Endpoint("127.0.0.1", 9092), new Endpoint("127.0.0.1", 9093)),
                node.listeners().stream().map(Listener::at).toList());
        assertEquals(List.of("PLAINTEXT"),
                node.advertised().stream().map(Listener::name).toList());
        assertEquals(List.of("moldau-data"), node.logDirs());
        assertEquals(List.of(), node.warnings());
        assertEquals(LogSettings.Durability.FSYNC, TopicConfigs.log(
                TopicConfigs.effective(ConfigLayers.of(node), Map.of())).durability());
        assertFalse(node.settings().isGiven(GroupCoordinatorSettings.OFFSETS_TOPIC_REPLICATION_FACTOR));
    }

    @Test
    void theNumbersThatTheLastReleaseHasGeneratedCountAsNotSet() {
        var file = new HashMap<>(Map.of("default.replication.factor", "3", "min.insync.replicas", "1",
                "offsets.topic.replication.factor", "2"));
        assertEquals(3, ReplicationFit.givenFactor(Nodes.development(file).settings()));

        file.put("moldau.replication.fits.cluster", "true");
        Settings read = Nodes.development(file).settings();

        assertEquals(0, ReplicationFit.givenFactor(read));
        assertEquals(0, ReplicationFit.givenMinimum(read));
        assertEquals((short) 2, read.get(GroupCoordinatorSettings.OFFSETS_TOPIC_REPLICATION_FACTOR));
    }

    /// Else its segments would wait for a copy for ever.
    @Test
    void otherNodesAreToldTheAdvertisedAddressOfAController() {
        String listeners = "PLAINTEXT://10.0.0.1:9092,CONTROLLER://10.0.0.1:9093";
        NodeSettings told = Nodes.development(Map.of("listeners", listeners,
                "advertised.listeners", "PLAINTEXT://pod:9092,CONTROLLER://pod:19093"));
        NodeSettings untold = Nodes.development(Map.of("listeners", listeners,
                "advertised.listeners", "PLAINTEXT://pod:9092"));

        assertEquals("pod:19093", told.advertisedControllers().getFirst().at().toString());
        assertEquals(untold.controllerListeners(), untold.advertisedControllers());
    }

    @Test
    void aBrokerWithoutATierAppliesRetentionToTheDisk() {
        var fold = new ClusterFold(ClusterImage.EMPTY);
        fold.apply(new ConfigRecord((byte) 2, "orders", "remote.storage.enable", "true"));
        ClusterImage image = fold.publish().after();
        var with = new Configs(Nodes.development(
                Map.of("remote.log.storage.system.enable", "true", "rsm.config.storage.root", "/tier")));
        var without = new Configs(Nodes.development(Map.of("remote.log.storage.system.enable", "true")));

        assertTrue(with.of("orders", image).log().tiering().movesOut());
        assertFalse(without.of("orders", image).log().tiering().movesOut());
        assertTrue(without.of("orders", image).log().tiering().isOn(), "what a tier has is not given up");
    }

    @Test
    void aChangeOnTheCommandLineOverridesDevelopmentDefaults() {
        assertEquals(5, Nodes.development(Map.of("num.partitions", "5"))
                .settings().get(BrokerSettings.NUM_PARTITIONS));
    }

    @Test
    void aFileThatSetsNothingMeansKafkasDefaultsWithFlushesAndAWeekForTombstones() {
        NodeSettings node = read(BOTH + TWO + BOOTSTRAP);

        assertEquals(LogSettings.DEFAULT.withFlush(Long.MAX_VALUE, Long.MAX_VALUE, LogSettings.Durability.FSYNC)
                        .withCompaction(new LogSettings.Compaction(0.5, 0, Long.MAX_VALUE, 604_800_000)),
                TopicConfigs.log(TopicConfigs.effective(ConfigLayers.of(node), Map.of())));
    }

    @Test
    void anAbsentListenersLineMeansLoopback() {
        NodeSettings node = read("""
                process.roles=broker
                node.id=4
                controller.listener.names=CONTROLLER
                controller.quorum.voters=2@localhost:9093
                """);

        assertEquals("[PLAINTEXT://127.0.0.1:9092]", node.listeners().toString());
        assertEquals(List.of(new Voter(2, new Endpoint("localhost", 9093))), node.voters());
        assertEquals(SecurityProtocol.PLAINTEXT, node.controllerProtocol());
    }

    @Test
    void severalListenersMayBeAdvertisedUnderOtherAddresses() {
        NodeSettings node = read(BOTH + BOOTSTRAP + """
                listeners=in://:9092,OUT://[::1]:9094,CONTROLLER://10.0.0.1:9093
                advertised.listeners=IN://h1:1,OUT://h2:2
                inter.broker.listener.name=IN
                listener.security.protocol.map=IN:PLAINTEXT,OUT:sasl_ssl,CONTROLLER:SSL
                """);

        assertEquals("[IN://h1:1, OUT://h2:2]", node.advertised().toString());
        assertEquals("[IN://:9092, OUT://[::1]:9094, CONTROLLER://10.0.0.1:9093]",
                node.listeners().toString());
        assertTrue(node.listeners().getFirst().isWildcard());
        assertEquals(SecurityProtocol.SASL_SSL, node.listeners().get(1).protocol());
        assertEquals("[CONTROLLER://10.0.0.1:9093]", node.controllerListeners().toString());
        assertEquals(SecurityProtocol.SSL, node.controllerProtocol());
        assertEquals("IN", node.interBrokerListener());
        assertEquals(1, node.warnings().size());
    }

    @Test
    void brokerIdIsAnotherNameOfNodeId() {
        assertEquals(3, read(BOTH.replace("node.id=1", "broker.id=3") + TWO + BOOTSTRAP).nodeId());
        assertBad(BOTH + "broker.id=3\n" + TWO + BOOTSTRAP,
                "node.id and broker.id are one setting, but have different values. Remove broker.id.");
    }

    @Test
    void dataIsInLogDirsElseInLogDir() {
        NodeSettings two = read(BOTH + TWO + BOOTSTRAP + "log.dirs=/a,/b,/a\nlog.dir=/c\n");
        NodeSettings one = read(BOTH + TWO + BOOTSTRAP + "log.dir=/c\nmetadata.log.dir=/m\n");

        assertEquals(List.of("/a", "/b"), two.logDirs());
        assertEquals("/a", two.metadataLogDir());
        assertEquals(List.of("/c"), one.logDirs());
        assertEquals("/m", one.metadataLogDir());
    }

    @Test
    void whatIsMissingIsSaid() {
        assertBad("",
                "Missing required configuration \"controller.listener.names\" "
                        + "which has no default value.",
                "Missing required configuration \"node.id\" which has no default value.",
                "Missing required configuration \"process.roles\" which has no default value.");
        assertBad(BOTH + TWO, "The node cannot find its controllers. Set controller.quorum.bootstrap.servers or"
                + " controller.quorum.voters.");
    }

    @Test
    void theQuorumFitsTheRole() {
        assertBad(BOTH + TWO + "controller.quorum.voters=2@localhost:9093\n",
                "Node 1 is a controller, but controller.quorum.voters has only the ids 2. Add it there, or correct"
                + " node.id.");
        assertBad("""
                process.roles=broker
                node.id=1
                controller.listener.names=CONTROLLER
                controller.quorum.voters=1@localhost:9093
                """, "Node 1 is only a broker, but controller.quorum.voters has the ids 1. Give it a node.id that no"
                + " controller has.");
        assertBad(BOTH + TWO + "controller.quorum.voters=1@localhost\n",
                "controller.quorum.voters has the entry '1@localhost', whose address is not host:port.");
        assertBad(BOTH + TWO + "controller.quorum.voters=x@localhost:1\n",
                "controller.quorum.voters has the entry 'x@localhost:1', whose id is not a node id.");
        assertBad(BOTH + TWO + "controller.quorum.bootstrap.servers=localhost\n",
                "controller.quorum.bootstrap.servers has the entry 'localhost'. Write each entry as host:port.");
    }

    @Test
    void listenersFitTheRole() {
        assertBad(BOTH + BOOTSTRAP,
                "A controller needs a controller listener. Add those of controller.listener.names to listeners.");
        assertBad(BOTH + BOOTSTRAP + "listeners=CONTROLLER://:9093\n",
                "A broker needs a listener for clients. Add one to listeners that is not in"
                        + " controller.listener.names.");
        assertBad(BOTH.replace("broker,", "") + BOOTSTRAP + TWO,
                "A node with process.roles=controller opens only controller listeners. Remove all but those of"
                + " controller.listener.names from listeners.");
        assertBad(BOTH.replace(",controller", "") + BOOTSTRAP + TWO,
                "A node with process.roles=broker opens no controller listener. Remove those of"
                + " controller.listener.names from listeners.");
    }

    @Test
    void badAddressesAreNamed() {
        assertBad(BOTH + BOOTSTRAP + "listeners=PLAINTEXT//:9092,CONTROLLER://:9093\n",
                "The listeners [PLAINTEXT//:9092, CONTROLLER://:9093] cannot be used: write 'PLAINTEXT//:9092' as"
                        + " NAME://host:port, with a port from 0 to 65535.");
        assertBad(BOTH + BOOTSTRAP + MAP
                        + "listeners=PLAINTEXT://:9092,SSL://:9092,CONTROLLER://:9093\n",
                "The listeners [PLAINTEXT://:9092, SSL://:9092, CONTROLLER://:9093] cannot be used: port 9092 is used"
                        + " twice.");
        assertBad(BOTH + BOOTSTRAP + "listeners=FOO://:1,CONTROLLER://:9093\n",
                "The listeners [FOO://:1, CONTROLLER://:9093] cannot be used: add FOO to"
                        + " listener.security.protocol.map.",
                "The listeners [FOO://:1, CONTROLLER://:9093] cannot be used: add CONTROLLER to"
                                + " listener.security.protocol.map.");
        assertBad(BOTH + BOOTSTRAP + TWO + "advertised.listeners=PLAINTEXT://0.0.0.0:9092\n",
                "Clients cannot connect to 0.0.0.0. Put a host name or an address that they can reach into"
                        + " advertised.listeners.");
        assertBad(BOTH + BOOTSTRAP + TWO + MAP
                        + "advertised.listeners=PLAINTEXT://h:9092,SSL://h:9093\n",
                "advertised.listeners has the names PLAINTEXT,SSL, but can have only those of listeners:"
                        + " PLAINTEXT,CONTROLLER.");
    }

    @Test
    void aBrokerThatAdvertisesItselfWithoutListenersIsWarnedOfLoopback() {
        NodeSettings node = read("""
                process.roles=broker
                node.id=4
                controller.listener.names=CONTROLLER
                controller.quorum.voters=2@localhost:9093
                advertised.listeners=PLAINTEXT://kafka4:9092
                """);

        assertEquals(1, node.warnings().size());
        assertTrue(node.warnings().getFirst().contains("listens only on 127.0.0.1"), node.warnings().toString());
    }

    @Test
    void oneIpv4AndOneIpv6AddressMayShareAPort() {
        NodeSettings node = read(BOTH + BOOTSTRAP + MAP
                + "listeners=PLAINTEXT://127.0.0.1:9092,SSL://[::1]:9092,CONTROLLER://:0\n");

        assertEquals(3, node.listeners().size());
    }

    @Test
    void theInterBrokerListenerIsKnownAndNamedOnce() {
        assertBad(BOTH + BOOTSTRAP + TWO + "inter.broker.listener.name=FOO\n",
                "Add the inter-broker listener FOO to listener.security.protocol.map.");
        assertBad(BOTH + BOOTSTRAP + TWO + "inter.broker.listener.name=PLAINTEXT\n"
                        + "security.inter.broker.protocol=PLAINTEXT\n",
                "Set inter.broker.listener.name or security.inter.broker.protocol, not both.");
    }

    @Test
    void valuesFitTogether() {
        assertBad(BOTH + BOOTSTRAP + TWO + """
                log.retention.ms=0
                log.roll.ms=0
                log.roll.jitter.ms=-1
                replica.socket.timeout.ms=100
                log.cleaner.dedupe.buffer.size=1
                max.connections.per.ip=0
                offsets.topic.compression.codec=9
                group.coordinator.rebalance.protocols=consumer
                group.consumer.heartbeat.interval.ms=100
                cordoned.log.dirs=/x
                """, """
                A retention time of 0 would delete all records. Set log.retention.ms to 1 or more, or to -1 to keep \
                records for ever.
                Topics cannot inherit log.roll.jitter.ms. Invalid value -1 for configuration segment.jitter.ms: \
                Value must be at least 0
                Topics cannot inherit log.roll.ms. Invalid value 0 for configuration segment.ms: Value must be at \
                least 1
                replica.fetch.wait.max.ms must not be greater than replica.socket.timeout.ms, or idle followers would \
                time out.
                log.cleaner.dedupe.buffer.size must be more than 1 MiB for each cleaner, and log.cleaner.threads is 1.
                max.connections.per.ip=0 would let nobody connect. List the hosts that may connect in \
                max.connections.per.ip.overrides.
                offsets.topic.compression.codec must be from 0 to 4, not 9.
                group.coordinator.rebalance.protocols must include classic.
                group.consumer.heartbeat.interval.ms must be greater than or equal to \
                group.consumer.min.heartbeat.interval.ms
                cordoned.log.dirs names /x, but can name only directories of log.dirs.""");
    }

    @Test
    void unknownKeysAndOpenListenersAreWarnedOf() {
        NodeSettings node = read(BOTH + BOOTSTRAP + TWO + "num.partition=3\n");

        assertEquals(List.of(
                "Listener PLAINTEXT://:9092 is open to the network without encryption or "
                        + "authentication.",
                "Listener CONTROLLER://:9093 is open to the network without encryption or "
                        + "authentication.",
                "Unknown setting num.partition, did you mean num.partitions?"), node.warnings());
    }

    @Test
    void settingsWithoutEffectAreNamedWithTheReasonUnlessTheyAskForWhatIs() {
        NodeSettings node = read(BOTH + BOOTSTRAP + """
                listeners=PLAINTEXT://127.0.0.1:9092,CONTROLLER://127.0.0.1:9093
                metric.reporters=a.Reporter
                queued.max.request.bytes=1000
                queued.max.requests=10
                num.network.threads=3
                transaction.state.log.min.isr=1
                transaction.state.log.load.buffer.size=7
                """);

        assertEquals(List.of(
                "queued.max.request.bytes, queued.max.requests have no effect: there is no request queue: "
                        + "a connection's next request waits in its socket until the previous one is answered.",
                "transaction.state.log.load.buffer.size has no effect: logs are read in steps of fixed size.",
                "metric.reporters has no effect: plug-ins are loaded only from the directory that moldau.plugins"
                        + " names."),
                node.warnings());
    }

    private static NodeSettings read(String text) {
        return Nodes.read(new HashMap<>(PropertiesText.parse(text)));
    }

    private static void assertBad(String text, String... complaints) {
        NodeSettings.Read read = NodeSettings.read(PropertiesText.parse(text));
        assertFalse(read instanceof NodeSettings.Read.Good, "should have been refused");
        String message = ((NodeSettings.Read.Bad) read).message();
        assertEquals(String.join("\n", complaints),
                complaints[0].startsWith("Missing")
                        ? message.lines().sorted().reduce((a, b) -> a + "\n" + b).orElseThrow()
                        : message);
    }
}
