package moldau.broker.upkeep;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import moldau.base.LogDir;
import moldau.base.sim.SimWorld;
import moldau.base.sim.Universe;
import moldau.base.sim.Weather;
import org.junit.jupiter.api.Test;

class CleanerSlotsTest {
    private static final long SECOND = 1_000_000_000L;
    private static final LogDir A = new LogDir("/a");
    private static final LogDir B = new LogDir("/b");

    private final Universe universe = new Universe(1, Weather.CALM);
    private final SimWorld world = universe.host("broker").boot(2);
    private final CleanerSlots.Holder first = new CleanerSlots.Holder(world.loops().data(0), A);
    private final CleanerSlots.Holder second = new CleanerSlots.Holder(world.loops().data(1), A);
    private final CleanerSlots.Holder elsewhere = new CleanerSlots.Holder(world.loops().data(0), B);
    private final List<String> begun = new ArrayList<>();
    private final CleanerSlots slots = new CleanerSlots();

    @Test
    void aStalledDirectoryLosesItsCleanerOnlyToAnotherAndGetsNoneUntilItResponds() {
        slots.count(1);
        slots.enter(first, () -> { });
        slots.enter(second, () -> begun.add("second"));
        assertFalse(slots.takeIfStalled(first, 0, 60_000, () -> begun.add("freed")));

        slots.enter(elsewhere, () -> begun.add("elsewhere"));
        assertTrue(slots.takeIfStalled(first, 0, 60_000, () -> begun.add("freed")));
        slots.leave(elsewhere);
        universe.run(SECOND);
        assertEquals(List.of("freed", "elsewhere"), begun);

        slots.leave(first);
        universe.run(SECOND);
        assertEquals("second", begun.getLast());
    }

    @Test
    void aSlowDirectoryGetsMoreTimeAfterEachLoss() {
        slots.count(1);
        var losses = new ArrayList<Boolean>();

        for (long beganMs = 0; beganMs < 180_000; beganMs += 60_000) {
            slots.enter(first, () -> { });
            slots.enter(elsewhere, () -> { });
            losses.add(slots.takeIfStalled(first, beganMs, beganMs + 30_000, () -> { }));
            slots.leave(first);
            slots.leave(elsewhere);
        }

        assertEquals(List.of(true, true, false), losses);
    }

    @Test
    void callsThatAreRepeatedAfterABugNeitherLoseNorAddACleaner() {
        slots.count(1);

        for (int i = 0; i < 2; i++) {
            slots.enter(first, () -> begun.add("first"));
            slots.enter(second, () -> begun.add("second"));
        }
        universe.run(SECOND);
        assertEquals(List.of("first"), begun);

        for (int i = 0; i < 2; i++) slots.leave(first);
        universe.run(SECOND);
        assertEquals(List.of("first", "second"), begun);
        assertEquals(1, slots.busy());

        slots.leave(second);
        assertEquals(0, slots.busy());
    }
}
