package moldau.trials.soak;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import moldau.trials.past.TopicPast;
import moldau.trials.soak.FaultSchedule.Outage;
import moldau.trials.torture.Cluster.Broker;
import moldau.trials.torture.Fault;
import org.apache.kafka.clients.producer.internals.TransactionManager;
import org.slf4j.LoggerFactory;

/// The course of a soak test. It consists of rounds, and each round has one fault. The first round runs on the previous
/// release, and each of the next three upgrades a node before its fault. The loads that need the new release follow.
public final class Soak {
    private static final int LAST_UPGRADE_ROUND = 1 + SoakCluster.NODES;
    private static final int ROUNDS_MIN = LAST_UPGRADE_ROUND + FaultSchedule.FINAL_ROUNDS;

    private final Options options;
    private final SoakCluster cluster;
    private final SoakReport report;
    private final FaultSchedule schedule;
    private final ResourceWatch resources;
    private final List<SoakLoad> loads = new ArrayList<>();
    private final Map<Fault, Integer> faults = new TreeMap<>();
    private Duration longestRecovery = Duration.ZERO;

    /// @param directory an empty directory for the nodes, their logs and the samples
    /// @param current the clone or package under test
    /// @param previous the clone or package of the previous release
    /// @param interval the time between the beginnings of two faults
    record Options(Path directory, Path current, Path previous, int minutes, Duration interval, long seed) {
        static Options parse(String[] words) {
            if (words.length != 6) throw new IllegalArgumentException("expected six arguments");
            var options = new Options(Path.of(words[0]), Path.of(words[1]), Path.of(words[2]),
                    Integer.parseInt(words[3]), Duration.ofSeconds(Integer.parseInt(words[4])),
                    Long.parseLong(words[5]));
            if (options.interval.toSeconds() < 5) throw new IllegalArgumentException("SECONDS must be at least 5");
            if (options.rounds() < ROUNDS_MIN) {
                throw new IllegalArgumentException("MINUTES must leave time for at least " + ROUNDS_MIN + " faults");
            }
            return options;
        }

        int rounds() {
            return (int) Duration.ofMinutes(minutes).dividedBy(interval);
        }
    }

    private Soak(Options options, SoakCluster cluster, SoakReport report) {
        this.options = options;
        this.cluster = cluster;
        this.report = report;
        this.schedule = new FaultSchedule(cluster.nodes, options.rounds(), options.interval(), options.seed());
        this.resources = new ResourceWatch(options.directory());
    }

    /// Exits with status 1 if a goal is missed, and with status 2 if the arguments are wrong.
    public static void main(String[] words) throws Exception {
        Options options;
        try {
            options = Options.parse(words);
        } catch (IllegalArgumentException e) {
            System.err.println("soak: " + e.getMessage());
            System.exit(2);
            return;
        }
        Path directory = Files.createDirectories(options.directory());
        var report = new SoakReport(System.out);
        report.event("%d faults in %d minutes, seed %d; logs and samples are in %s"
                .formatted(options.rounds(), options.minutes(), options.seed(), directory));
        logClientsTo(directory.resolve("clients.log"));
        var cluster = new SoakCluster(directory, options.current(), options.previous(), options.minutes());
        Runtime.getRuntime().addShutdownHook(new Thread(cluster::close));
        try {
            new Soak(options, cluster, report).run();
        } finally {
            report.print();
        }
        if (!report.hasPassed()) cluster.keepData();
        // The clients of a load that hangs would keep this process alive.
        System.exit(report.hasPassed() ? 0 : 1);
    }

    /// Apache Kafka's clients log to the standard output.
    private static void logClientsTo(Path file) throws IOException {
        System.setOut(new PrintStream(file.toFile()));
        // A transactional producer logs thousands of lines a second while its coordinator is down.
        ((Logger) LoggerFactory.getLogger(TransactionManager.class)).setLevel(Level.WARN);
    }

    private void run() {
        report.add("faults", attempt(this::runRounds));
        // The records are checked after a miss too, because a loss matters more than whatever else went wrong.
        for (SoakLoad each : loads) each.stopSending();
        for (SoakLoad each : loads) report.add(each.name, attempt(each::verify));
        report.add("nodes", attempt(cluster::verify));
        resources.outcomes().forEach(report::add);
    }

    private static SoakOutcome attempt(Callable<SoakOutcome> part) {
        try {
            return part.call();
        } catch (Exception | AssertionError e) {
            e.printStackTrace(System.out);
            return new SoakOutcome("did not finish", List.of(e.toString()));
        }
    }

    private SoakOutcome runRounds() throws Exception {
        // Seeds that are even begin with a generated past.
        List<TopicPast> old = options.seed() % 2 == 0 ? cluster.nodes.age(options.seed(), PastLoad::addTo) : List.of();
        cluster.start();
        if (!old.isEmpty()) loads.add(new PastLoad(cluster, old));
        startLoadsOfPreviousRelease();
        awaitProgress();
        long beganNanos = System.nanoTime();
        for (int round = 1; round <= options.rounds(); round++) {
            if (round > 1 && round <= LAST_UPGRADE_ROUND) upgrade(round - 1);
            if (round == LAST_UPGRADE_ROUND) startLoadsOfNewRelease();
            if (round == Math.max(LAST_UPGRADE_ROUND, options.rounds() / 2)) raiseFeatures();
            // A round that took too long on a busy machine delays the next fault, but no fault is left out.
            Thread.sleep(options.interval().multipliedBy(round).minusNanos(System.nanoTime() - beganNanos));
            cluster.awaitHealthy();
            if (round > LAST_UPGRADE_ROUND) resources.sample(cluster.nodes.members());
            inject(round, round > LAST_UPGRADE_ROUND ? schedule.next(round) : schedule.nextDuringUpgrade());
        }
        return new SoakOutcome("%d in %.0f minutes, all loads went on after at most %d s: %s".formatted(
                options.rounds(), (System.nanoTime() - beganNanos) / 60e9, longestRecovery.toSeconds(), faults),
                List.of());
    }

    private void startLoadsOfPreviousRelease() throws Exception {
        var seeds = new Random(options.seed());
        loads.add(new GroupLoad(cluster, options.interval()));
        loads.add(new TransactionLoad(cluster, seeds.nextLong()));
        loads.add(new QueueLoad(cluster, seeds.nextLong()));
        loads.add(new TierLoad(cluster, seeds.nextLong()));
        loads.add(new CompactionLoad(cluster, seeds.nextLong()));
    }

    private void upgrade(int node) throws Exception {
        cluster.upgrade(node);
        awaitProgress();
        report.event("node " + node + " is upgraded");
    }

    private void startLoadsOfNewRelease() throws Exception {
        loads.add(new MirrorLoad(cluster));
        loads.add(new BalancerLoad(cluster));
        loads.add(new UndeleteLoad(cluster));
        loads.add(new HttpLoad(cluster));
        awaitProgress();
        report.event("the mirror, the balancer, undelete and HTTP are in use");
    }

    /// The last step of the upgrade also makes the quorum dynamic. The controllers then connect to each other without
    /// proxies, so this step waits for the middle of the test, and the faults of those proxies come before it.
    private void raiseFeatures() throws Exception {
        cluster.raiseFeatures();
        schedule.leaveOutQuorumProxies();
        report.event("the metadata version and the features are raised");
    }

    private void inject(int round, Outage outage) throws Exception {
        Broker victim = cluster.nodes.broker(outage.node());
        report.event("fault " + round + ": " + outage);
        outage.fault().begin(cluster.nodes, victim);
        Thread.sleep(outage.length());
        outage.fault().end(cluster.nodes, victim);
        faults.merge(outage.fault(), 1, Integer::sum);
        long endedNanos = System.nanoTime();
        cluster.awaitHealthy();
        Duration inSync = Duration.ofNanos(System.nanoTime() - endedNanos);
        String slowest = awaitProgress();
        Duration recovery = Duration.ofNanos(System.nanoTime() - endedNanos);
        report.event("  in sync after %d s, all loads went on after %d s, the last was %s"
                .formatted(inSync.toSeconds(), recovery.toSeconds(), slowest));
        if (recovery.compareTo(longestRecovery) > 0) longestRecovery = recovery;
    }

    /// Waits until every counter of every load has grown, and returns the name of the last one.
    private String awaitProgress() throws InterruptedException {
        var waiting = new TreeMap<>(counters());
        var grown = new ArrayList<String>();
        Polling.until(() -> "progress of " + waiting.keySet(), () -> {
            cluster.requireRunning();
            counters().forEach((name, now) -> {
                if (now > waiting.getOrDefault(name, Long.MAX_VALUE)) grown.add(name);
            });
            grown.forEach(waiting::remove);
            return waiting.isEmpty();
        });
        return grown.getLast();
    }

    private Map<String, Long> counters() {
        var all = new TreeMap<String, Long>();
        for (SoakLoad load : loads) {
            load.requireAlive();
            load.progress().forEach((name, count) -> all.put(load.name + ": " + name, count));
        }
        return all;
    }
}
