package moldau.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import moldau.base.World;
import moldau.base.sim.Universe;
import moldau.base.sim.Weather;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.producer.PlainProducer;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.conversation.Addressee;
import moldau.wire.message.Api;
import moldau.wire.message.DescribeLogDirsResponse;
import moldau.wire.message.MetadataRequest;
import moldau.wire.message.MetadataResponse;
import moldau.wire.message.ProduceRequest;
import moldau.wire.message.ProduceResponse;
import moldau.wire.message.Request;
import moldau.wire.message.Response;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Clients for which a broker's name leads to another node, on simulated time. Broker 1 is at `one` and leads the only
/// partition, and broker 2 is at `two`.
class MisdirectedClientTest {
    private static final long SECOND = 1_000_000_000L;
    private static final Uuid TOPIC_ID = new Uuid(1, 2);
    private static final Addressee FIRST = new Addressee("shop", 1);
    private static final Addressee SECOND_BROKER = new Addressee("shop", 2);
    private static final Addressee STRANGER = new Addressee("lab", 1);

    private final Universe universe = new Universe(4, Weather.CALM);
    private final World world = universe.host("client").bootStepped();
    private final ScriptedBroker one = new ScriptedBroker(universe, "one", request -> answer(this.one, request));
    private final ScriptedBroker two = new ScriptedBroker(universe, "two", request -> answer(this.two, request));
    private final Map<String, String> settings = new HashMap<>(Map.of("bootstrap.servers", "two:9092"));
    private final List<Addressee> writtenTo = new ArrayList<>();
    private String addressOfTwo = "two";

    MisdirectedClientTest() {
        one.identity = FIRST;
        two.identity = SECOND_BROKER;
    }

    private Response answer(ScriptedBroker at, Request request) {
        Addressee self = at.answering();
        return switch (request) {
            case MetadataRequest _ -> MetadataResponse.DEFAULT.withClusterId(self.clusterId())
                    .withBrokers(List.of(new MetadataResponse.Broker(1, "one", 9092, null),
                            new MetadataResponse.Broker(2, addressOfTwo, 9092, null)))
                    .withTopics(List.of(MetadataResponse.Topic.DEFAULT.withName("t").withTopicId(TOPIC_ID)
                            .withPartitions(List.of(MetadataResponse.Partition.DEFAULT.withLeaderId(1)))));
            case ProduceRequest _ -> {
                if (self.nodeId() == 1) writtenTo.add(self);
                yield ProduceResponse.DEFAULT.withResponses(List.of(ProduceResponse.Topic.DEFAULT.withName("t")
                        .withTopicId(TOPIC_ID).withPartitionResponses(List.of(ProduceResponse.Partition.DEFAULT
                                .withErrorCode(self.nodeId() == 1 ? Errors.NONE : Errors.NOT_LEADER_OR_FOLLOWER)))));
            }
            default -> DescribeLogDirsResponse.DEFAULT.withResults(
                    List.of(DescribeLogDirsResponse.LogDir.DEFAULT.withLogDir(self.clusterId() + self.nodeId())));
        };
    }

    private void greetUpTo(int version) {
        one.offer(Api.API_VERSIONS, version);
        two.offer(Api.API_VERSIONS, version);
    }

    private Future<?> write() {
        settings.put("enable.idempotence", "false");
        return PlainProducer.open(world, settings).send(Event.of("t", null, new byte[1]));
    }

    private static String whoAnswers(ClusterAdmin admin, int broker) {
        return admin.logDirs().describe(broker).getFirst().logDir();
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 5})
    void aProducerLeavesTheWrongBrokerWhenTheNameIsRightAgain(int helloVersion) {
        greetUpTo(helloVersion);
        one.identity = SECOND_BROKER;
        Future<?> written = write();
        universe.run(8 * SECOND);
        assertFalse(written.isDone());

        one.identity = FIRST;
        universe.run(6 * SECOND);

        assertEquals(List.of(FIRST), writtenTo);
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 5})
    void aProducerWritesNothingToAnotherClusterWhileItsOwnAnswers(int helloVersion) {
        greetUpTo(helloVersion);
        settings.put("bootstrap.servers", "two:9092,one:9092");
        one.identity = STRANGER;
        write();
        universe.run(20 * SECOND);
        assertEquals(List.of(), writtenTo);

        one.identity = FIRST;
        universe.run(3 * SECOND);

        assertEquals(List.of(FIRST), writtenTo);
    }

    @Test
    void aBootstrapConnectionIsCheckedBeforeItStandsForABroker() {
        two.identity = FIRST;
        ClusterAdmin admin = ClusterAdmin.open(world, settings);

        Unreachable failure = assertThrows(Unreachable.class, () -> whoAnswers(admin, 2));

        assertEquals("the node at two:9092 is not node 2 of cluster shop", failure.getMessage());
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 5})
    void theErrorNamesTheOtherCluster(int helloVersion) {
        greetUpTo(helloVersion);
        one.identity = STRANGER;
        ClusterAdmin admin = ClusterAdmin.open(world, settings);

        Unreachable failure = assertThrows(Unreachable.class, () -> whoAnswers(admin, 1));

        assertEquals("the node at one:9092 belongs to cluster lab, and not to shop", failure.getMessage());
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 5})
    void aClientFollowsAClusterThatHasReplacedItsOwn(int helloVersion) {
        greetUpTo(helloVersion);
        ClusterAdmin admin = ClusterAdmin.open(world, settings);
        assertEquals("shop1", whoAnswers(admin, 1));
        one.identity = STRANGER;
        two.identity = new Addressee("lab", 2);
        one.disconnect();
        two.disconnect();
        universe.run(2 * SECOND);

        assertEquals("lab", admin.nodes().metadata().clusterId());
        assertEquals("lab1", whoAnswers(admin, 1));
        assertEquals("lab2", whoAnswers(admin, 2));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aProducerFollowsSuchAClusterOnlyIfItsRecoveryStrategyIsSet(boolean isSet) {
        if (isSet) settings.put("metadata.recovery.strategy", "rebootstrap");
        settings.put("enable.idempotence", "false");
        Producer producer = PlainProducer.open(world, settings);
        producer.send(Event.of("t", null, new byte[1]));
        universe.run(2 * SECOND);
        one.identity = STRANGER;
        two.identity = new Addressee("lab", 2);
        one.disconnect();
        two.disconnect();

        producer.send(Event.of("t", null, new byte[1]));
        universe.run(30 * SECOND);

        assertEquals(isSet ? List.of(FIRST, STRANGER) : List.of(FIRST), writtenTo);
    }

    @Test
    void brokersBehindOneAddressAreNotAskedForByTheirIds() {
        addressOfTwo = "one";

        assertEquals("shop1", whoAnswers(ClusterAdmin.open(world, settings), 1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"metadata.cluster.check.enable=false", "metadata.recovery.strategy=none"})
    void theCheckCanBeSwitchedOff(String setting) {
        settings.put(setting.split("=")[0], setting.split("=")[1]);
        one.identity = STRANGER;

        assertEquals("lab1", whoAnswers(ClusterAdmin.open(world, settings), 1));
    }

    @Test
    void aCommandSaysAtOnceThatANameIsUnknown() {
        ClusterAdmin admin = ClusterAdmin.open(world, Map.of("bootstrap.servers", "nowhere:9092"));

        Unreachable failure = assertThrows(Unreachable.class, admin.topics()::list);

        assertTrue(failure.getMessage().startsWith("cannot connect to nowhere:9092"), failure.getMessage());
        assertTrue(universe.nowNanos() < SECOND);
    }
}
