package moldau.cli.race;

import java.io.IOException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/// Checks a condition before, during and after some work, whose figures count only if it held each time.
final class PeriodicCheck {
    interface Check {
        void run() throws IOException;
    }

    interface Work<T> {
        T run() throws IOException, InterruptedException;
    }

    private final CountDownLatch workEnded = new CountDownLatch(1);
    private volatile Exception failure;

    private PeriodicCheck() {}

    static <T> T around(Check check, long intervalMs, Work<T> work) throws IOException, InterruptedException {
        check.run();
        var periodic = new PeriodicCheck();
        Thread thread = Thread.ofPlatform().daemon().name("check the run")
                .start(() -> periodic.repeat(check, intervalMs));
        T result;
        try {
            result = work.run();
        } finally {
            periodic.workEnded.countDown();
            thread.join();
        }
        if (periodic.failure != null) throw new IOException(periodic.failure.getMessage(), periodic.failure);
        check.run();
        return result;
    }

    private void repeat(Check check, long intervalMs) {
        try {
            while (!workEnded.await(intervalMs, TimeUnit.MILLISECONDS)) check.run();
        } catch (IOException | InterruptedException | RuntimeException e) {
            failure = e;
        }
    }
}
