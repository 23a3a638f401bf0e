package moldau.base.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import moldau.base.Loop;
import org.junit.jupiter.api.Test;

class CostsTest {
    private static final long SECOND = 1_000_000_000L;

    private final Universe universe = new Universe(1, Weather.CALM);
    private final List<String> seen = new ArrayList<>();
    private long cpuNanos;

    private void work(String name, int seconds) {
        seen.add(name + " at " + universe.nowNanos() / SECOND);
        cpuNanos += seconds * SECOND;
    }

    @Test
    void aTurnHoldsUpItsLoopAndWhatItBringsAboutButNoOtherLoop() {
        var costs = new Costs(() -> cpuNanos);
        universe.charge(costs);
        SimHost host = universe.host("n1");
        SimWorld world = host.boot(2);
        Loop one = world.loops().data(0);
        Loop other = world.loops().data(1);
        one.insist(() -> {
            work("first", 3);
            other.insist(() -> work("its mail", 0));
        });
        one.insist(() -> work("second", 2));
        one.insist(() -> work("third", 0));
        other.insist(() -> work("beside", 0));

        universe.run(10 * SECOND);

        assertEquals(5, seen.size());
        assertTrue(seen.containsAll(List.of("first at 0", "beside at 0", "its mail at 3", "second at 3", "third at 5")),
                seen::toString);
        assertEquals(5 * SECOND, costs.spentNanos(host));
    }
}
