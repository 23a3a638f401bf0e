package moldau.trials.scale;

import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import moldau.base.settings.Settings;
import moldau.base.sim.Costs;
import moldau.base.sim.SimHost;
import moldau.base.sim.Universe;
import moldau.base.sim.Weather;
import moldau.client.config.AdminSettings;
import moldau.client.net.Links;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.PartitionImage;
import moldau.state.cluster.TopicImage;
import moldau.wire.Errors;
import moldau.wire.message.CreateTopicsRequest;
import moldau.wire.message.CreateTopicsResponse;
import moldau.wire.message.Response;

/// Takes a large cluster through what operators wait for, and tells how long each step took in simulated time. The
/// work of the real classes counts as it is measured ([Costs]); that of the kernel and the disks is not in it.
public final class ScaleTrial {
    private static final long MILLISECOND = 1_000_000;
    private static final long SECOND = 1_000 * MILLISECOND;
    private static final long PATIENCE_NANOS = 600 * SECOND;
    private static final int REST_SECONDS = 5;
    private static final int PARTITIONS_A_TOPIC = 100;
    /// A controller takes 10,000 records for one request.
    private static final int TOPICS_A_REQUEST = 50;
    private static final short REPLICAS = 3;

    private final Universe universe = new Universe(1, Weather.CALM);
    private final Costs costs = new Costs(ManagementFactory.getThreadMXBean()::getCurrentThreadCpuTime);
    private final LargeCluster cluster;
    private final int topics;
    private final Consumer<String> report;
    private final Links admin;

    /// @param report takes each finding, as a row of a table
    public ScaleTrial(int brokers, int partitions, int loops, Consumer<String> report) {
        if (brokers <= REPLICAS || partitions < PARTITIONS_A_TOPIC) {
            throw new IllegalArgumentException("it takes more than " + REPLICAS + " brokers, and at least "
                    + PARTITIONS_A_TOPIC + " partitions");
        }
        this.cluster = new LargeCluster(universe, brokers, loops);
        this.topics = partitions / PARTITIONS_A_TOPIC;
        this.report = report;
        var settings = Map.of("bootstrap.servers", cluster.address(cluster.brokerIds().getLast()).toString(),
                "request.timeout.ms", "" + PATIENCE_NANOS / MILLISECOND);
        this.admin = Links.of(universe.host("admin").boot(1), Settings.parse(AdminSettings.TABLE, settings).orThrow(),
                PATIENCE_NANOS / MILLISECOND);
    }

    /// @param restarts how many brokers are restarted, one after the other
    public void run(int restarts) {
        IntStream.rangeClosed(1, LargeCluster.CONTROLLERS).forEach(cluster::start);
        cluster.brokerIds().forEach(cluster::start);
        await("the cluster forms", cluster::allServe);
        // Until here classes were loaded, which no running node pays for.
        universe.charge(costs);
        fill();
        rest();
        spread();
        brokerDies();
        for (int id : cluster.brokerIds().subList(0, Math.min(restarts, cluster.brokerIds().size()))) restart(id);
        controllerDies();
    }

    private void fill() {
        long beganNanos = universe.nowNanos();
        for (int first = 0; first < topics; first += TOPICS_A_REQUEST) {
            var made = create(IntStream.range(first, Math.min(topics, first + TOPICS_A_REQUEST))
                    .mapToObj(each -> "t" + each).toList(), PARTITIONS_A_TOPIC);
            await("topics are made", made::isDone);
            checkMade(made.join());
        }
        awaitKnown("all know all topics", image -> image.topics().size() == topics);
        tookSince("making " + topics * PARTITIONS_A_TOPIC + " partitions of " + REPLICAS + " replicas", beganNanos);
    }

    private CompletableFuture<Response> create(List<String> names, int partitions) {
        return admin.ask(admin.bootstrap().getFirst(), CreateTopicsRequest.DEFAULT
                .withTimeoutMs((int) (PATIENCE_NANOS / MILLISECOND))
                .withTopics(names.stream().map(each -> CreateTopicsRequest.Topic.DEFAULT.withName(each)
                        .withNumPartitions(partitions).withReplicationFactor(REPLICAS)).toList()));
    }

    static void checkMade(Response answer) {
        for (var each : ((CreateTopicsResponse) answer).topics()) {
            if (each.errorCode() != Errors.NONE) throw new IllegalStateException("a topic was not made: " + each);
        }
    }

    private void rest() {
        universe.run(REST_SECONDS * SECOND);
        List<SimHost> brokers = cluster.brokerIds().stream().map(cluster::host).toList();
        List<SimHost> controller = List.of(cluster.host(cluster.activeController()));
        Usage ofBrokers = usage(brokers);
        Usage ofController = usage(controller);
        universe.run(REST_SECONDS * SECOND);
        row("a broker at rest", usage(brokers).rateSince(ofBrokers));
        row("the active controller at rest", usage(controller).rateSince(ofController));
    }

    /// Of the average host.
    private record Usage(double cpuNanos, double sentBytes) {
        String rateSince(Usage before) {
            return String.format(Locale.ROOT, "%.2f %% of a core, sends %.1f KB/s",
                    100 * (cpuNanos - before.cpuNanos) / SECOND / REST_SECONDS,
                    (sentBytes - before.sentBytes) / 1000 / REST_SECONDS);
        }
    }

    private Usage usage(List<SimHost> hosts) {
        return new Usage(average(hosts, costs::spentNanos), average(hosts, SimHost::sentBytes));
    }

    private static double average(List<SimHost> hosts, ToLongFunction<SimHost> figure) {
        return hosts.stream().mapToLong(figure).average().orElseThrow();
    }

    private void spread() {
        long beganNanos = universe.nowNanos();
        create(List.of("news"), 1);
        awaitKnown("all know a new topic", image -> image.topic("news") != null);
        tookSince("a new topic is known to every broker", beganNanos);
    }

    private void brokerDies() {
        int id = cluster.brokerIds().get(cluster.brokerIds().size() / 2);
        long beganNanos = universe.nowNanos();
        cluster.kill(id);
        awaitKnown("others lead", image -> all(image, each -> each.hasLeader() && each.leader() != id));
        tookSince("a broker is killed: all know the new leaders", beganNanos);
        beganNanos = universe.nowNanos();
        cluster.start(id);
        awaitInSync(id);
        tookSince("it is started: all its replicas are in sync", beganNanos);
    }

    private void restart(int id) {
        long beganNanos = universe.nowNanos();
        cluster.stop(id);
        await("a broker stops", () -> !cluster.runs(id));
        cluster.start(id);
        awaitInSync(id);
        tookSince("broker " + id + " is restarted in good order, until it is in sync", beganNanos);
    }

    private void awaitInSync(int id) {
        await("a broker serves", cluster::allServe);
        awaitKnown("all replicas are in sync",
                image -> image.isActive(id) && all(image, each -> each.isr().size() == REPLICAS));
    }

    private void controllerDies() {
        long beganNanos = universe.nowNanos();
        cluster.kill(cluster.activeController());
        create(List.of("after"), 1);
        awaitKnown("another controller makes a topic", image -> image.topic("after") != null);
        tookSince("the active controller is killed: the next topic is known to all", beganNanos);
    }

    private static boolean all(ClusterImage image, Predicate<PartitionImage> fact) {
        for (var each : image.topics()) {
            TopicImage topic = each.getValue();
            for (int i = 0; i < topic.partitionCount(); i++) if (!fact.test(topic.partition(i))) return false;
        }
        return true;
    }

    private void awaitKnown(String what, Predicate<ClusterImage> fact) {
        await(what, () -> cluster.allKnow(fact));
    }

    /// Looks ever more seldom, so that a time is a twentieth too long at most.
    private void await(String what, BooleanSupplier condition) {
        for (long waitedNanos = 0; !condition.getAsBoolean(); ) {
            if (waitedNanos > PATIENCE_NANOS) throw new IllegalStateException("it does not come about that " + what);
            long stepNanos = Math.max(MILLISECOND / 10, waitedNanos / 20);
            universe.run(stepNanos);
            waitedNanos += stepNanos;
        }
    }

    private void tookSince(String what, long beganNanos) {
        row(what, String.format(Locale.ROOT, "%.3f s", (double) (universe.nowNanos() - beganNanos) / SECOND));
    }

    private void row(String what, String figure) {
        report.accept("| " + what + " | " + figure + " |");
    }
}
