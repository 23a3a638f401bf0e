package moldau.trials.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import moldau.base.sim.Chance;
import moldau.base.sim.Universe;
import moldau.base.sim.Weather;
import moldau.broker.logging.LogLevels;
import moldau.broker.logging.LogProvider;
import moldau.state.cluster.PartitionImage;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Every write waits for the disks, so trouble with all of them must only make writes slower: no other broker would
/// lead better. Three brokers have their default timeouts, a producer writes all the time, and the time is virtual.
@Tag("long")
class SlowDisksTest {
    private static final long MILLISECOND = 1_000_000L;
    private static final long SECOND = 1000 * MILLISECOND;
    private static final int PARTITIONS = 6;
    private static final long SEED = 1;

    private final Universe universe = new Universe(SEED, Weather.CALM);
    private final Chance chance = new Chance(SEED, "stalls", 0);
    private Cluster cluster;
    private TopicWriter writer;
    private boolean isWriting = true;
    private int firstEpochs;

    @BeforeAll
    static void quiet() {
        LogProvider.install();
        LogLevels.ofProcess().silence();
    }

    /// @param isCombined whether the brokers are also the controllers, whose log then is on the same slow disks
    private void start(boolean isCombined) {
        var shape = new Profile.Shape(3, 3, isCombined, 1, false, false, false, false, Focus.FAILOVER);
        Profile like = Profile.drawn(1, shape);
        var storage = new Profile.Storage(1, PARTITIONS, 3, 2, true, 1 << 20, 600_000);
        var profile = new Profile(shape, storage, like.load(), like.troubles(), Weather.CALM, 1);
        Stage stage = Stage.of(universe, Plan.of(1, profile), Cluster.bootstrap(shape), Trace.NONE);
        cluster = new Cluster(stage);
        cluster.machines().forEach(each -> each.restartAs(Disguise.NONE, false));
        await(() -> cluster.machines().stream().allMatch(Machine::isReady));
        new Founder(stage).start();
        universe.run(FailoverProfile.WARM_NANOS);
        writer = new TopicWriter(stage, Stage.topic(0), 1024);
        writer.start(() -> {
            for (int each = 0; each < PARTITIONS; each++) writer.send(each, null, 0, List.of());
            return isWriting;
        });
        universe.run(6 * SECOND);
        firstEpochs = leaderEpochs();
    }

    @ParameterizedTest
    @CsvSource({"false, 50", "true, 50", "false, 700", "true, 700"})
    void disksThatBecomeSlowMoveNoLeader(boolean isCombined, int flushMs) {
        start(isCombined);

        cluster.machines().forEach(each -> each.host().lagDisks(flushMs * MILLISECOND));
        universe.run(40 * SECOND);

        assertEquals(0, leaderChangesInTheEnd());
    }

    /// A storage service that all nodes share does not stall or recover for all of them in the same moment.
    @ParameterizedTest
    @CsvSource({"false, 3", "true, 3", "false, 6", "true, 6", "false, 12", "true, 12"})
    void stallsOfAllDisksMoveNoLeader(boolean isCombined, int seconds) {
        start(isCombined);

        for (int round = 0; round < 6; round++) {
            for (Machine each : cluster.machines()) {
                long lastsNanos = seconds * SECOND + chance.below(500) * MILLISECOND;
                universe.after(chance.below(500) * MILLISECOND, () -> each.host().stallFor(lastsNanos));
            }
            universe.run((seconds + 3 + chance.below(10)) * SECOND);
        }

        assertEquals(0, leaderChangesInTheEnd());
    }

    /// The first stall looks like the failure of one disk, and its broker hands over.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void stallsThatWanderFromDiskToDiskMoveLeadersOnce(boolean isCombined) {
        start(isCombined);

        for (int round = 0; round < 36; round++) {
            cluster.brokers().get(round % 3).host().stallFor(3 * SECOND + chance.below(2_000) * MILLISECOND);
            universe.run((6 + chance.below(4)) * SECOND);
        }

        int changes = leaderChangesInTheEnd();
        assertTrue(changes <= PARTITIONS / 3, changes + " changes of a leader");
    }

    /// Also waits until all records are acknowledged, and all replicas are in sync.
    private int leaderChangesInTheEnd() {
        cluster.machines().forEach(each -> each.host().healDisks());
        universe.run(10 * SECOND);
        isWriting = false;
        await(writer::isDone);
        int changes = leaderEpochs() - firstEpochs;
        await(() -> partitions().stream().allMatch(each -> each.isr().size() == 3));
        return changes;
    }

    private int leaderEpochs() {
        return partitions().stream().mapToInt(PartitionImage::leaderEpoch).sum();
    }

    private List<PartitionImage> partitions() {
        return IntStream.range(0, PARTITIONS).mapToObj(cluster.image().topic(Stage.topic(0))::partition).toList();
    }

    private void await(BooleanSupplier done) {
        assertTrue(universe.runUntil(done, 400 * SECOND));
    }
}
