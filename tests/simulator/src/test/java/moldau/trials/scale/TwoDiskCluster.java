package moldau.trials.scale;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import moldau.base.Endpoint;
import moldau.base.LogDir;
import moldau.base.settings.Settings;
import moldau.base.sim.SimDisk;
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
import moldau.client.config.AdminSettings;
import moldau.client.net.Links;
import moldau.log.LogName;
import moldau.log.TopicPartition;
import moldau.state.cluster.Bootstrap;
import moldau.state.cluster.Features;
import moldau.state.cluster.TopicImage;
import moldau.wire.Errors;
import moldau.wire.batch.BatchBuilder;
import moldau.wire.batch.Head;
import moldau.wire.message.CreateTopicsRequest;
import moldau.wire.message.DeleteRecordsRequest;
import moldau.wire.message.DeleteRecordsResponse;
import moldau.wire.message.ProduceRequest;
import moldau.wire.message.ProduceResponse;
import moldau.wire.message.Request;
import moldau.wire.message.Response;

/// A simulated controller, and brokers with two log directories each and their metadata log on a third disk.
final class TwoDiskCluster {
    static final long SECOND = 1_000_000_000L;
    static final LogDir A = new LogDir("/a");
    static final LogDir B = new LogDir("/b");

    private static final LogDir META = new LogDir("/meta");
    private static final String CLUSTER_ID = "VHdvRGlza0NsdXN0ZXJfXw";
    private static final int CONTROLLER = 9;
    private static final int TIMEOUT_MS = 10_000;

    final Universe universe = new Universe(1, Weather.CALM);
    final List<Integer> brokers;
    /// Further settings of the nodes, which count from their start.
    final Map<String, String> settings = new TreeMap<>(Map.of("moldau.durability", "replicated"));
    private final SimWorld clients = universe.host("clients").boot(1);
    private final int loops;
    private final Map<Integer, Node> nodes = new TreeMap<>();
    private Links links;

    TwoDiskCluster(int brokers, int loops) {
        LogProvider.install();
        LogLevels.ofProcess().silence();
        this.brokers = IntStream.rangeClosed(1, brokers).boxed().toList();
        this.loops = loops;
        this.links = connect();
    }

    private static Endpoint address(int broker) {
        return new Endpoint("n" + broker, 9092);
    }

    private Links connect() {
        return Links.of(clients,
                Settings.parse(AdminSettings.TABLE, Map.of("bootstrap.servers", "n1:9092")).orThrow(), 60_000);
    }

    /// Later requests take new connections, so that they wait behind no earlier one.
    void reconnect() {
        links = connect();
    }

    void start() {
        start(CONTROLLER);
        brokers.forEach(this::start);
        await(() -> nodes.values().stream().allMatch(each -> each.ready().isDone()));
    }

    private void start(int id) {
        boolean isBroker = id != CONTROLLER;
        SimWorld world = host(id).boot(loops);
        new Format(world, new Format.Wish(CLUSTER_ID, id, !isBroker, Format.Quorum.None.FIXED,
                Bootstrap.atFormat(Features.METADATA_LATEST), true))
                .run(new Directories(world, isBroker ? List.of(A, B) : List.of(META), META));
        var all = new TreeMap<>(settings);
        all.putAll(Map.of(
                "node.id", "" + id,
                "process.roles", isBroker ? "broker" : "controller",
                "listeners", isBroker ? "PLAINTEXT://n" + id + ":9092" : "CONTROLLER://n9:9093",
                "controller.listener.names", "CONTROLLER",
                "controller.quorum.voters", "9@n9:9093",
                "log.dirs", isBroker ? "/a,/b" : "/meta",
                "metadata.log.dir", "/meta"));
        nodes.put(id, Node.launch(world, ((NodeSettings.Read.Good) NodeSettings.read(all)).node(), ""));
    }

    /// Shuts a broker down cleanly.
    void stop(int id) {
        var stopped = new CompletableFuture<Void>();
        nodes.get(id).retire(() -> stopped.complete(null));
        await(stopped);
    }

    SimHost host(int id) {
        return universe.host("n" + id);
    }

    SimDisk disk(int id, LogDir directory) {
        return host(id).disk(directory);
    }

    /// @param configs as `key=value`
    TopicImage create(String name, int partitions, String... configs) {
        var all = Stream.of(configs).map(each -> each.split("="))
                .map(each -> new CreateTopicsRequest.Config(each[0], each[1]));
        var topic = CreateTopicsRequest.Topic.DEFAULT.withName(name).withNumPartitions(partitions)
                .withReplicationFactor((short) brokers.size()).withConfigs(all.toList());
        await(ask(1, CreateTopicsRequest.DEFAULT.withTimeoutMs(TIMEOUT_MS).withTopics(List.of(topic))));
        universe.run(SECOND);
        return topic(name);
    }

    /// Returns the topic as the controller has it now.
    TopicImage topic(String name) {
        return nodes.get(CONTROLLER).image().topic(name);
    }

    List<Integer> ledBy(int broker, TopicImage topic) {
        return IntStream.range(0, topic.partitionCount()).filter(each -> topic.partition(each).leader() == broker)
                .boxed().toList();
    }

    List<Integer> storedIn(SimDisk disk, TopicImage topic) {
        return IntStream.range(0, topic.partitionCount())
                .filter(each -> disk.exists(LogName.live(new TopicPartition(topic.name(), each)))).boxed().toList();
    }

    /// Writes a record to each partition, and waits until all are acknowledged.
    void produce(int broker, TopicImage topic, List<Integer> partitions) {
        assertWritten(await(send(broker, topic, partitions, null, Head.DEFAULT)));
    }

    static void assertWritten(Response response) {
        for (var each : ((ProduceResponse) response).responses().getFirst().partitionResponses()) {
            assertEquals(Errors.name(Errors.NONE), Errors.name(each.errorCode()), "partition " + each.index());
        }
    }

    CompletableFuture<Response> send(
            int broker, TopicImage topic, List<Integer> partitions, String transactionalId, Head head) {
        return send(broker, topic, partitions, transactionalId, head, -1);
    }

    CompletableFuture<Response> send(
            int broker, TopicImage topic, List<Integer> partitions, String transactionalId, Head head, int acks) {
        var rows = partitions.stream().map(each -> {
            var builder = new BatchBuilder();
            builder.append(host(broker).clock().wallMs(), new byte[1], new byte[10]);
            return new ProduceRequest.Partition(each, builder.build(head));
        }).toList();
        return ask(broker, new ProduceRequest(transactionalId, (short) acks, TIMEOUT_MS,
                List.of(new ProduceRequest.Topic(topic.name(), topic.id(), rows))));
    }

    /// Deletes all records of these partitions, on a connection of its own. It returns their new start offsets, which
    /// are -1 after an error.
    CompletableFuture<List<Long>> deleteRecords(int broker, TopicImage topic, List<Integer> partitions) {
        var rows = partitions.stream().map(each -> new DeleteRecordsRequest.Partition(each, -1)).toList();
        var request = new DeleteRecordsRequest(List.of(new DeleteRecordsRequest.Topic(topic.name(), rows)), TIMEOUT_MS);
        return connect().ask(address(broker), request).thenApply(response -> ((DeleteRecordsResponse) response)
                .topics().getFirst().partitions().stream()
                .map(each -> each.errorCode() == Errors.NONE ? each.lowWatermark() : -1).toList());
    }

    CompletableFuture<Response> ask(int broker, Request request) {
        return links.ask(address(broker), request);
    }

    <T> T await(CompletableFuture<T> result) {
        await(result::isDone);
        return result.join();
    }

    void await(BooleanSupplier condition) {
        assertTrue(universe.runUntil(condition, 50 * SECOND));
    }
}
