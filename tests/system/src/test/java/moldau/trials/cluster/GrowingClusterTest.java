package moldau.trials.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import moldau.balance.BalanceClient;
import moldau.balance.Balancer;
import moldau.balance.plan.BalancePolicy;
import moldau.base.Endpoint;
import moldau.base.LogDir;
import moldau.base.settings.Settings;
import moldau.base.sim.Chance;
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
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.config.AdminSettings;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.TopicSpec;
import moldau.client.engine.producer.PlainProducer;
import moldau.client.net.Links;
import moldau.state.cluster.Bootstrap;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.ConfigResource;
import moldau.state.cluster.Features;
import moldau.state.cluster.FittedTopics;
import moldau.state.cluster.PartitionImage;
import moldau.wire.Errors;
import moldau.wire.batch.Batches;
import moldau.wire.batch.Records;
import moldau.wire.message.CreateTopicsRequest;
import moldau.wire.message.CreateTopicsResponse;
import moldau.wire.message.FetchRequest;
import moldau.wire.message.FetchResponse;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A simulated cluster grows from one broker to three under writes, while nodes lose power. Then it loses a disk. Half
/// of the seeds set nothing, and the others a minimum of two. `-Dgrowth.seeds=N` runs more of them.
@Tag("long")
@Tag("services")
class GrowingClusterTest {
    private static final long SECOND = 1_000_000_000L;
    private static final int CONTROLLER = 9;
    private static final int PARTITIONS = 4;
    private static final int CUTS = 3;
    private static final String TOPIC = "orders";
    private static final LogDir DATA = new LogDir("/data");
    /// A failed move is retried after five times this delay.
    private static final BalancePolicy POLICY = BalancePolicy.of(Map.of(BalancePolicy.DELAY_MS, "1000")::get);

    private final Map<Integer, Node> nodes = new TreeMap<>();
    private final Set<String> acknowledged = new HashSet<>();
    private final List<Throwable> refusals = new ArrayList<>();
    private final Balancer balancer = new Balancer();
    private Universe universe;
    private Links links;
    private long seed;
    private int sent;
    private boolean isWriting = true;

    @BeforeAll
    static void quiet() {
        LogProvider.install();
        LogLevels.ofProcess().silence();
    }

    static LongStream seeds() {
        return LongStream.range(0, Long.getLong("growth.seeds", 6));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void everyAcknowledgedRecordSurvivesTheLossOfADisk(long given) {
        seed = given;
        universe = new Universe(seed, Weather.CALM);
        var chance = new Chance(seed, "growth", 0);
        start(CONTROLLER);
        start(1);
        beginClients();
        universe.run(2 * SECOND);
        for (int id = 2; id <= 3; id++) {
            start(id);
            for (int cut = 0; cut < CUTS; cut++) {
                universe.run(chance.below(SECOND));
                int victim = List.copyOf(nodes.keySet()).get(chance.below(nodes.size()));
                host(victim).cutPower();
                universe.run(chance.below(SECOND));
                start(victim);
            }
        }
        await("three replicas", () -> image().topic(TOPIC) != null
                && partitions().stream().allMatch(each -> each.isr().size() == 3)
                && FittedTopics.growing(image()).isEmpty() && hasMinimumOfTwo());

        int lost = 1 + chance.below(3);
        host(lost).cutPower();
        host(lost).replace(new SimDisk(DATA));
        universe.run(15 * SECOND);
        isWriting = false;
        await("the last acknowledgements", () -> acknowledged.size() + refusals.size() == sent);

        assertEquals(List.of(), refusals, "seed " + seed);
        assertEquals(acknowledged, stored(), "seed " + seed);
    }

    private SimHost host(int id) {
        return universe.host("node" + id);
    }

    private void start(int id) {
        boolean votes = id == CONTROLLER;
        var all = new TreeMap<>(Map.of("node.id", "" + id, "process.roles", votes ? "controller" : "broker",
                "listeners", votes ? "CONTROLLER://node9:9093" : "PLAINTEXT://node" + id + ":9092",
                "controller.listener.names", "CONTROLLER", "controller.quorum.voters", "9@node9:9093",
                "log.dirs", DATA.path()));
        if (seed % 2 == 1) all.put("min.insync.replicas", "2");
        SimWorld world = host(id).boot(1);
        new Format(world, new Format.Wish("U2ltdWxhdGVkQ2x1c3Rlcg", id, votes, Format.Quorum.None.FIXED,
                Bootstrap.atFormat(Features.METADATA_LATEST), true)).run(new Directories(world, List.of(DATA), DATA));
        nodes.put(id, Node.launch(world, ((NodeSettings.Read.Good) NodeSettings.read(all)).node(), ""));
        await("node " + id, nodes.get(id).ready()::isDone);
    }

    private void beginClients() {
        SimWorld world = universe.host("clients").boot(1);
        Map<String, String> settings = Map.of("bootstrap.servers", "node1:9092");
        links = Links.of(world, Settings.parse(AdminSettings.TABLE, settings).orThrow(), 60_000);
        var topic = new TopicSpec(TOPIC, PARTITIONS, (short) -1, Map.of());
        var created = links.ask(links.bootstrap().getFirst(),
                CreateTopicsRequest.DEFAULT.withTopics(List.of(topic.row())).withTimeoutMs(10_000));
        await("the creation", created::isDone);
        assertEquals(Errors.NONE, ((CreateTopicsResponse) created.join()).topics().getFirst().errorCode());
        // The broker hears of the topic a moment after the controller has answered.
        universe.run(SECOND);
        Producer producer = PlainProducer.open(world, settings);
        producer.learn(TOPIC);
        await("the topic", () -> producer.knows(TOPIC));
        write(world, producer);
        balance(new BalanceClient(new ClusterAdmin(links), true));
    }

    private void write(SimWorld world, Producer producer) {
        if (!isWriting) return;
        String value = "order " + sent;
        var event = new Event(TOPIC, sent++ % PARTITIONS, Event.NOW, null, value.getBytes(StandardCharsets.UTF_8),
                List.of());
        world.loops().data(0).insist(() -> producer.send(event).whenComplete((_, failure) -> {
            if (failure == null) acknowledged.add(value);
            else refusals.add(failure);
        }));
        universe.after(SECOND / 10, () -> write(world, producer));
    }

    /// Does what a broker does with its balancer, in the default mode. A future would keep a bug to itself, so each
    /// answer is looked at outside of it.
    private void balance(BalanceClient client) {
        client.survey().whenComplete((layout, failure) -> universe.after(0, () -> {
            if (failure != null || image() == null) {
                universe.after(SECOND / 4, () -> balance(client));
                return;
            }
            long nowMs = universe.nowNanos() / 1_000_000;
            balancer.seeGrowing(FittedTopics.growing(image()));
            client.deliver(balancer.see(layout, POLICY, true, nowMs, nowMs)).whenComplete((refused, _) -> {
                if (refused != null) refused.moves().forEach((name, why) -> balancer.refused(name, why.getMessage()));
                universe.after(SECOND / 4, () -> balance(client));
            });
        }));
    }

    private ClusterImage image() {
        return nodes.get(CONTROLLER).image();
    }

    private List<PartitionImage> partitions() {
        var all = new ArrayList<PartitionImage>();
        for (int i = 0; i < PARTITIONS; i++) all.add(image().topic(TOPIC).partition(i));
        return all;
    }

    private boolean hasMinimumOfTwo() {
        ConfigResource owner = seed % 2 == 1 ? ConfigResource.ALL_BROKERS : ConfigResource.topic(TOPIC);
        return image().config(owner).get("min.insync.replicas") instanceof String it && Integer.parseInt(it) == 2;
    }

    private Set<String> stored() {
        var values = new HashSet<String>();
        for (int i = 0; i < PARTITIONS; i++) {
            var row = FetchRequest.Partition.DEFAULT.withPartition(i).withPartitionMaxBytes(1 << 20);
            CompletableFuture<?> answer = links.ask(new Endpoint("node" + partitions().get(i).leader(), 9092),
                    FetchRequest.DEFAULT.withTopics(
                            List.of(new FetchRequest.Topic(TOPIC, image().topic(TOPIC).id(), List.of(row)))));
            await("a fetch", answer::isDone);
            var found = ((FetchResponse) answer.join()).responses().getFirst().partitions().getFirst();
            assertEquals(Errors.NONE, found.errorCode(), "seed " + seed);
            for (Batches batches = new Batches().over(found.records()); batches.next(); ) {
                for (Records records = new Records().over(batches.batch()); records.next(); ) {
                    values.add(new String(records.valueBytes(), StandardCharsets.UTF_8));
                }
            }
        }
        return values;
    }

    private void await(String what, BooleanSupplier condition) {
        assertTrue(universe.runUntil(condition, 120 * SECOND), () -> "seed " + seed + " waited in vain for " + what);
    }
}
