package moldau.trials.scale;

import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import moldau.base.settings.Settings;
import moldau.base.sim.Costs;
import moldau.base.sim.Universe;
import moldau.base.sim.Weather;
import moldau.client.config.AdminSettings;
import moldau.client.net.Links;
import moldau.state.cluster.TopicImage;
import moldau.wire.batch.BatchBuilder;
import moldau.wire.batch.Head;
import moldau.wire.message.CreateTopicsRequest;

/// Predicts how much traffic brokers carry with a given number of event loops, each on a core of its own. Clients first
/// produce and then fetch as fast as they can. The work of the real classes counts as it is measured ([Costs]). The
/// kernel, the disks and the cores' contention for memory cost nothing.
public final class TrafficTrial {
    private static final long SECOND = 1_000_000_000L;
    private static final long PATIENCE_NANOS = 600 * SECOND;
    private static final String TOPIC = "traffic";
    private static final int REPLICAS_MAX = 3;
    private static final int RECORD_BYTES = 100;
    private static final int BATCH_RECORDS = 40;
    /// Fetching is cheaper than producing, so it takes more bytes to measure.
    private static final int FETCHED_PER_PRODUCED = 4;
    /// A network that is fast enough for the brokers to be the limit: 20 µs and 10 GB/s for each connection.
    private static final Weather FAST = new Weather(5_000, 100_000, 20_000, 10L << 30, 1 << 20, 0, 60 * SECOND, 0, 0);

    /// @param spread the number of partitions in each request
    /// @param bytes how much is produced; the simulated disks hold it in the heap
    public record Load(int brokers, int partitions, int clients, int spread, long bytes) {
        public Load {
            if (brokers < 1 || clients < 1 || spread < 1 || bytes < 1 || partitions < (long) brokers * spread) {
                throw new IllegalArgumentException("all numbers must be positive, and each broker needs at least as"
                        + " many partitions as --spread says");
            }
        }
    }

    /// In bytes of records per simulated second, for all brokers together.
    public record Throughput(double produced, double fetched) {}

    private final Universe universe = new Universe(1, FAST);
    private final Load load;
    private final LargeCluster cluster;
    private long counted;

    TrafficTrial(Load load, int loops) {
        this.load = load;
        this.cluster = new LargeCluster(universe, load.brokers(), loops);
    }

    /// Measures each number of loops, and compares it with the first.
    ///
    /// @param report takes the rows of a table
    public static void compare(Load load, List<Integer> loops, Consumer<String> report) {
        // These runs do not count: the JIT compilers are at work on both the short and the long way of a request.
        new TrafficTrial(load, loops.getLast()).run();
        new TrafficTrial(load, loops.getFirst()).run();
        report.accept("| event loops | produce, simulated | times the first | fetch, simulated | times the first |");
        report.accept("|---|---|---|---|---|");
        Throughput first = null;
        for (int each : loops) {
            Throughput found = new TrafficTrial(load, each).run();
            if (first == null) first = found;
            report.accept(String.format(Locale.ROOT, "| %d | %,.0f MB/s | %.1f | %,.0f MB/s | %.1f |", each,
                    found.produced / 1e6, found.produced / first.produced,
                    found.fetched / 1e6, found.fetched / first.fetched));
        }
    }

    Throughput run() {
        IntStream.rangeClosed(1, LargeCluster.CONTROLLERS).forEach(cluster::start);
        cluster.brokerIds().forEach(cluster::start);
        await("the cluster forms", cluster::allServe);
        List<TrafficClient> clients = clients(createTopic());
        universe.charge(new Costs(ManagementFactory.getThreadMXBean()::getCurrentThreadCpuTime));
        ByteBuffer batch = batch();
        double produced = measure(clients, load.bytes(), each -> each.produce(batch, bytes -> counted += bytes));
        double fetched = measure(clients, FETCHED_PER_PRODUCED * load.bytes(),
                each -> each.fetch(bytes -> counted += bytes));
        return new Throughput(produced, fetched);
    }

    private TopicImage createTopic() {
        var settings = Map.of("bootstrap.servers", cluster.address(cluster.brokerIds().getFirst()).toString());
        Links admin = Links.of(universe.host("admin").boot(1),
                Settings.parse(AdminSettings.TABLE, settings).orThrow(), PATIENCE_NANOS / 1_000_000);
        var topic = CreateTopicsRequest.Topic.DEFAULT.withName(TOPIC).withNumPartitions(load.partitions())
                .withReplicationFactor((short) Math.min(load.brokers(), REPLICAS_MAX));
        var made = admin.ask(admin.bootstrap().getFirst(),
                CreateTopicsRequest.DEFAULT.withTimeoutMs(30_000).withTopics(List.of(topic)));
        await("the topic is created", made::isDone);
        ScaleTrial.checkMade(made.join());
        // The brokers open the partitions, and followers begin to fetch.
        universe.run(2 * SECOND);
        return cluster.image().topic(TOPIC);
    }

    /// Deals the clients out to the brokers, and each broker's partitions to its clients.
    private List<TrafficClient> clients(TopicImage topic) {
        var clients = new ArrayList<TrafficClient>();
        for (int i = 0; i < load.clients(); i++) {
            int broker = cluster.brokerIds().get(i % load.brokers());
            int[] led = IntStream.range(0, topic.partitionCount())
                    .filter(each -> topic.partition(each).leader() == broker).toArray();
            int first = i / load.brokers() * load.spread();
            List<Integer> mine = IntStream.range(first, first + load.spread())
                    .mapToObj(each -> led[each % led.length]).distinct().toList();
            clients.add(new TrafficClient(universe.host("c" + i).boot(1), cluster.address(broker), topic, mine));
        }
        return clients;
    }

    private static ByteBuffer batch() {
        try (var builder = new BatchBuilder()) {
            builder.begin();
            for (int i = 0; i < BATCH_RECORDS; i++) builder.append(0, null, new byte[RECORD_BYTES]);
            ByteBuffer built = builder.build(Head.DEFAULT);
            return ByteBuffer.allocate(built.remaining()).put(built).flip();
        }
    }

    /// The first quarter does not count, because clients connect and connections move during it.
    ///
    /// @return bytes per simulated second
    private double measure(List<TrafficClient> clients, long bytes, Consumer<TrafficClient> start) {
        counted = 0;
        clients.forEach(start);
        await("traffic flows", () -> counted >= bytes / 4);
        long beganNanos = universe.nowNanos();
        long before = counted;
        await("traffic goes on", () -> counted >= bytes && universe.nowNanos() > beganNanos);
        double perSecond = (double) (counted - before) * SECOND / (universe.nowNanos() - beganNanos);
        clients.forEach(TrafficClient::stop);
        for (TrafficClient each : clients) await("all requests are answered", each::isAtRest);
        return perSecond;
    }

    private void await(String what, BooleanSupplier condition) {
        if (!universe.runUntil(condition, PATIENCE_NANOS)) {
            throw new IllegalStateException("it does not come about that " + what);
        }
    }
}
