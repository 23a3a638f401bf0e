package moldau.base.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.base.NotReplayed;
import moldau.base.Replayed;
import org.junit.jupiter.api.Test;

class ReplayComparisonTest {
    private final Sample live = new Sample();
    private final Sample replayed = new Sample();

    private static final class Sample {
        final Map<String, List<byte[]>> members = new HashMap<>();
        final Sample self = this;
        @NotReplayed("Only whole seconds are stored.")
        long ms;
        @NotReplayed(value = "A draft is not stored.", when = "isDraft")
        String text = "";

        @Replayed
        long seconds() {
            return ms / 1_000;
        }

        boolean isDraft() {
            return text.endsWith("?");
        }
    }

    private String difference() {
        return ReplayComparison.difference(live, replayed);
    }

    @Test
    void anExpectedDifferenceHidesNoOther() {
        live.ms = 1_000;
        live.text = "a";
        replayed.text = "b";

        assertEquals("Sample.text is a, but after a replay b",
                ReplayComparison.difference(live, replayed, each -> each.startsWith("seconds()")));
    }

    @Test
    void namesThePathToADifference() {
        live.members.put("a", List.of(new byte[] {1}, new byte[] {2}));
        assertEquals("Sample.members.keys is [a], but after a replay []", difference());
        replayed.members.put("a", List.of(new byte[] {1}));
        assertEquals("Sample.members[a][1] is [2], but after a replay absent", difference());
        replayed.members.put("a", List.of(new byte[] {1}, new byte[] {2}));
        assertNull(difference());
    }

    @Test
    void comparesOnlyTheDurablePartOfAnExemptField() {
        live.ms = 999;
        assertNull(difference());
        live.ms = 1_000;
        assertEquals("Sample.seconds() is 1, but after a replay 0", difference());
    }

    @Test
    void anExemptionEndsWithItsCondition() {
        live.text = "done?";
        assertNull(difference());
        live.text = "done";
        assertNotNull(difference());
    }
}
