package moldau.broker.tier;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RemoteCacheBudgetTest {
    private static final int RUN = 100;

    private final RemoteCacheBudget room = new RemoteCacheBudget(8 * RUN, RUN, 32);

    private int takeAll(int loop, boolean isAhead) {
        int taken = 0;
        while (room.take(loop, isAhead, 0)) taken++;
        return taken;
    }

    @Test
    void oneLoopCanUseAllTheRoomAndHalfOfItForReadingAhead() {
        assertEquals(4, takeAll(5, true));
        assertEquals(4, takeAll(5, false));
    }

    @Test
    void allLoopsTogetherGetNoMoreThanOne() {
        assertEquals(8, IntStream.range(0, 32).filter(loop -> room.take(loop, false, 0)).count());
    }

    @Test
    void roomThatComesFreeGoesToTheLoopThatHoldsLeast() {
        takeAll(0, false);
        assertFalse(room.take(1, false, 0));
        assertTrue(room.isMissedByOthers(0, 0));

        room.add(0, -RUN);

        assertFalse(room.isMissedByOthers(0, 0));
        assertFalse(room.take(0, false, 0));
        assertTrue(room.take(1, false, 0));
    }

    @Test
    void roomIsNotKeptForReadersThatHaveGone() {
        takeAll(0, false);
        assertFalse(room.take(1, false, 0));
        room.add(0, -RUN);

        assertTrue(room.take(0, false, RemoteCacheBudget.DEMAND_EXPIRY_MS + 1));
    }

    @Test
    void loopsTakeTurnsWithARunThatIsLargerThanTheRoom() {
        var tiny = new RemoteCacheBudget(RUN / 2, RUN, 2);
        assertTrue(tiny.take(0, false, 0));
        assertFalse(tiny.take(1, false, 0));

        tiny.add(0, -RUN);

        assertFalse(tiny.take(0, false, 0));
        assertTrue(tiny.take(1, false, 0));
    }
}
