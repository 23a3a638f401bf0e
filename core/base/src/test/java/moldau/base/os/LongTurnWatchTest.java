package moldau.base.os;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import moldau.base.Loop;
import moldau.base.os.LongTurnWatch.LongTurn;
import org.junit.jupiter.api.Test;

final class LongTurnWatchTest {
    private final Semaphore begun = new Semaphore(0);
    private final Semaphore mayEnd = new Semaphore(0);
    private final List<LongTurn> reported = new ArrayList<>();

    private void holdTheLoop() {
        begun.release();
        mayEnd.acquireUninterruptibly();
    }

    @Test
    void itNamesWhatHeldALoopForHalfASecondAndWhatStillHoldsIt() {
        try (var world = new OsWorld(OsWorld.Options.standard().withLoops(1))) {
            Loop loop = world.loops().data(0);
            var watch = new LongTurnWatch(loop, reported::add);
            for (long heldMs : new long[] {400, 700, LongTurnWatch.STUCK_MS}) {
                loop.insist(this::holdTheLoop);
                begun.acquireUninterruptibly();
                for (long ms = 0; ms <= heldMs; ms += LongTurnWatch.INTERVAL_MS) watch.look();
                mayEnd.release();
            }
            while (((OsLoop) loop).runningTurn() != OsLoop.WAITING) Thread.yield();
            for (int idle = 0; idle < 100; idle++) watch.look();
        }

        assertEquals(List.of("700 true", "5000 false", "5000 true"),
                reported.stream().map(each -> each.heldMs() + " " + each.isOver()).toList());
        assertTrue(reported.getFirst().stack().toString().contains("holdTheLoop"));
    }
}
