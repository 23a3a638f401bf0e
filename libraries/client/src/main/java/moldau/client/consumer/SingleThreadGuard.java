package moldau.client.consumer;

import java.util.ConcurrentModificationException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.common.errors.Translation;

/// Rejects concurrent use of a consumer and use after close, and converts the engine's exceptions to Kafka's.
final class SingleThreadGuard {
    private final AtomicReference<Thread> user = new AtomicReference<>();
    private int uses;
    private volatile boolean closed;

    /// Runs a call with exclusive access to the consumer. It is reentrant, because a listener may call the consumer.
    <A> A use(Supplier<A> step) {
        Thread current = Thread.currentThread();
        if (user.get() != current && !user.compareAndSet(null, current)) {
            throw new ConcurrentModificationException("A consumer is not thread-safe, and " + user.get()
                    + " is using this one now. Only wakeup() can be called from another thread.");
        }
        uses++;
        try {
            if (closed) throw new IllegalStateException("The consumer is closed. Create a new one.");
            return step.get();
        } catch (Refused | Unreachable e) {
            throw Translation.of(e);
        } finally {
            if (--uses == 0) user.set(null);
        }
    }

    void run(Runnable step) {
        use(() -> {
            step.run();
            return null;
        });
    }

    boolean isClosed() {
        return closed;
    }

    /// Rejects all later calls. It is called from inside the consumer's last [#use].
    void close() {
        closed = true;
    }
}
