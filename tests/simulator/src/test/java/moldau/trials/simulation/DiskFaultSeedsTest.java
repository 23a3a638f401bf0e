package moldau.trials.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import moldau.broker.logging.LogLevels;
import moldau.broker.logging.LogProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Seeds in which an operator deletes files, or a process is restarted after a failed fsync. Few seeds have that.
@Tag("long")
class DiskFaultSeedsTest {
    @BeforeAll
    static void quiet() {
        LogProvider.install();
        LogLevels.ofProcess().silence();
    }

    private static List<Map.Entry<String, Profile.Shape>> shapes(long seed) {
        return List.of(Map.entry("quorum", Profile.Shape.QUORUM), Map.entry("changing", Profile.Shape.CHANGING),
                Map.entry("tended", Profile.Shape.tended(seed)),
                Map.entry("transacting", Profile.Shape.transacting(seed)),
                Map.entry("undeleting", Profile.Shape.undeleting(seed)));
    }

    @ParameterizedTest
    @EnumSource(names = {"DELETE_FILES", "DELETE_OPEN_FILES", "FAIL_SYNC"})
    void everyPromiseIsKept(FaultKind kind) {
        var broken = new ArrayList<String>();
        int left = Integer.getInteger("disk.seeds", 2);
        for (long seed = Long.getLong("disk.from", 0); left > 0; seed++) {
            var shape = shapes(seed).get(Math.floorMod(seed, shapes(seed).size()));
            Plan plan = Plan.of(seed, Profile.drawn(seed, shape.getValue()));
            if (!plan.has(kind) || plan.profile().storage().replicas() < 3) continue;
            Report report = Simulation.run(plan);
            if (!report.held()) broken.add("--shape " + shape.getKey() + " " + report.toString().split("\n")[0]);
            if (!report.held() || report.reached().containsKey("fault " + kind.code())) left--;
        }
        assertEquals(List.of(), broken);
    }
}
