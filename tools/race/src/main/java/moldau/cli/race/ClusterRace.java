package moldau.cli.race;

import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import moldau.base.fault.Malformed;
import moldau.cli.race.ClusterRounds.Side;
import moldau.cli.race.generator.LoadGenerator;
import moldau.cli.race.generator.Traffic;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.wire.batch.Codec;

/// Measures clusters under what production runs: three replicas, `acks=all`, idempotent producers, and a consumer that
/// reads along. The last cluster is the reference, and latencies are compared at a rate at which it does not queue.
final class ClusterRace {
    /// The length of the cold-start measurement, in normal runs. With the default run length, that is one minute.
    private static final int COLD_RUNS = 6;

    private interface Opener {
        LoadedCluster open() throws IOException, InterruptedException;
    }

    private interface Step {
        void run() throws IOException, InterruptedException;
    }

    private interface Running<L> {
        ClusterRun run(L load, long nanos) throws IOException, InterruptedException;
    }

    private final List<Opener> contenders;
    private final ClusterOptions options;
    private final RaceResults results;
    private final ClusterRounds rounds;
    private final List<LoadedCluster> clusters = new ArrayList<>();
    /// The reference cluster's maximum throughput in MB/s, keyed by whether the brokers flush each write.
    private final Map<Boolean, Double> highestRates = new HashMap<>();
    /// The reference cluster's [UnqueuedRate] in MB/s, keyed by whether the brokers flush each write.
    private final Map<Boolean, Double> unqueuedRates = new HashMap<>();

    private ClusterRace(List<Opener> contenders, Race.Size size, ClusterOptions options, RaceResults results) {
        this.contenders = contenders;
        this.options = options;
        this.results = results;
        rounds = new ClusterRounds(size, options.seconds() * 1_000_000_000L, results);
    }

    /// Compares three nodes of Moldau with three of Apache Kafka, all on this machine.
    static ClusterRace besideApache(RaceFolder folder, PeerJars peers, Race.Size size, ClusterOptions options,
            RaceResults results) {
        return new ClusterRace(List.of(starting(RaceReport.MOLDAU, folder, NodeSoftware.moldau()),
                starting(Benchmark.Rival.BROKER.peer, folder, NodeSoftware.apache(peers))), size, options, results);
    }

    private static Opener starting(String name, RaceFolder folder, NodeSoftware software) {
        return () -> LoadedCluster.started(name, folder, software);
    }

    /// Loads the clusters that `--brokers` names.
    static ClusterRace ofBrokers(Race.Size size, ClusterOptions options, RaceResults results) {
        return new ClusterRace(options.brokers().stream()
                .<Opener>map(each -> () -> LoadedCluster.at(each)).toList(), size, options, results);
    }

    void run() throws IOException, InterruptedException {
        if (!options.startsClusters()) results.leaveOut("the brokers' CPU", "it is out of reach with --brokers");
        try {
            if (!attempt("cluster", this::openClusters)) return;
            for (ClusterLoad each : options.loads()) attempt(each.id, () -> run(each));
        } finally {
            closeClusters();
        }
    }

    private boolean attempt(String id, Step step) throws InterruptedException {
        try {
            step.run();
            return true;
        } catch (IOException | Refused | Unreachable | Malformed e) {
            results.fail(id, e.getMessage());
            return false;
        }
    }

    private void openClusters() throws IOException, InterruptedException {
        for (Opener each : contenders) clusters.add(each.open());
    }

    private void closeClusters() throws IOException {
        while (!clusters.isEmpty()) clusters.removeLast().close();
    }

    private void run(ClusterLoad load) throws IOException, InterruptedException {
        switch (load) {
            case RATE -> highestRate(false);
            case LATENCY -> latencies(false);
            case FLUSH -> latencies(true);
            case LZ4 -> saturate("JSON in batches of lz4", Traffic.json(Codec.LZ4), false);
            case ZSTD -> saturate("JSON in batches of zstd", Traffic.json(Codec.ZSTD), false);
            case BACKLOG -> backlog();
            case QUIET -> quiet();
            case CONNECTIONS -> saturate("1,000 connections and partitions, batches of 1 KB", Traffic.CROWD, false);
            case COLD -> cold();
        }
    }

    /// Returns the reference's highest rate in MB/s, which is measured when it is first needed. Flushing has a rate of
    /// its own, because a latency above the rate that a cluster sustains says only how long the run was.
    private double highestRate(boolean flushes) throws IOException, InterruptedException {
        if (!highestRates.containsKey(flushes)) {
            RaceLine rate = saturate(kilobytes(flushes), Traffic.KILOBYTES, flushes).getFirst();
            highestRates.put(flushes, RaceLine.median(rate.theirs().isEmpty() ? rate.ours() : rate.theirs()));
        }
        return highestRates.get(flushes);
    }

    private double unqueuedRate(boolean flushes) throws IOException, InterruptedException {
        if (!unqueuedRates.containsKey(flushes)) {
            double highest = highestRate(flushes);
            long nanos = options.seconds() * 1_000_000_000L;
            try (var load = new TopicLoad(clusters.getLast(), Traffic.KILOBYTES, flushes)) {
                unqueuedRates.put(flushes, UnqueuedRate.find(highest,
                        rate -> load.run(rate * 1e6, nanos).delivered().toConsumer().percentileMs(500)));
            }
        }
        return unqueuedRates.get(flushes);
    }

    private static String kilobytes(boolean flushes) {
        return "1 KB records on 100 partitions" + (flushes ? ", flushed" : "");
    }

    private static String at(double megabytesPerSecond) {
        return "at " + RaceLine.number(megabytesPerSecond) + " MB/s";
    }

    private List<RaceLine> saturate(String name, Traffic traffic, boolean flushes)
            throws IOException, InterruptedException {
        return measure(name, cluster -> new TopicLoad(cluster, traffic, flushes),
                (load, nanos) -> ClusterRun.ofHighestRate(load.run(LoadGenerator.HIGHEST_RATE, nanos)));
    }

    private void latencies(boolean flushes) throws IOException, InterruptedException {
        double rate = unqueuedRate(flushes);
        measure(kilobytes(flushes) + ", " + at(rate), cluster -> new TopicLoad(cluster, Traffic.KILOBYTES, flushes),
                (load, nanos) -> ClusterRun.ofFixedRate(load.run(rate * 1e6, nanos)));
    }

    private void quiet() throws IOException, InterruptedException {
        if (!options.startsClusters()) {
            results.leaveOut(ClusterLoad.QUIET.id, "it measures only the brokers' CPU");
            return;
        }
        String name = QuietLoad.RECORDS_PER_SECOND + " records a second on 3 partitions";
        RaceLine alone = measure(name, cluster -> new QuietLoad(cluster, 0), QuietLoad::run).getFirst();
        RaceLine beside = measure(
                name + String.format(Locale.ROOT, ", beside %,d quiet ones", QuietLoad.QUIET_PARTITIONS),
                cluster -> new QuietLoad(cluster, QuietLoad.QUIET_PARTITIONS), QuietLoad::run).getFirst();
        // The ratio is NaN if a cluster used too little CPU to measure, so there is no baseline to divide by.
        if (Double.isNaN(alone.ratio())) return;
        results.add(beside.dividedBy(alone, beside.name() + ", divided by that without them"));
    }

    private void backlog() throws IOException, InterruptedException {
        if (options.backlogBytes() == 0) {
            results.leaveOut(ClusterLoad.BACKLOG.id, "give --backlog a size that the brokers' page caches cannot hold");
            return;
        }
        double rate = unqueuedRate(false);
        measure("a backlog of " + options.backlogBytes() / 1_000_000 + " MB beside producers " + at(rate),
                cluster -> new BacklogLoad(cluster, options.backlogBytes()),
                (load, nanos) -> load.run(rate * 1e6, nanos));
    }

    private void cold() throws IOException, InterruptedException {
        if (!options.startsClusters()) {
            results.leaveOut(ClusterLoad.COLD.id, "the race restarts no cluster that --brokers names");
            return;
        }
        int seconds = COLD_RUNS * options.seconds();
        // The run must fit into one topic, because the JIT compilers would work unmeasured while a full topic is
        // replaced.
        double rate = Math.min(unqueuedRate(false), 0.9 * TopicLoad.TOPIC_BYTES_MAX / 1e6 / seconds);
        List<Side> sides = clusters.stream().map(each -> side(each.name(), each, (cluster, nanos) -> {
            try (var load = new TopicLoad(cluster, Traffic.KILOBYTES, false)) {
                load.restartBrokers();
                return ClusterRun.ofColdBrokers(load.run(rate * 1e6, nanos));
            }
        })).toList();
        rounds.measureCold("the first " + seconds + " s after a restart, " + at(rate), sides, seconds * 1_000_000_000L);
    }

    private <L extends Closeable> List<RaceLine> measure(String name, Function<LoadedCluster, L> loadOf,
            Running<L> running) throws IOException, InterruptedException {
        try (L ours = loadOf.apply(clusters.getFirst());
                L theirs = clusters.size() > 1 ? loadOf.apply(clusters.getLast()) : null) {
            var sides = new ArrayList<>(List.of(side(clusters.getFirst().name(), ours, running)));
            if (theirs != null) sides.add(side(clusters.getLast().name(), theirs, running));
            return rounds.measureWarm(name, sides);
        }
    }

    /// A failure names the cluster in which it happened.
    private static <L> Side side(String name, L load, Running<L> running) {
        return new Side(name, nanos -> {
            try {
                return running.run(load, nanos);
            } catch (IOException | Refused | Unreachable | Malformed e) {
                throw new IOException(name + ": " + e.getMessage(), e);
            }
        });
    }
}
