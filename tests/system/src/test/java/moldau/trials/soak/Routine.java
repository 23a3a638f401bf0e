package moldau.trials.soak;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/// A thread that repeats a step, with a pause in between, until it is stopped or the step throws.
final class Routine {
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final Thread thread;
    private volatile Throwable failure;

    interface Step {
        void run() throws Exception;
    }

    Routine(String name, Duration pause, Step step) {
        thread = Thread.ofPlatform().name(name).start(() -> {
            try {
                do {
                    step.run();
                } while (!stopped.await(pause.toMillis(), TimeUnit.MILLISECONDS));
            } catch (Exception | AssertionError e) {
                failure = e;
            }
        });
    }

    void requireAlive() {
        if (failure != null) throw new AssertionError(thread.getName() + " failed: " + failure, failure);
    }

    /// Lets the current step be the last one.
    void stop() {
        stopped.countDown();
    }

    /// Stops the routine, and waits for the end of its last step.
    void finish() throws InterruptedException {
        stop();
        if (!thread.join(Polling.PATIENCE)) throw new AssertionError(thread.getName() + " does not end");
        requireAlive();
    }
}
