package moldau.cli.race;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import moldau.client.Refused;
import moldau.client.Unreachable;

/// Kills one of three brokers with thousands of partitions, and measures how long it takes until each partition has
/// taken a write. Every other time, a follower is paused for a moment beforehand. It then becomes the leader of about
/// a sixth of the partitions, whose other follower is ahead of it and must truncate.
final class TruncationRace {
    static final String ID = "wide-failover";

    private static final String TOPIC = "wide";
    private static final long WARM_UP_NANOS = 8_000_000_000L;
    private static final int WARM_UP_PAUSE_MS = 200;
    /// The first writes after the pause still reach the follower, as the responses to its waiting fetches.
    private static final int WRITES_AHEAD = 3;
    private static final long COPY_NANOS_MAX = 30_000_000_000L;

    /// One system's seconds for each kind of failover, and how many partitions were truncated.
    private record Figures(List<Double> plain, List<Double> truncating, List<Double> truncated) {
        Figures() {
            this(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        }
    }

    private final RaceFolder folder;
    private final int rounds;
    private final FailoverRace.Options options;
    private final String loads;

    TruncationRace(RaceFolder folder, int rounds, FailoverRace.Options options, String loads) {
        this.folder = folder;
        this.rounds = rounds;
        this.options = options;
        this.loads = loads;
    }

    List<RaceLine> run(NodeSoftware apache) throws IOException, InterruptedException {
        Figures ours = measure(NodeSoftware.moldau());
        Figures theirs = options.hasPeer() ? measure(apache) : new Figures();
        RaceLine plain = line("a broker is killed", "s", ours.plain, theirs.plain);
        RaceLine truncating = line("the same, and followers must truncate", "s", ours.truncating, theirs.truncating);
        return List.of(plain, truncating, truncating.dividedBy(plain, "with truncations, beside the plain failover"),
                line("truncations", "partitions", ours.truncated, theirs.truncated));
    }

    private RaceLine line(String name, String unit, List<Double> ours, List<Double> theirs) {
        return new RaceLine("Failover of " + options.partitions() + " partitions", Benchmark.Rival.BROKER.peer, name,
                unit, ours, theirs, "");
    }

    private Figures measure(NodeSoftware software) throws IOException, InterruptedException {
        var figures = new Figures();
        try (var cluster = new RacedCluster(folder, software, options.hosts());
                var load = new LoadProcess(folder, ID + "-" + software.name(), loads, LoadClasses.KAFKA_MAIN)) {
            cluster.start(false);
            cluster.createTopic(TOPIC, options.partitions());
            load.open(List.of(ID, "bootstrap.servers=" + cluster.bootstrapServers(), "topic=" + TOPIC, "bytes=100"));
            for (int round = 0; round < rounds; round++) {
                figures.truncating.add(failOver(cluster, load, true));
                figures.truncated.add(Double.parseDouble(load.question(0, "truncated")));
                figures.plain.add(failOver(cluster, load, false));
            }
        } catch (Refused | Unreachable e) {
            throw new IOException("the cluster of " + software.name() + " failed: " + e.getMessage(), e);
        }
        return figures;
    }

    private double failOver(RacedCluster cluster, LoadProcess load, boolean truncates)
            throws IOException, InterruptedException {
        cluster.restartKilled();
        int controller = cluster.activeController();
        int victim = controller % RacedCluster.NODES + 1;
        int laggard = victim % RacedCluster.NODES + 1;
        load.question(0, "choose-leader " + victim);
        for (long began = System.nanoTime(); System.nanoTime() - began < WARM_UP_NANOS;) {
            load.question(0, "write-ahead");
            load.question(0, "write-all");
            Thread.sleep(WARM_UP_PAUSE_MS);
        }
        cluster.awaitInSync();
        if (truncates) {
            cluster.signal(laggard, "STOP");
            for (int i = 0; i < WRITES_AHEAD; i++) load.question(0, "write-ahead");
            awaitCopy(cluster.dataFolders().get(victim - 1), cluster.dataFolders().get(controller - 1));
        }
        long killedNanos = System.nanoTime();
        cluster.kill(victim);
        if (truncates) cluster.signal(laggard, "CONT");
        load.question(0, "write-all");
        return (System.nanoTime() - killedNanos) / 1e9;
    }

    private void awaitCopy(Path leader, Path follower) throws IOException, InterruptedException {
        long beganNanos = System.nanoTime();
        for (int i = 0; i < options.partitions(); i++) {
            Path segment = Path.of(TOPIC + "-" + i, "00000000000000000000.log");
            while (Files.size(follower.resolve(segment)) < Files.size(leader.resolve(segment))) {
                if (System.nanoTime() - beganNanos > COPY_NANOS_MAX) throw new IOException(segment + " was not copied");
                Thread.sleep(1);
            }
        }
    }
}
