package moldau.trials.simulation;

import static org.junit.jupiter.api.Assertions.assertTrue;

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
import moldau.client.Producer;
import moldau.client.config.AdminSettings;
import moldau.client.engine.producer.PlainProducer;
import moldau.client.net.Links;
import moldau.state.cluster.Bootstrap;
import moldau.state.cluster.Features;
import moldau.wire.Uuid;
import moldau.wire.message.CreateTopicsRequest;
import moldau.wire.message.CreateTopicsResponse;
import moldau.wire.message.Request;
import moldau.wire.message.Response;
import org.junit.jupiter.api.BeforeAll;

/// A simulated node with remote storage, and one tiered topic.
abstract class TieredNodeFixture {
    static final long SECOND = 1_000_000_000L;
    static final String TOPIC = "orders";
    static final CreateTopicsRequest.Config TIERED = new CreateTopicsRequest.Config("remote.storage.enable", "true");
    private static final LogDir DATA = new LogDir("/data");

    final Universe universe = new Universe(17, Weather.CALM);
    final StoredObjects objects = new StoredObjects();
    final SimObjectStore store =
            new SimObjectStore(objects, new Reached(), new Chance(17, "object store", 0), SECOND / 50);
    final SimWorld clients = universe.host("clients").boot(1);
    private final Links links = Links.of(clients,
            Settings.parse(AdminSettings.TABLE, Map.of("bootstrap.servers", "node:9092")).orThrow(), 60_000);
    Uuid topicId;

    @BeforeAll
    static void quiet() {
        LogProvider.install();
        LogLevels.ofProcess().silence();
    }

    void start(int cacheBytes) {
        launch("node", 1, Map.of("process.roles", "broker,controller",
                "listeners", "PLAINTEXT://node:9092,CONTROLLER://node:9093",
                "moldau.remote.cache.bytes", "" + cacheBytes));
    }

    /// Adds broker 2, which shares the object store.
    void startSecondBroker(Map<String, String> settings) {
        var all = new TreeMap<>(settings);
        all.putAll(Map.of("process.roles", "broker", "listeners", "PLAINTEXT://second:9092"));
        launch("second", 2, all);
    }

    /// Further settings of all nodes.
    Map<String, String> commonSettings() {
        return Map.of();
    }

    private void launch(String name, int id, Map<String, String> settings) {
        var all = new TreeMap<>(settings);
        all.putIfAbsent("moldau.durability", "replicated");
        all.putAll(commonSettings());
        all.putAll(Map.of("node.id", "" + id, "log.dirs", DATA.path(),
                "controller.listener.names", "CONTROLLER", "controller.quorum.voters", "1@node:9093",
                "offsets.topic.replication.factor", "1", "share.coordinator.state.topic.replication.factor", "1",
                "share.coordinator.state.topic.min.isr", "1"));
        all.putAll(Map.of("remote.log.storage.system.enable", "true", "rsm.config.storage.s3.bucket.name", "simulated",
                "rsm.config.storage.s3.region", "nowhere", "rlmm.config.remote.log.metadata.topic.num.partitions", "1",
                "remote.log.manager.task.interval.ms", "1000"));
        NodeSettings read = ((NodeSettings.Read.Good) NodeSettings.read(all)).node();
        SimHost host = universe.host(name);
        host.use(store);
        SimWorld world = host.boot(1);
        new Format(world, new Format.Wish(Machine.CLUSTER, id, read.isController(), Format.Quorum.None.FIXED,
                Bootstrap.atFormat(Features.METADATA_LATEST), true)).run(new Directories(world, List.of(DATA), DATA));
        await(Node.launch(world, read, "").ready()::isDone);
    }

    /// Creates the topic so that it keeps its records on the disk for five seconds.
    Producer createTopic(int partitions) {
        return createTopic(CreateTopicsRequest.Topic.DEFAULT.withName(TOPIC).withNumPartitions(partitions)
                .withReplicationFactor((short) 1)
                .withConfigs(List.of(TIERED, new CreateTopicsRequest.Config("local.retention.ms", "5000"))));
    }

    /// @return a producer that writes one record to a batch
    Producer createTopic(CreateTopicsRequest.Topic topic) {
        var created = (CreateTopicsResponse) ask(
                CreateTopicsRequest.DEFAULT.withTopics(List.of(topic)).withTimeoutMs(10_000));
        topicId = created.topics().getFirst().topicId();
        Producer producer = PlainProducer.open(clients, Map.of("bootstrap.servers", "node:9092", "batch.size", "0"));
        producer.learn(TOPIC);
        await(() -> producer.knows(TOPIC));
        return producer;
    }

    Response ask(Request request) {
        var answer = links.ask(links.bootstrap().getFirst(), request);
        await(answer::isDone);
        return answer.join();
    }

    void await(BooleanSupplier done) {
        assertTrue(universe.runUntil(done, 60 * SECOND));
    }
}
