package moldau.trials.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.EnumSet;
import java.util.Set;
import java.util.stream.LongStream;
import moldau.base.RareSituation;
import moldau.broker.logging.LogLevels;
import moldau.broker.logging.LogProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// One seed of each shape with a [Focus]. More run with `./moldau simulate swarm --shape NAME`.
@Tag("long")
class FocusTest {
    @BeforeAll
    static void quiet() {
        LogProvider.install();
        LogLevels.ofProcess().silence();
    }

    /// @param situations what the run must bring about, since it proves nothing otherwise
    private static Report assertHolds(Focus focus, long seed, String... situations) {
        Report report = Simulation.run(Plan.of(seed, Profile.drawn(seed, Profile.Shape.focused(focus, seed))));

        assertTrue(report.held(), report::toString);
        for (String each : situations) assertTrue(report.reached().containsKey(each), () -> each + "\n" + report);
        return report;
    }

    @Test
    void nothingIsLostWhileNodesRunAsApacheKafka() {
        assertHolds(Focus.MIGRATING, 1, "Apache Kafka led and announced the start of its disk",
                "Apache Kafka left a setting out of a snapshot", "an object was read");
    }

    @Test
    void clientsOfOtherLibrariesAreServed() {
        assertHolds(Focus.FOREIGN, 0, "a request was padded", "an early batch was refused");
    }

    @Test
    void backlogsStayWithinTheirLimits() {
        assertHolds(Focus.BACKLOGGED, 2, "a replica waited for its throttle", "a dead letter was read");
    }

    @Test
    void everyFeatureRecoversFromFullDisks() {
        assertHolds(Focus.FILLING, 0, "fault " + FaultKind.FILL_DISK.code(), "a transaction was aborted",
                "a topic was deleted in haste");
    }

    @Test
    void writesGoOnSoonAfterASingleFault() {
        long seed = LongStream.iterate(0, each -> each + 1).filter(each -> {
            Plan plan = Plan.of(each, Profile.drawn(each, Profile.Shape.focused(Focus.FAILOVER, each)));
            return plan.profile().shape().combined() && plan.faults().getFirst().kind() == FaultKind.CUT_POWER;
        }).findFirst().orElseThrow();

        assertHolds(Focus.FAILOVER, seed, "a replica was out of sync");
    }

    @Test
    void aLeaderWithASlowNetworkIsReplacedAlthoughItsWritesArriveInBursts() {
        assertHolds(Focus.FAILOVER, 0x319dfee784be70L, "fault " + FaultKind.DELAY.code());
        assertHolds(Focus.FAILOVER, 0x319dfee784bef2L, "fault " + FaultKind.DELAY.code());
    }

    @Test
    void hiccupsChangeNoLeader() {
        assertHolds(Focus.JITTERY, 0, "fault " + FaultKind.PAUSE.code());
    }

    /// The rarer situations need more seeds, and a large swarm checks them.
    @Test
    void thePartitionProtocolMeetsItsRareSituations() {
        var unreached = EnumSet.of(RareSituation.FOLLOWER_LAGS, RareSituation.PROPOSAL_IS_REPEATED,
                RareSituation.MINIMUM_CHANGES_DURING_PROPOSAL, RareSituation.LOST_LOG_ENDS_EPOCH,
                RareSituation.ELIGIBLE_LEADER_IS_ELECTED, RareSituation.LONGER_LOG_BEATS_LAST_LEADER);

        for (long seed = 0; seed < 100 && !unreached.isEmpty(); seed++) {
            Report report = assertHolds(Focus.PROTOCOL, seed);
            unreached.removeIf(each -> report.reached().containsKey(each.name()));
        }

        assertEquals(Set.of(), unreached);
    }

    /// The seed's fault is drawn to last a minute, far beyond the end of all faults.
    @Test
    void anOperatorUnregistersABrokerInTimeForTheElections() {
        long seed = 0xa15001b9dL;

        Report report = Simulation.run(
                Plan.of(seed, Profile.drawn(seed, Profile.Shape.focused(Focus.PROTOCOL, seed))).thorough());

        assertTrue(report.held(), report::toString);
        assertTrue(report.reached().containsKey("all partitions were led without an unregistered broker"));
    }

    @Test
    void aReplicaLosesItsOpenFilesAgainBeforeItsReturnIsReported() {
        assertHolds(Focus.PROTOCOL, 0xcbad565e2319L, "fault " + FaultKind.DELETE_OPEN_FILES.code());
    }

    @Test
    void nothingIsLostWhileHostsMove() {
        assertHolds(Focus.HOSTS, 0, "an address passed to another cluster", "fault " + FaultKind.LOSE_NAMES.code(),
                "fault " + FaultKind.SILENCE_CONNECTION.code());
    }

    @ParameterizedTest
    @EnumSource
    void aClusterSoonGetsOverAnIncidentOfItsHosts(HostsProfile.Incident incident) {
        long seed = LongStream.iterate(0, each -> each + 1).filter(each -> HostsProfile.Incident.of(each) == incident)
                .findFirst().orElseThrow();

        Report report = assertHolds(Focus.RECONNECTING, seed);

        assertEquals(report.plan().faults().size(), report.done().size(), report::toString);
    }

    @Test
    void noSettingOrClientHaltsANode() {
        assertHolds(Focus.WILD, 12, "a wild setting was taken", "a faulty client was refused",
                "fault " + FaultKind.CROWD.code());
    }

    @Test
    void anOldClusterWorksOn() {
        assertHolds(Focus.OLD, 2, "the cluster has aged", "a sequence wrapped",
                "fault " + FaultKind.LEAP_CLOCKS.code());
    }

    @Test
    void anUncleanElectionLosesOnlyWhatNoRunningReplicaHas() {
        assertTrue(LongStream.range(0, 20)
                .mapToObj(seed -> assertHolds(Focus.UNCLEAN, seed))
                .anyMatch(report -> report.reached().containsKey("an unclean election lost records")));
    }
}
