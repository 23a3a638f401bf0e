package moldau.trials.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import moldau.base.LogDir;
import moldau.base.settings.Settings;
import moldau.base.sim.Chance;
import moldau.base.sim.SimHost;
import moldau.base.sim.SimWorld;
import moldau.base.sim.Universe;
import moldau.base.sim.Weather;
import moldau.broker.Node;
import moldau.broker.config.NodeSettings;
import moldau.broker.logging.LogLevels;
import moldau.broker.logging.LogProvider;
import moldau.broker.metadata.Directories;
import moldau.broker.metadata.Format;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.config.AdminSettings;
import moldau.client.net.Links;
import moldau.state.cluster.Bootstrap;
import moldau.state.cluster.Features;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.batch.Batches;
import moldau.wire.message.CreateTopicsRequest;
import moldau.wire.message.CreateTopicsResponse;
import moldau.wire.message.FetchRequest;
import moldau.wire.message.FetchResponse;
import moldau.wire.message.Request;
import moldau.wire.message.Response;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// What a broker downloads for a consumer that takes long between its fetches.
@Tag("long")
class SlowRemoteReaderTest {
    private static final long SECOND = 1_000_000_000L;
    private static final LogDir DATA = new LogDir("/data");
    private static final String TOPIC = "orders";
    private static final int RECORD_BYTES = 16_000;
    private static final int FETCH_BYTES = 64 << 10;

    private final Universe universe = new Universe(17, Weather.CALM);
    private final SimObjectStore store =
            new SimObjectStore(new StoredObjects(), new Reached(), new Chance(17, "object store", 0), SECOND / 50);
    private final SimWorld clients = universe.host("clients").boot(1);
    private final Links links = Links.of(clients,
            Settings.parse(AdminSettings.TABLE, Map.of("bootstrap.servers", "node:9092")).orThrow(), 60_000);
    private Uuid topicId;

    @BeforeAll
    static void quiet() {
        LogProvider.install();
        LogLevels.ofProcess().silence();
    }

    /// The cache has room for two runs of 256 KB.
    @Test
    void readersOfMorePartitionsThanTheCacheHoldsCostLittleMoreThanTheyRead() {
        start(1 << 20);
        fill(4, 100);

        assertDownloadsAreNearWhatIsRead(4, 100, 3 * SECOND);
    }

    /// Runs have 512 KB, and the reader needs 80 seconds for one.
    @Test
    void aReaderThatOutlastsItsRunsCostsLittleMoreThanItReads() {
        start(8 << 20);
        fill(1, 200);

        assertDownloadsAreNearWhatIsRead(1, 200, 10 * SECOND);
    }

    private void assertDownloadsAreNearWhatIsRead(int partitions, int records, long pauseNanos) {
        long[] positions = new long[partitions];
        for (int turn = 0; Arrays.stream(positions).anyMatch(each -> each < records); turn++) {
            assertTrue(turn < partitions * records, () -> "the reader stays at " + Arrays.toString(positions));
            fetch(positions, records, turn);
            universe.run(pauseNanos);
        }
        double ratio = store.downloadedBytes() / ((double) partitions * records * RECORD_BYTES);
        assertTrue(ratio > 0.9 && ratio < 1.5, ratio + " times the records' bytes were downloaded");
    }

    /// Partitions take turns at the head of the request, as in a fetch session.
    private void fetch(long[] positions, int records, int turn) {
        var rows = new ArrayList<FetchRequest.Partition>();
        for (int i = 0; i < positions.length; i++) {
            int index = (turn + i) % positions.length;
            if (positions[index] >= records) continue;
            rows.add(FetchRequest.Partition.DEFAULT.withPartition(index).withFetchOffset(positions[index])
                    .withPartitionMaxBytes(FETCH_BYTES));
        }
        var response = (FetchResponse) ask(FetchRequest.DEFAULT.withMaxWaitMs(500).withMinBytes(1)
                .withTopics(List.of(new FetchRequest.Topic(TOPIC, topicId, rows))));
        for (FetchResponse.Partition row : response.responses().getFirst().partitions()) {
            assertEquals(Errors.NONE, row.errorCode());
            if (row.records() == null) continue;
            for (var all = new Batches().over(row.records()); all.next(); ) {
                assertEquals(positions[row.partitionIndex()]++, all.batch().baseOffset());
            }
        }
    }

    private void start(int cacheBytes) {
        var all = new TreeMap<String, String>(Map.of("process.roles", "broker,controller", "node.id", "1",
                "log.dirs", DATA.path(), "listeners", "PLAINTEXT://node:9092,CONTROLLER://node:9093",
                "controller.listener.names", "CONTROLLER", "controller.quorum.voters", "1@node:9093",
                "offsets.topic.replication.factor", "1"));
        all.putAll(Map.of("remote.log.storage.system.enable", "true", "rsm.config.storage.s3.bucket.name", "simulated",
                "rsm.config.storage.s3.region", "nowhere", "rlmm.config.remote.log.metadata.topic.num.partitions", "1",
                "remote.log.manager.task.interval.ms", "1000", "moldau.remote.cache.bytes", "" + cacheBytes));
        SimHost host = universe.host("node");
        host.use(store);
        SimWorld world = host.boot(1);
        new Format(world, new Format.Wish(Machine.CLUSTER, 1, true, Format.Quorum.None.FIXED,
                Bootstrap.atFormat(Features.METADATA_LATEST), true)).run(new Directories(world, List.of(DATA), DATA));
        await(Node.launch(world, ((NodeSettings.Read.Good) NodeSettings.read(all)).node(), "").ready()::isDone);
    }

    /// Writes one record to a batch, and waits until only remote storage has them.
    private void fill(int partitions, int records) {
        var topic = CreateTopicsRequest.Topic.DEFAULT.withName(TOPIC).withNumPartitions(partitions)
                .withReplicationFactor((short) 1)
                .withConfigs(List.of(new CreateTopicsRequest.Config("remote.storage.enable", "true"),
                        new CreateTopicsRequest.Config("local.retention.ms", "5000")));
        var created = (CreateTopicsResponse) ask(
                CreateTopicsRequest.DEFAULT.withTopics(List.of(topic)).withTimeoutMs(10_000));
        topicId = created.topics().getFirst().topicId();
        Producer producer = Producer.open(clients, Map.of("bootstrap.servers", "node:9092", "batch.size", "0"));
        producer.learn(TOPIC);
        await(() -> producer.knows(TOPIC));
        clients.loops().data(0).insist(() -> {
            for (int i = 0; i < partitions * records; i++) {
                producer.send(new Event(TOPIC, i % partitions, Event.NOW, null, new byte[RECORD_BYTES], List.of()));
            }
        });
        universe.run(20 * SECOND);
    }

    private Response ask(Request request) {
        var answer = links.ask(links.bootstrap().getFirst(), request);
        await(answer::isDone);
        return answer.join();
    }

    private void await(BooleanSupplier done) {
        assertTrue(universe.runUntil(done, 60 * SECOND));
    }
}
