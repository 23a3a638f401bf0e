package moldau.trials.explorer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// I14, I19, I21, I22, I66: every history of two events, and the longer ones in which a record was once lost or a
/// partition stuck. Mutants name these methods, and `.ci/release` searches all histories of three events.
@Tag("long")
class ExplorerTest {
    private static final int WALKS = 1_000;

    private final Explorer explorer = new Explorer();

    private void assertHolds(Scope scope) {
        long before = explorer.states();
        if (explorer.search(scope) instanceof String finding) fail(finding);
        assertTrue(explorer.states() > before + 1, scope + " has no history");
    }

    @Test
    @Tag("slow")
    void anyTwoEvents() {
        Scope.allOf(2).forEach(this::assertHolds);
    }

    @Test
    @Tag("slow")
    void tenEventsAtRandom() {
        for (long seed = 0; seed < WALKS; seed++) if (explorer.walk(seed) instanceof String finding) fail(finding);
    }

    @Test
    void aReplicaIsReportedLostWhileAReassignmentMayEnd() {
        assertNull(explorer.walk(159453565986553L));
    }

    @Test
    void aResponseOvertakesAHigherMinimum() {
        assertHolds(Scope.parse("shrink,minimum,lag"));
    }

    @Test
    void theMinimumFallsWhileNobodyLeads() {
        assertHolds(Scope.parse("fence/fence/fence/minimum"));
    }

    @Test
    void theMinimumFallsWhileTheFeatureIsOff() {
        assertHolds(Scope.parse("fence/fence/feature/minimum/feature"));
    }

    @Test
    void aFetchOutlastsItsProcess() {
        assertHolds(Scope.parse("crash/late_fetch/power"));
    }

    @Test
    void aFetchOutlastsItsLog() {
        assertHolds(Scope.parse("late_fetch,files"));
    }

    @Test
    void aLogIsLostTwice() {
        assertHolds(Scope.parse("files/lag/files"));
    }

    @Test
    void aFollowerFindsADefect() {
        assertHolds(Scope.parse("fence,defect"));
    }

    @Test
    void aCleanlyElectedLeaderLacksRecords() {
        assertHolds(Scope.parse("fence/fence/unnoticed:leader"));
    }

    @Test
    void anOperatorElectsUncleanly() {
        assertHolds(Scope.parse("fence/fence/fence/unclean"));
    }

    @Test
    void aLeaderCommitsOldRecordsAndLosesItsDisk() {
        assertHolds(Scope.parse("fence:leader/fence:leader/crash/disk:leader").withWrites(2));
    }

    @Test
    void anAlterPartitionArrivesTwice() {
        assertHolds(Scope.parse("fence,fence,late_alter"));
    }

    @Test
    void aBrokerIsUnregistered() {
        assertHolds(Scope.parse("crash/crash/retire"));
        assertHolds(Scope.parse("fence/fence/retire/crash"));
    }

    @Test
    void theFeatureIsSwitchedOffWhileNobodyLeads() {
        assertHolds(Scope.parse("retire/fence/fence/feature").withMinIsr(1));
        assertHolds(Scope.parse("fence/fence/fence/feature"));
    }

    @Test
    void theScopesOfAllEventsHaveEachChoiceOnce() {
        int kinds = Incident.values().length;

        assertEquals(kinds * (kinds + 1) * (kinds + 2) / 6, Scope.allOf(3).stream().distinct().count());
        assertThrows(IllegalArgumentException.class, () -> Scope.parse("fence,flood"));
    }
}
