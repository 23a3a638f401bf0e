package moldau.trials.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import moldau.base.Disk;
import moldau.base.Endpoint;
import moldau.base.LogDir;
import moldau.base.Path;
import moldau.base.settings.Settings;
import moldau.base.sim.Chance;
import moldau.base.sim.SimDisk;
import moldau.base.sim.SimHost;
import moldau.base.sim.SimWorld;
import moldau.base.sim.Universe;
import moldau.base.sim.Weather;
import moldau.broker.Node;
import moldau.broker.config.NodeSettings;
import moldau.broker.fetch.LogStates;
import moldau.broker.logging.LogLevels;
import moldau.broker.logging.LogProvider;
import moldau.broker.metadata.Directories;
import moldau.broker.metadata.Format;
import moldau.client.config.AdminSettings;
import moldau.client.net.Links;
import moldau.log.SmallFile;
import moldau.state.cluster.Bootstrap;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.ConfigResource;
import moldau.state.cluster.Features;
import moldau.state.cluster.PartitionImage;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.batch.Batch;
import moldau.wire.batch.BatchBuilder;
import moldau.wire.batch.Batches;
import moldau.wire.batch.Head;
import moldau.wire.batch.Records;
import moldau.wire.message.CreateTopicsRequest;
import moldau.wire.message.FetchRequest;
import moldau.wire.message.FetchResponse;
import moldau.wire.message.IncrementalAlterConfigsRequest;
import moldau.wire.message.ProduceRequest;
import moldau.wire.message.ProduceResponse;
import moldau.wire.message.Request;
import moldau.wire.message.Response;
import moldau.wire.message.WriteTxnMarkersRequest;
import moldau.wire.mirror.TopicMirror;
import org.junit.jupiter.api.BeforeAll;

/// A simulated controller and three brokers with one partition, whose files a test may change at will.
abstract class ReplicasFixture {
    static final long SECOND = 1_000_000_000L;
    static final int CONTROLLER = 9;
    static final String TOPIC = "orders";
    static final Path LOG = new Path(TOPIC + "-0");
    private static final LogDir DATA = new LogDir("/data");
    private static final short BY_NAME = 11;
    static final long PRODUCER = 7;

    final Universe universe = new Universe(1, Weather.CALM);
    final Map<String, String> settings = new TreeMap<>(Map.of("log.dirs", DATA.path(),
            "moldau.durability", "replicated", "min.insync.replicas", "1",
            "controller.listener.names", "CONTROLLER", "controller.quorum.voters", "9@node9:9093",
            "transaction.partition.verification.enable", "false", "log.cleaner.backoff.ms", "1000",
            "log.initial.task.delay.ms", "1000", "log.retention.check.interval.ms", "1000"));
    private final StoredObjects objects = new StoredObjects();
    private final Map<Integer, Node> nodes = new TreeMap<>();
    private final Links links = Links.of(universe.host("client").boot(1),
            Settings.parse(AdminSettings.TABLE, Map.of("bootstrap.servers", "node1:9092")).orThrow(), 60_000);

    @BeforeAll
    static void quiet() {
        LogProvider.install();
        LogLevels.ofProcess().silence();
    }

    void enableRemoteStorage() {
        settings.putAll(Map.of("remote.log.storage.system.enable", "true", "rsm.config.storage.s3.region", "nowhere",
                "rsm.config.storage.s3.bucket.name", "simulated", "remote.log.manager.task.interval.ms", "1000",
                "rlmm.config.remote.log.metadata.topic.num.partitions", "1"));
    }

    /// Starts the cluster, and creates the topic with small segments. Broker 1 leads it.
    ///
    /// @param configs as `key=value`
    void create(String... configs) {
        for (int id = 1; id <= 3; id++) {
            host(id).use(new SimObjectStore(objects, new Reached(), new Chance(1, "store", id), SECOND / 50));
        }
        start(CONTROLLER, 1, 2, 3);
        var all = Stream.concat(Stream.of("internal.segment.bytes=1024"), Stream.of(configs))
                .map(each -> new CreateTopicsRequest.Config(each.split("=")[0], each.split("=")[1])).toList();
        askController(CreateTopicsRequest.DEFAULT.withTopics(List.of(CreateTopicsRequest.Topic.DEFAULT.withName(TOPIC)
                .withNumPartitions(-1).withReplicationFactor((short) -1).withConfigs(all)
                .withAssignments(List.of(new CreateTopicsRequest.Assignment(0, List.of(1, 2, 3)))))));
    }

    /// Gives the topic the leader epoch and the setting that a mirror's promotion leaves. The records so far then count
    /// as those of the source. The epoch comes first, so that the present leader writes nothing for the promotion.
    void promote() {
        alter(TopicMirror.EPOCH_MIN, "1000");
        alter(TopicMirror.PROMOTED_AT, "1000:1");
    }

    void alter(String key, String value) {
        var row = new IncrementalAlterConfigsRequest.Config(key, (byte) 0, value);
        askController(IncrementalAlterConfigsRequest.DEFAULT.withResources(
                List.of(new IncrementalAlterConfigsRequest.Resource(ConfigResource.TOPIC, TOPIC, List.of(row)))));
        assertEquals(value, image().config(ConfigResource.topic(TOPIC)).get(key));
    }

    void start(int... ids) {
        launch(ids);
        for (int id : ids) await(nodes.get(id).ready()::isDone);
    }

    void launch(int... ids) {
        for (int id : ids) {
            var all = new TreeMap<>(settings);
            all.putAll(Map.of("node.id", "" + id, "process.roles", id == CONTROLLER ? "controller" : "broker",
                    "listeners", id == CONTROLLER ? "CONTROLLER://node9:9093" : "PLAINTEXT://node" + id + ":9092"));
            SimWorld world = host(id).boot(1);
            new Format(world, new Format.Wish(Machine.CLUSTER, id, id == CONTROLLER, Format.Quorum.None.FIXED,
                    Bootstrap.atFormat(Features.METADATA_LATEST), true))
                    .run(new Directories(world, List.of(DATA), DATA));
            nodes.put(id, Node.launch(world, ((NodeSettings.Read.Good) NodeSettings.read(all)).node(), ""));
        }
    }

    /// Shuts the nodes down cleanly, one after the other.
    void stop(int... ids) {
        for (int id : ids) {
            var stopped = new CompletableFuture<Void>();
            nodes.get(id).retire(() -> stopped.complete(null));
            await(stopped::isDone);
            nodes.get(id).letGo();
            host(id).kill();
        }
        universe.run(SECOND);
    }

    void kill(int... ids) {
        for (int id : ids) host(id).kill();
    }

    SimHost host(int id) {
        return universe.host("node" + id);
    }

    SimDisk disk(int id) {
        return host(id).disk(DATA);
    }

    void replaceDisk(int id) {
        host(id).replace(new SimDisk(DATA));
    }

    List<Path> files(int id, String suffix) {
        return disk(id).list(LOG).stream().filter(each -> each.name().endsWith(suffix)).toList();
    }

    void halve(int id, Path path) {
        try (Disk.File file = disk(id).open(path, Disk.Mode.WRITE)) {
            file.truncate(file.size() / 2);
        }
    }

    void flip(int id, Path path, int position) {
        disk(id).spoil(path, position, new byte[] {(byte) (SmallFile.bytes(disk(id), path).get(position) ^ 1)});
    }

    ClusterImage image() {
        return nodes.get(CONTROLLER).image();
    }

    Uuid topicId() {
        return topicId(TOPIC);
    }

    Uuid topicId(String topic) {
        return nodes.get(CONTROLLER).image().topic(topic).id();
    }

    PartitionImage partition() {
        return partition(TOPIC);
    }

    PartitionImage partition(String topic) {
        return nodes.get(CONTROLLER).image().topic(topic).partition(0);
    }

    /// Writes the keys `k<from>` up to `k<to - 1>`, a batch each, and returns them as [#read] does.
    List<String> write(int from, int to) {
        for (int i = from; i < to; i++) write("k" + i, "v");
        return IntStream.range(from, to).mapToObj(i -> "k" + i + "=v").toList();
    }

    /// @param value null for a tombstone
    void write(String key, String value) {
        write(Head.DEFAULT, key, value);
    }

    void beginTransaction(String key, String value) {
        write(Head.DEFAULT.withProducer(PRODUCER, (short) 0, 0).withTransactional(true), key, value);
    }

    /// Sends a record to the leader, and does not wait for its acknowledgement.
    void send(String key, String value) {
        links.ask(new Endpoint("node" + partition().leader(), 9092), produce(Head.DEFAULT, key, value), BY_NAME);
        universe.run(SECOND / 2);
    }

    void write(Head head, String key, String value) {
        var response = (ProduceResponse) ask(partition().leader(), produce(head, key, value));
        assertEquals(Errors.NONE, response.responses().getFirst().partitionResponses().getFirst().errorCode());
    }

    ProduceRequest produce(Head head, String key, String value) {
        var builder = new BatchBuilder();
        builder.append(host(CONTROLLER).clock().wallMs(), key.getBytes(StandardCharsets.UTF_8),
                value == null ? null : value.getBytes(StandardCharsets.UTF_8));
        return ProduceRequest.DEFAULT.withAcks((short) -1).withTimeoutMs(10_000).withTransactionalId("writer")
                .withTopicData(List.of(ProduceRequest.Topic.DEFAULT.withName(TOPIC)
                        .withPartitionData(List.of(new ProduceRequest.Partition(0, builder.build(head))))));
    }

    void abortTransaction() {
        ask(partition().leader(), new WriteTxnMarkersRequest(List.of(WriteTxnMarkersRequest.Marker.DEFAULT
                .withProducerId(PRODUCER).withProducerEpoch((short) 1)
                .withTopics(List.of(new WriteTxnMarkersRequest.Topic(TOPIC, List.of(0)))))));
    }

    FetchResponse.Partition fetch(int broker, long offset) {
        var row = FetchRequest.Partition.DEFAULT.withFetchOffset(offset).withPartitionMaxBytes(1 << 20);
        var request = FetchRequest.DEFAULT.withIsolationLevel((byte) 1).withMinBytes(1).withMaxWaitMs(500)
                .withTopics(List.of(new FetchRequest.Topic(TOPIC, Uuid.ZERO, List.of(row))));
        return ((FetchResponse) ask(broker, request)).responses().getFirst().partitions().getFirst();
    }

    /// The error that a client gets which fetches as a broker does for a repair.
    short fetchForRepair(int broker) {
        var row = FetchRequest.Partition.DEFAULT.withPartitionMaxBytes(1 << 20);
        var answer = links.ask(new Endpoint("node" + broker, 9092), FetchRequest.DEFAULT
                .withReplicaState(new FetchRequest.ReplicaState(LogStates.INSPECTING_REPLICA, -1))
                .withTopics(List.of(new FetchRequest.Topic(TOPIC, topicId(), List.of(row)))));
        await(answer::isDone);
        return ((FetchResponse) answer.join()).responses().getFirst().partitions().getFirst().errorCode();
    }

    /// What a `read_committed` consumer that retries gets from a broker, as `key=value`.
    List<String> read(int broker) {
        return read(broker, 0);
    }

    List<String> read(int broker, long offset) {
        var found = new ArrayList<String>();
        long deadline = universe.nowNanos() + 60 * SECOND;
        for (long next = offset; ; universe.run(SECOND / 10)) {
            FetchResponse.Partition row = fetch(broker, next);
            assertTrue(universe.nowNanos() < deadline, "broker " + broker + " at offset " + next + ": " + row);
            if (row.errorCode() == Errors.OFFSET_OUT_OF_RANGE) next = Copy.segmentBases(disk(broker), LOG).getFirst();
            if (row.errorCode() != Errors.NONE) continue;
            if (next == row.highWatermark()) return found;
            for (Batches batches = new Batches().over(row.records()); batches.next(); ) {
                Batch batch = batches.batch();
                next = batch.nextOffset();
                if (batch.isControl() || batch.isTransactional() && !row.abortedTransactions().isEmpty()) continue;
                for (Records records = new Records().over(batch); records.next(); ) {
                    found.add(new String(records.keyBytes(), StandardCharsets.UTF_8) + "="
                            + (records.hasValue() ? new String(records.valueBytes(), StandardCharsets.UTF_8) : ""));
                }
            }
        }
    }

    void assertAllServe(List<String> expected) {
        await(() -> partition().isr().size() == 3);
        universe.run(2 * SECOND);
        for (int id = 1; id <= 3; id++) assertEquals(expected, read(id), "broker " + id);
    }

    Response ask(int broker, Request request) {
        var answer = post(broker, request);
        await(answer::isDone);
        return answer.join();
    }

    /// As [#ask], without letting time pass.
    CompletableFuture<Response> post(int broker, Request request) {
        return links.ask(new Endpoint("node" + broker, 9092), request, BY_NAME);
    }

    void askController(Request request) {
        var loop = host(CONTROLLER).life().loops().controller();
        loop.insist(() -> nodes.get(CONTROLLER).activeController()
                .ask(request, request.api().versionMax(), loop, _ -> { }));
        universe.run(SECOND);
    }

    void await(BooleanSupplier condition) {
        assertTrue(universe.runUntil(condition, 50 * SECOND));
    }
}
