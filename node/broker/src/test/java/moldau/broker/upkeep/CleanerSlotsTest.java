package moldau.broker.upkeep;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import moldau.base.Loop;
import moldau.base.sim.SimWorld;
import moldau.base.sim.Universe;
import moldau.base.sim.Weather;
import org.junit.jupiter.api.Test;

class CleanerSlotsTest {
    private static final long SECOND = 1_000_000_000L;

    @Test
    void callsThatAreRepeatedAfterABugNeitherLoseNorAddACleaner() {
        var universe = new Universe(1, Weather.CALM);
        SimWorld world = universe.host("broker").boot(2);
        Loop first = world.loops().data(0);
        Loop second = world.loops().data(1);
        var begun = new ArrayList<String>();
        var slots = new CleanerSlots();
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
