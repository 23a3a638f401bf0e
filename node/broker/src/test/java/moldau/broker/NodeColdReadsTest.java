package moldau.broker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;
import moldau.base.Endpoint;
import moldau.base.LogDir;
import moldau.base.Path;
import moldau.base.World;
import moldau.base.sim.SimDisk;
import moldau.base.sim.SimHost;
import moldau.base.sim.Universe;
import moldau.base.sim.Weather;
import moldau.broker.config.NodeSettings;
import moldau.broker.partition.ColdReads;
import moldau.broker.remote.Peers;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.batch.BatchBuilder;
import moldau.wire.batch.Head;
import moldau.wire.conversation.Link;
import moldau.wire.conversation.Silence;
import moldau.wire.message.CreateTopicsRequest;
import moldau.wire.message.FetchRequest;
import moldau.wire.message.FetchResponse;
import moldau.wire.message.ProduceRequest;
import moldau.wire.message.ProduceResponse;
import moldau.wire.message.Request;
import moldau.wire.message.Response;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Fetches of records that are not in the page cache, from a disk that takes a second for each read. Partitions 0 and 1
/// have a backlog, 2 has a small record, and 3 is empty. A response is given as the partitions that brought records.
class NodeColdReadsTest {
    private static final long SECOND = 1_000_000_000L;
    private static final int LONG_WAIT_MS = 20_000;
    private static final int SEGMENT_BYTES = 2 << 20;

    private final Universe universe = new Universe(1, Weather.CALM.withPieceBytesMax(100_000));
    private final SimHost host = universe.host("n1");
    private final SimDisk disk = host.disk(new LogDir("/data"));
    private final World client = universe.host("client").boot(1);
    private final Link producer = link();
    private final Link consumer = link();
    private final Uuid topic;

    NodeColdReadsTest() {
        NodeSettings settings = ((NodeSettings.Read.Good) NodeSettings.development(Map.of(
                "listeners", "PLAINTEXT://n1:9092,CONTROLLER://n1:9093",
                "controller.quorum.bootstrap.servers", "n1:9093", "log.dirs", "/data",
                "moldau.durability", "replicated",
                "log.segment.bytes", "" + SEGMENT_BYTES, "message.max.bytes", "" + SEGMENT_BYTES))).node();
        Node node = Node.launch(host.boot(1), settings, "");
        assertTrue(universe.runUntil(() -> node.ready().isDone(), 30 * SECOND));
        await(ask(producer, CreateTopicsRequest.DEFAULT.withTimeoutMs(10_000).withTopics(List.of(CreateTopicsRequest
                .Topic.DEFAULT.withName("t").withNumPartitions(4).withReplicationFactor((short) 1))), each -> each));
        topic = node.image().topic("t").id();
        produce(0, ColdReads.NEWEST_BYTES);
        produce(1, ColdReads.NEWEST_BYTES);
        produce(2, 10);
        universe.run(SECOND);
        disk.ills().uncached(true);
        host.lagDisks(SECOND);
    }

    @AfterEach
    void noFileIsKeptOpen() {
        universe.run(5 * SECOND);
        assertEquals(0, disk.slicesLent());
    }

    private Link link() {
        return new Peers(new Link.Way(client.network(), client.loops().data(0), client.clock(), "client", 30_000))
                .at(new Endpoint("n1", 9092));
    }

    private <T> CompletableFuture<T> ask(Link link, Request request, Function<Response, T> reading) {
        var result = new CompletableFuture<T>();
        client.loops().data(0).post(() -> link.ask(request, new Link.Reply() {
            @Override
            public void answered(Response response, int version) {
                result.complete(reading.apply(response));
            }

            @Override
            public void unanswered(Silence why) {
                throw new AssertionError(why.why());
            }
        }));
        return result;
    }

    /// Fails long before a fetch would time out.
    private <T> T await(CompletableFuture<T> result) {
        assertTrue(universe.runUntil(result::isDone, 10 * SECOND));
        return result.join();
    }

    private void produce(int partition, int valueBytes) {
        await(send(producer, partition, valueBytes));
    }

    /// @return the offset of the record
    private CompletableFuture<Long> send(Link link, int partition, int valueBytes) {
        try (var builder = new BatchBuilder()) {
            builder.begin().append(0, null, new byte[valueBytes]);
            ByteBuffer built = builder.build(Head.DEFAULT);
            ByteBuffer copy = ByteBuffer.allocate(built.remaining()).put(built).flip();
            var rows = List.of(new ProduceRequest.Partition(partition, copy));
            var request = new ProduceRequest(null, (short) 1, 10_000,
                    List.of(new ProduceRequest.Topic("t", topic, rows)));
            return ask(link, request, response -> {
                var row = ((ProduceResponse) response).responses().getFirst().partitionResponses().getFirst();
                assertEquals(Errors.NONE, row.errorCode());
                return row.baseOffset();
            });
        }
    }

    private CompletableFuture<List<Integer>> fetch(int waitMs, int minBytes, int maxBytes, int... partitions) {
        var rows = IntStream.of(partitions).mapToObj(each ->
                FetchRequest.Partition.DEFAULT.withPartition(each).withPartitionMaxBytes(1 << 20)).toList();
        FetchRequest request = FetchRequest.DEFAULT.withSessionEpoch(-1).withMaxWaitMs(waitMs).withMinBytes(minBytes)
                .withMaxBytes(maxBytes).withTopics(List.of(
                        FetchRequest.Topic.DEFAULT.withTopic("t").withTopicId(topic).withPartitions(rows)));
        return ask(consumer, request, response -> ((FetchResponse) response).responses().getFirst().partitions()
                .stream().filter(each -> each.records() != null && each.records().hasRemaining())
                .map(FetchResponse.Partition::partitionIndex).toList());
    }

    @Test
    void aFetchWaitsForTheDiskWhileProducersGoOn() {
        var fetched = fetch(LONG_WAIT_MS, 1, 1 << 20, 0);
        universe.run(SECOND / 10);
        produce(0, 10);
        assertFalse(fetched.isDone());
        assertEquals(List.of(0), await(fetched));
    }

    @Test
    void theEndOfAQuietLogIsLoadedBeforeItIsSent() {
        universe.run(20 * SECOND);
        produce(3, 10);

        assertEquals(List.of(3), await(fetch(LONG_WAIT_MS, 1, 1 << 20, 2, 3)));
        assertEquals(List.of(2), await(fetch(LONG_WAIT_MS, 1, 1 << 20, 2)));
    }

    @ParameterizedTest
    @ValueSource(longs = {SECOND / 4, 60 * SECOND})
    void appendsToAQuietLogWaitInOrderAndNotForLongWhileOthersGoOn(long lagNanos) {
        host.lagDisks(0);
        universe.run(20 * SECOND);
        host.lagDisks(lagNanos);

        var first = send(producer, 2, 10);
        universe.run(SECOND / 20);
        disk.ills().uncached(false);
        var second = send(link(), 2, 10);
        await(send(consumer, 0, 10));

        assertFalse(first.isDone());
        assertEquals(List.of(1L, 2L), List.of(await(first), await(second)));
    }

    /// A search of the index on the event loop would meet the read error, and take the directory offline.
    @Test
    void anIndexIsNotSearchedBeforeItIsLoaded() {
        host.lagDisks(0);
        for (int i = 0; i < 300; i++) produce(0, 8 << 10);
        universe.run(SECOND);
        host.lagDisks(SECOND);
        disk.ills().unreadable(new Path("t-0/00000000000000000000.index"), 0, Long.MAX_VALUE);

        var fetched = fetch(LONG_WAIT_MS, 1, 1 << 20, 0);
        universe.run(SECOND / 10);

        assertFalse(fetched.isDone());
        disk.ills().heal().uncached(true);
        assertEquals(List.of(0), await(fetched));
    }

    @Test
    void aBusyPartitionDoesNotStarveAColdOneOfAClientWithoutASession() {
        assertEquals(List.of(2), await(fetch(LONG_WAIT_MS, 1, 1 << 20, 0, 2)));
        assertEquals(List.of(2), await(fetch(LONG_WAIT_MS, 1, 1 << 20, 0, 2)));
        assertEquals(1, disk.slicesLent());
        universe.run(5 * SECOND);
        assertEquals(List.of(0, 2), await(fetch(LONG_WAIT_MS, 1, 1 << 20, 0, 2)));
    }

    @Test
    void aFetchThatWaitsForMoreKeepsWhatWasLoaded() {
        var fetched = fetch(4_000, 1 << 20, 1 << 20, 0);
        universe.run(3 * SECOND + SECOND / 2);
        produce(0, 10);
        assertEquals(List.of(0), await(fetched));
    }

    @Test
    void aFetchThatWaitsForMoreDoesNotCountItsRecordsTwice() {
        int bytes = ColdReads.NEWEST_BYTES * 3 / 2;
        var fetched = fetch(4_000, bytes, bytes, 0);
        universe.run(3 * SECOND + SECOND / 2);
        produce(0, 10);
        assertEquals(List.of(0), await(fetched));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFetchThatWaitsForMoreKeepsAFirstBatchAboveItsLimits(boolean isCold) {
        disk.ills().uncached(isCold);
        host.lagDisks(0);
        produce(3, 3 << 19);
        var fetched = fetch(4_000, 8 << 20, 8 << 20, 3, 2);
        universe.run(2 * SECOND);
        produce(3, 10);
        assertEquals(List.of(3, 2), await(fetched));
    }

    @Test
    void aFetchDoesNotWaitForMoreAtASegmentThatIsFull() {
        host.lagDisks(0);
        produce(0, SEGMENT_BYTES - ColdReads.NEWEST_BYTES);
        assertEquals(List.of(0), await(fetch(LONG_WAIT_MS, 1 << 20, 8 << 20, 0)));
    }

    @Test
    void noMoreIsLoadedThanAResponseCanHold() {
        var fetched = fetch(LONG_WAIT_MS, 1, ColdReads.NEWEST_BYTES, 0, 1);
        universe.run(SECOND / 10);
        assertEquals(1, disk.slicesLent());
        assertEquals(List.of(0), await(fetched));
    }

    @Test
    void aBacklogIsNoticedAfterManyCachedReads() {
        disk.ills().uncached(false);
        for (int i = 0; i < ColdReads.TRUSTED_AFTER + 1; i++) await(fetch(LONG_WAIT_MS, 1, 1 << 20, 0));
        disk.ills().uncached(true);

        int unnoticed = 0;
        while (await(fetch(LONG_WAIT_MS, 1, 1 << 20, 0, 2)).contains(0)) {
            assertTrue(++unnoticed < ColdReads.SAMPLE_EVERY);
        }
        assertEquals(List.of(2), await(fetch(LONG_WAIT_MS, 1, 1 << 20, 1, 2)));
    }

    @Test
    void aFetchThatDoesNotWaitGetsItsRecords() {
        assertEquals(List.of(0, 1), await(fetch(0, 1, 1 << 20, 0, 1)));
    }
}
