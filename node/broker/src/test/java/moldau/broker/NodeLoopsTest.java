package moldau.broker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import moldau.base.Endpoint;
import moldau.base.World;
import moldau.base.fault.Planted;
import moldau.base.sim.Universe;
import moldau.base.sim.Weather;
import moldau.broker.config.NodeSettings;
import moldau.broker.connection.Apis;
import moldau.broker.connection.Responder;
import moldau.broker.observer.ClientObserver;
import moldau.broker.plugin.NodePlugins;
import moldau.broker.remote.Peers;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.batch.BatchBuilder;
import moldau.wire.batch.Batches;
import moldau.wire.batch.Head;
import moldau.wire.batch.Records;
import moldau.wire.conversation.Link;
import moldau.wire.conversation.Silence;
import moldau.wire.message.CreateTopicsRequest;
import moldau.wire.message.DescribeClusterRequest;
import moldau.wire.message.DescribeClusterResponse;
import moldau.wire.message.FetchRequest;
import moldau.wire.message.FetchResponse;
import moldau.wire.message.ProduceRequest;
import moldau.wire.message.ProduceResponse;
import moldau.wire.message.Request;
import moldau.wire.message.Response;
import org.junit.jupiter.api.Test;

/// One connection to a node with four event loops.
class NodeLoopsTest {
    private static final long SECOND = 1_000_000_000L;
    private static final int PARTITIONS = 8;

    private final Universe universe = new Universe(1, Weather.CALM.withPieceBytesMax(30_000));
    private final World server = universe.host("n1").boot(4);
    private final World client = universe.host("client").boot(1);
    private final Link link = new Peers(new Link.Way(client.network(), client.loops().data(0), client.clock(),
            "client", 30_000)).at(new Endpoint("n1", 9092));
    private final Uuid topic;
    private final Node node;
    private Consumer<moldau.broker.connection.Request> beforeEach = _ -> {};

    NodeLoopsTest() {
        NodeSettings settings = ((NodeSettings.Read.Good) NodeSettings.development(Map.of(
                "listeners", "PLAINTEXT://n1:9092,CONTROLLER://n1:9093",
                "controller.quorum.bootstrap.servers", "n1:9093", "log.dirs", "/data"))).node();
        node = Node.launch(server, settings, "", NodePlugins.NONE, apis -> new Apis() {
            @Override
            public void handle(moldau.broker.connection.Request request, Responder responder) {
                beforeEach.accept(request);
                apis.handle(request, responder);
            }

            @Override
            public void borrowEnds() {
                apis.borrowEnds();
            }
        });
        assertTrue(universe.runUntil(() -> node.ready().isDone(), 30 * SECOND));
        ask(List.of(CreateTopicsRequest.DEFAULT.withTimeoutMs(10_000).withTopics(List.of(CreateTopicsRequest.Topic
                .DEFAULT.withName("t").withNumPartitions(PARTITIONS).withReplicationFactor((short) 1)))));
        topic = node.image().topic("t").id();
    }

    /// Sends all requests at once.
    private List<Response> ask(List<? extends Request> requests) {
        var responses = new ArrayList<Response>();
        client.loops().data(0).post(() -> requests.forEach(each -> link.ask(each, new Link.Reply() {
            @Override
            public void answered(Response response, int version) {
                responses.add(response instanceof FetchResponse fetched ? copy(fetched) : response);
            }

            @Override
            public void unanswered(Silence why) {
                throw new AssertionError(why.why());
            }
        })));
        assertTrue(universe.runUntil(() -> responses.size() == requests.size(), 30 * SECOND));
        return responses;
    }

    /// The records of a response are only borrowed.
    private static FetchResponse copy(FetchResponse response) {
        return response.withResponses(response.responses().stream().map(each -> each.withPartitions(
                each.partitions().stream().map(row -> row.withRecords(row.records() == null ? null
                        : ByteBuffer.allocate(row.records().remaining()).put(row.records()).flip())).toList()))
                .toList());
    }

    /// Sizes change, so that batches are copied, shared in a pooled buffer, and shared in a frame's own buffer.
    private static byte[] value(int round, int partition) {
        byte[] value = new byte[new int[] {10, 900, 3_000, 20_000}[round / 3 % 4]];
        Arrays.fill(value, (byte) (round * PARTITIONS + partition));
        return value;
    }

    private ProduceRequest produce(int round) {
        return produce(round, Head.DEFAULT);
    }

    private ProduceRequest produce(int round, Head head) {
        var rows = IntStream.range(0, PARTITIONS).mapToObj(partition -> {
            try (var builder = new BatchBuilder()) {
                builder.begin().append(0, null, value(round, partition));
                ByteBuffer built = builder.build(head);
                return new ProduceRequest.Partition(
                        partition, ByteBuffer.allocate(built.remaining()).put(built).flip());
            }
        }).toList();
        return new ProduceRequest(null, (short) -1, 10_000, List.of(new ProduceRequest.Topic("t", topic, rows)));
    }

    private FetchResponse fetch(int partition, int session, int epoch) {
        var row = FetchRequest.Partition.DEFAULT.withPartition(partition).withPartitionMaxBytes(1 << 20);
        return (FetchResponse) ask(List.of(FetchRequest.DEFAULT.withSessionId(session).withSessionEpoch(epoch)
                .withTopics(List.of(FetchRequest.Topic.DEFAULT.withTopic("t").withTopicId(topic)
                        .withPartitions(List.of(row)))))).getFirst();
    }

    @Test
    void batchesForAllLoopsAreWrittenWholeAndInOrder() {
        int rounds = 48;
        List<Response> responses = ask(IntStream.range(0, rounds).mapToObj(this::produce).toList());

        for (int round = 0; round < rounds; round++) {
            for (var row : ((ProduceResponse) responses.get(round)).responses().getFirst().partitionResponses()) {
                assertEquals(Errors.NONE, row.errorCode());
                assertEquals(round, row.baseOffset());
            }
        }
        for (int partition = 0; partition < PARTITIONS; partition++) {
            ByteBuffer stored = fetch(partition, 0, -1).responses().getFirst().partitions().getFirst().records();
            int round = 0;
            try (var records = new Records()) {
                for (var all = new Batches().over(stored); all.next(); round++) {
                    assertTrue(all.batch().isIntact() && records.over(all.batch()).next());
                    assertEquals(ByteBuffer.wrap(value(round, partition)), records.value());
                }
            }
            assertEquals(rounds, round);
        }
        universe.run(SECOND);
        assertEquals(0, server.loops().data(0).buffers().budget().used());
    }

    @Test
    void aFetchSessionFollowsItsConnectionFromLoopToLoop() {
        for (int partition = 0; partition < 4; partition++) {
            int session = fetch(partition, 0, 0).sessionId();
            assertNotEquals(0, session);
            for (int epoch = 1; epoch < 40; epoch++) {
                FetchResponse response = fetch(partition, session, epoch);
                assertEquals(Errors.NONE, response.errorCode());
                assertEquals(session, response.sessionId());
            }
        }
    }

    private DescribeClusterResponse.ClientPage clients() {
        return ((DescribeClusterResponse) ask(List.of(DescribeClusterRequest.DEFAULT
                .withClientQuery(DescribeClusterRequest.ClientQuery.DEFAULT))).getFirst()).clientPage();
    }

    @Test
    void aRetriedBatchCountsAsTrafficButItsRecordsCountOnce() {
        for (int sequence : List.of(0, 1, 1, 2)) {
            ask(List.of(produce(sequence, Head.DEFAULT.withProducer(7, (short) 0, sequence))));
        }

        DescribeClusterResponse.Use use = clients().clients().getFirst().uses().getFirst();
        assertEquals(List.of(3L * PARTITIONS, 4L * PARTITIONS), List.of(use.recordCount(), use.batchCount()));
        assertTrue(use.isIdempotent());
    }

    @Test
    void aBugInTheObserverEndsItAndChangesNoResponse() {
        var sound = new NodeLoopsTest();
        beforeEach = request -> ((ClientObserver) request.watcher()).shareFetched(request, () -> {
            throw new Planted("observer");
        }, null);

        assertEquals(sound.ask(List.of(produce(0), produce(1))), ask(List.of(produce(0), produce(1))));
        assertEquals(sound.fetch(0, 0, -1), fetch(0, 0, -1));
        assertEquals(List.of(true, false), List.of(sound.clients().isOn(), clients().isOn()));
        assertEquals(1, node.containment().count());
    }
}
