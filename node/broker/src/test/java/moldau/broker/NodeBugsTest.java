package moldau.broker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.base.Containment.Part;
import moldau.base.Endpoint;
import moldau.base.LogDir;
import moldau.base.Path;
import moldau.base.Witness;
import moldau.base.World;
import moldau.base.fault.Planted;
import moldau.base.sim.SimHost;
import moldau.base.sim.Universe;
import moldau.base.sim.Weather;
import moldau.broker.config.NodeSettings;
import moldau.broker.remote.Peers;
import moldau.wire.Errors;
import moldau.wire.batch.BatchBuilder;
import moldau.wire.batch.Head;
import moldau.wire.conversation.Link;
import moldau.wire.conversation.Silence;
import moldau.wire.message.CreateTopicsRequest;
import moldau.wire.message.DeleteTopicsRequest;
import moldau.wire.message.ProduceRequest;
import moldau.wire.message.ProduceResponse;
import moldau.wire.message.Request;
import moldau.wire.message.Response;
import moldau.wire.message.TxnOffsetCommitRequest;
import moldau.wire.message.TxnOffsetCommitResponse;
import moldau.wire.message.WriteTxnMarkersRequest;
import moldau.wire.message.WriteTxnMarkersResponse;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What a bug in one partition costs a node of four event loops. The bug strikes just after a batch was written.
class NodeBugsTest {
    private static final long SECOND = 1_000_000_000L;

    private final Universe universe = new Universe(1, Weather.CALM);
    private final SimHost host = universe.host("n1");
    private final World client = universe.host("client").boot(1);
    private final Link link = new Peers(new Link.Way(client.network(), client.loops().data(0), client.clock(),
            "client", 30_000)).at(new Endpoint("n1", 9092));
    private Node node;
    /// Thrown at the next write to `t-0`.
    private RuntimeException bug;

    NodeBugsTest() {
        universe.witness(new Witness() {
            @Override
            public void saw(String what, Object subject, long a, long b) {
                if (bug == null || !what.equals("appended") || !subject.toString().equals("t-0")) return;
                RuntimeException once = bug;
                bug = null;
                throw once;
            }
        });
    }

    private void start(String... setting) {
        var settings = new HashMap<>(Map.of("listeners", "PLAINTEXT://n1:9092,CONTROLLER://n1:9093",
                "controller.quorum.bootstrap.servers", "n1:9093", "log.dirs", "/data"));
        if (setting.length > 0) settings.put(setting[0], setting[1]);
        node = Node.launch(host.boot(4), ((NodeSettings.Read.Good) NodeSettings.development(settings)).node(), "");
        assertTrue(universe.runUntil(() -> node.ready().isDone(), 30 * SECOND));
        universe.run(SECOND);
    }

    private void stop() {
        boolean[] isStopped = {false};
        node.retire(() -> isStopped[0] = true);
        assertTrue(universe.runUntil(() -> isStopped[0], 30 * SECOND));
        node.letGo();
        host.kill();
    }

    private Response ask(Request request) {
        return ask(request, Short.MAX_VALUE);
    }

    private Response ask(Request request, int versionMax) {
        var responses = new ArrayList<Response>();
        client.loops().data(0).post(() -> link.ask(request, versionMax, 30_000, new Link.Reply() {
            @Override
            public void answered(Response response, int version) {
                responses.add(response);
            }

            @Override
            public void unanswered(Silence why) {
                throw new AssertionError(why.why());
            }
        }));
        assertTrue(universe.runUntil(() -> !responses.isEmpty(), 30 * SECOND));
        return responses.getFirst();
    }

    private void create(String topic, int partitions) {
        ask(CreateTopicsRequest.DEFAULT.withTimeoutMs(10_000).withTopics(List.of(CreateTopicsRequest.Topic.DEFAULT
                .withName(topic).withNumPartitions(partitions).withReplicationFactor((short) 1))));
    }

    private ProduceResponse.Partition produce(int partition) {
        ByteBuffer batch;
        try (var builder = new BatchBuilder()) {
            builder.begin().append(0, null, new byte[10]);
            ByteBuffer built = builder.build(Head.DEFAULT);
            batch = ByteBuffer.allocate(built.remaining()).put(built).flip();
        }
        var topic = new ProduceRequest.Topic("t", node.image().topic("t").id(),
                List.of(new ProduceRequest.Partition(partition, batch)));
        return ((ProduceResponse) ask(new ProduceRequest(null, (short) -1, 10_000, List.of(topic))))
                .responses().getFirst().partitionResponses().getFirst();
    }

    private void failOnce() {
        bug = new Planted("after the write");
        assertTrue(Errors.retriable(produce(0).errorCode()));
    }

    private void failForGood() {
        for (int i = 0; i < 4; i++) {
            failOnce();
            universe.run(10 * SECOND);
        }
    }

    @Test
    void aPartitionOpensAgainFromItsLogInANewEpochWhileTheOthersServe() {
        start();
        create("t", 2);
        produce(0);

        failOnce();

        assertEquals(Errors.NOT_LEADER_OR_FOLLOWER, produce(0).errorCode());
        assertEquals(Errors.NONE, produce(1).errorCode());
        universe.run(2 * SECOND);
        assertEquals(2, produce(0).baseOffset());
        assertTrue(node.image().topic("t").partition(0).leaderEpoch() > 0);
        assertEquals(1, node.containment().count(Part.PARTITION));
    }

    @Test
    void afterThreeRepeatsItStaysOfflineUntilARestartRecoversIt() {
        start();
        create("t", 2);

        failForGood();
        universe.run(100 * SECOND);

        assertFalse(node.image().topic("t").partition(0).hasLeader());
        assertEquals(Errors.NONE, produce(1).errorCode());
        stop();
        assertFalse(host.disk(new LogDir("/data")).exists(Path.ROOT.child(".kafka_cleanshutdown")));
        start();
        assertEquals(4, produce(0).baseOffset());
    }

    @Test
    void bugsThatAreFarApartAreNoRepeats() {
        start();
        create("t", 1);

        for (int i = 0; i < 5; i++) {
            failOnce();
            universe.run(610 * SECOND);
        }

        assertEquals(5, produce(0).baseOffset());
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "1"})
    void anOfflinePartitionIsDeletedWithItsTopicAndTheNameIsFreeAgain(String keptHours) {
        start("moldau.topic.undelete.hours", keptHours);
        create("t", 1);
        failForGood();

        ask(DeleteTopicsRequest.DEFAULT.withTimeoutMs(10_000).withTopics(
                List.of(DeleteTopicsRequest.Topic.DEFAULT.withName("t"))));
        create("t", 1);
        universe.run(SECOND);

        assertEquals(0, produce(0).baseOffset());
        stop();
        assertTrue(host.disk(new LogDir("/data")).exists(Path.ROOT.child(".kafka_cleanshutdown")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"__transaction_state", "__share_group_state"})
    void aCoordinatorLoadsALogThatAClientHasAddedToItsTransaction(String topic) {
        start();
        create(topic, 1);
        var marker = WriteTxnMarkersRequest.Marker.DEFAULT.withProducerId(7).withTopics(
                List.of(WriteTxnMarkersRequest.Topic.DEFAULT.withName(topic).withPartitionIndexes(List.of(0))));
        var written = (WriteTxnMarkersResponse) ask(new WriteTxnMarkersRequest(List.of(marker)));
        assertEquals(Errors.NONE, written.markers().getFirst().topics().getFirst().partitions().getFirst().errorCode());

        stop();
        start();

        assertEquals(0, node.containment().count());
        assertTrue(node.image().topic(topic).partition(0).hasLeader());
    }

    @Test
    void offsetsOfNoProducerAreRefusedAlsoWithoutVerification() {
        start("transaction.partition.verification.enable", "false");
        create("t", 1);
        create("__consumer_offsets", 1);
        universe.run(SECOND);
        var commit = TxnOffsetCommitRequest.DEFAULT.withTransactionalId("x").withGroupId("g").withProducerId(-1)
                .withTopics(List.of(TxnOffsetCommitRequest.Topic.DEFAULT.withName("t")
                        .withPartitions(List.of(TxnOffsetCommitRequest.Partition.DEFAULT))));

        var response = (TxnOffsetCommitResponse) ask(commit, 4);

        assertEquals(Errors.INVALID_PRODUCER_ID_MAPPING,
                response.topics().getFirst().partitions().getFirst().errorCode());
    }

    @Test
    void aBugThatNobodyHasPlantedFailsTheRun() {
        start();
        create("t", 1);
        bug = new IllegalStateException("by mistake");

        AssertionError failure = assertThrows(AssertionError.class, () -> produce(0));

        assertTrue(failure.getMessage().contains("by mistake"), failure.getMessage());
    }
}
