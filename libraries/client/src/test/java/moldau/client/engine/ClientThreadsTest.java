package moldau.client.engine;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ClientThreadsTest {
    private final ClientThreads threads = new ClientThreads("test");
    private final CompletableFuture<Void> gate = new CompletableFuture<>();

    @AfterEach
    void letAllEnd() {
        gate.complete(null);
    }

    @Test
    void aThreadThatAnotherStartsAsItEndsIsAwaitedToo() {
        Thread closer = Thread.currentThread();
        var second = new CompletableFuture<Thread>();
        Thread first = threads.newThread(() -> {
            awaitWaiting(closer);
            second.complete(threads.newThread(() -> awaitWaiting(closer)));
            second.join().start();
        });
        first.start();

        threads.awaitEnd();

        assertFalse(first.isAlive() || second.join().isAlive());
    }

    @Test
    void aStuckThreadDoesNotKeepTheClientFromClosing() {
        Thread stuck = threads.newThread(gate::join);
        stuck.start();

        threads.awaitEnd();

        assertTrue(stuck.isAlive());
    }

    @Test
    void anInterruptedCallerStaysInterrupted() {
        threads.newThread(gate::join).start();
        Thread.currentThread().interrupt();

        threads.awaitEnd();

        assertTrue(Thread.interrupted());
    }

    private void awaitWaiting(Thread closer) {
        while (closer.getState() != Thread.State.TIMED_WAITING && !gate.isDone()) Thread.yield();
    }
}
