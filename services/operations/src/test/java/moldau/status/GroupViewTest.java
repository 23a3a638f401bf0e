package moldau.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class GroupViewTest {
    private static GroupView.Row group(String name, long leftMs, long... behindSeconds) {
        long[] trend = new long[Moments.COUNT];
        Arrays.fill(trend, Moments.UNKNOWN);
        for (int i = 0; i < behindSeconds.length; i++) {
            trend[Moments.COUNT - behindSeconds.length + i] = behindSeconds[i] * 1_000;
        }
        return new GroupView.Row(name, "classic", "Stable", List.of("t"), 1, trend[Moments.COUNT - 1], leftMs, trend);
    }

    @Test
    void groupsThatAreFurtherBehindDoNotHideOneThatWillLoseRecords() {
        var groups = new ArrayList<GroupView.Row>();
        for (int i = 0; i < 20; i++) groups.add(group("late" + i, 600_000_000, 1_000 - i));
        groups.add(group("urgent", 60_000, 5));
        List<GroupView.Row> shown = new GroupView(0, groups, true, false).mostUrgent();
        assertEquals("late0", shown.getFirst().name());
        assertTrue(shown.contains(groups.getLast()));
    }

    @Test
    void aLagRisesOnlyIfItGrowsBeyondWhatItWasBefore() {
        assertTrue(group("slow", -1, 2, 4, 6, 8).isLagRising());
        assertFalse(group("new", -1, 4, 8).isLagRising());
        assertFalse(group("steady", -1, 3, 4, 3, 4).isLagRising());
        assertFalse(group("commits seldom", -1, 24, 28, 2, 6, 10, 14).isLagRising());
    }

    @Test
    void aGroupWhoseCoordinatorIsSilentStaysListedWithoutFigures() {
        var before = new GroupView(System.currentTimeMillis(), List.of(group("billing", 60_000, 5)), true, false);
        GroupView.Row row = GroupView.unknown(before).groups().getFirst();
        assertEquals(List.of("billing", "Unknown", -1L, -1L),
                List.of(row.name(), row.state(), row.records(), row.behindMs()));
    }
}
