package moldau.base.os;

import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

/// A world closes whatever its loops do in their last turn.
class ClosingWorldTest {
    @Test
    void aLoopMayAskForTheControllersLoopWhileTheWorldWaitsForIt() throws InterruptedException {
        var world = new OsWorld(OsWorld.Options.standard().withLoops(1).withDaemon(true));
        var closer = new Thread(world::close);
        closer.setDaemon(true);
        var inTurn = new CountDownLatch(1);
        world.loops().controller().insist(() -> {
            inTurn.countDown();
            while (closer.getState() != Thread.State.WAITING) Thread.yield();
            world.loops().controller();
        });
        inTurn.await();

        closer.start();

        closer.join(30_000);
        assertFalse(closer.isAlive(), "the world and its loop wait for each other");
    }
}
