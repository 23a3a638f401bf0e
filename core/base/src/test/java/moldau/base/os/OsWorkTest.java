package moldau.base.os;

import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.concurrent.CompletableFuture;
import moldau.base.Stage;
import moldau.base.UnpackLock;
import moldau.base.WorkContract;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// The real one keeps the promises.
final class OsWorkTest extends WorkContract {
    @Override
    protected Stage open() {
        return new OsStage();
    }

    @Test
    @Timeout(60)
    void aThreadWithoutAJobHasEndedOnceThePoolIsStopped() throws Exception {
        var work = new OsWork("ending", 1, new UnpackLock());
        var ran = new CompletableFuture<Thread>();
        work.run(null, () -> ran.complete(Thread.currentThread()), null, null);
        Thread thread = ran.get();
        while (thread.getState() != Thread.State.TIMED_WAITING) Thread.sleep(1);

        work.stop();

        assertFalse(thread.isAlive());
    }
}
