package moldau.trials.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import moldau.broker.logging.LogLevels;
import moldau.broker.logging.LogProvider;
import moldau.wire.message.Api;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A few seeds of the shape `everything`. More run with `./moldau simulate swarm --shape everything`.
class EverythingTest {
    /// One broker; two brokers that keep one replica; a queue without settings; four brokers that keep three.
    private static final List<Long> SEEDS = List.of(0x0L, 0x4L, 0x2L, 0x3L);
    /// A run that holds proves nothing about a feature that it did not use.
    private static final List<String> EXERCISED = List.of(
            "an object was uploaded", "an object was read", "an object was deleted",
            "a call to the object store failed", "records were deleted", "the start of a log rose",
            "a job was done", "a delayed job was done", "a job came from remote storage", "a dead letter was read",
            "a dead letter was read from the broker's topic",
            "a client was throttled", "a transaction with offsets was committed",
            "a transaction with offsets was aborted", "fault " + FaultKind.CUT_POWER.code(),
            "fault " + FaultKind.FILL_DISK.code(), "fault " + FaultKind.REPLICATE.code(),
            "fault " + FaultKind.STALL_STORE.code());

    private static final List<String> REPLAYED = List.of("__consumer_offsets", "__transaction_state",
            "__share_group_state", "a queue", "producers", "the metadata", "the controller", "a snapshot", "the tier");

    @BeforeAll
    static void quiet() {
        LogProvider.install();
        LogLevels.ofProcess().silence();
    }

    private static Report run(long seed) {
        return Simulation.run(Plan.of(seed, Profile.drawn(seed, Profile.Shape.everything(seed))));
    }

    @Test
    @Tag("long")
    void everyPromiseIsKeptWithEveryFeatureInUse() {
        var unused = new TreeSet<>(EXERCISED);
        REPLAYED.forEach(each -> unused.add("a replay of " + each + " was compared"));
        var unsent = EnumSet.of(Api.JOIN_GROUP, Api.CONSUMER_GROUP_HEARTBEAT, Api.TXN_OFFSET_COMMIT);

        for (long seed : SEEDS) {
            Report report = run(seed);
            assertTrue(report.held(), () -> "./moldau simulate run " + seed + " --shape everything\n" + report);
            unused.removeAll(report.reached().keySet());
            unsent.removeAll(report.requests().keySet());
        }

        assertEquals(Set.of(), unused, "what never happened");
        assertEquals(Set.of(), unsent, "requests that were never sent");
    }

    /// One broker, and four brokers with two disks each, whose group has offsets in an open transaction at a deletion.
    /// In the next two seeds, a power failure takes the topic id of a replica. In the last, a classic group becomes a
    /// consumer group while its topic is deleted.
    @Test
    @Tag("long")
    void topicsThatAreDeletedByMistakeComeBackWhole() {
        for (long seed : List.of(0x0L, 0xaL, 0x36f354L, 0x36f356L, 0xd303db1245b904L)) {
            Report report = Simulation.run(Plan.of(seed, Profile.drawn(seed, Profile.Shape.undeleting(seed))));

            assertTrue(report.held(), () -> "./moldau simulate run " + seed + " --shape undeleting\n" + report);
            assertTrue(report.reached().containsKey("a topic was undeleted"));
        }
    }

    /// A running broker loses its active segment, and a second fault of its files stops it cleanly. The controller then
    /// elects it from the eligible replicas, before it has reported the loss.
    @Test
    @Tag("long")
    void aBrokerThatIsElectedWithMissingFilesLosesNoRecord() {
        long seed = 0xa15001220L;

        Report report = Simulation.run(
                Plan.of(seed, Profile.drawn(seed, Profile.Shape.everything(seed))).withPast(true).thorough());

        assertTrue(report.held(),
                () -> "./moldau simulate run " + seed + " --shape everything --thorough yes\n" + report);
    }

    @Test
    @Tag("long")
    void theSamePlanIsTheSameRun() {
        assertEquals(run(SEEDS.getLast()).fingerprint(), run(SEEDS.getLast()).fingerprint());
    }
}
