package moldau.base.os;

import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import moldau.base.Containment;
import moldau.base.FailureBackoff;

/// What happens when a background job fails: nothing that it throws reaches its caller, it waits longer after each
/// failure, and a bug is reported. A [Periodic] runs its job under a guard. A step of that job which may fail without
/// holding up the other steps gets a guard of its own. One thread uses a guard at a time.
public final class JobGuard {
    private final String name;
    private final Consumer<Throwable> bugs;
    private final FailureBackoff backoff = new FailureBackoff();
    private Predicate<Throwable> isExpected = _ -> false;
    private long expectedWaitMsMax;
    private long retryAtNanos = System.nanoTime();
    private volatile boolean isClosed;

    /// @param bugs is called with every unexpected exception of the job
    public JobGuard(String name, Consumer<Throwable> bugs) {
        this.name = name;
        this.bugs = bugs;
    }

    /// Guards a job of a node.
    public JobGuard(String name, Containment containment) {
        this(name, bug -> containment.report(Containment.Part.JOB, name, bug));
    }

    /// Names the failures that are no bugs, such as a server that is down. The job explains those to its operator.
    ///
    /// @param waitMsMax bounds the wait after such a failure, for a job that must resume soon after the cause is gone
    public JobGuard expecting(Predicate<Throwable> failures, long waitMsMax) {
        isExpected = failures;
        expectedWaitMsMax = waitMsMax;
        return this;
    }

    String name() {
        return name;
    }

    /// Runs the job, unless it still has to wait after a failure.
    public void attempt(Runnable job) {
        if (isClosed || waitNanos() > 0) return;
        try {
            job.run();
            backoff.succeeded();
        } catch (RuntimeException | Error e) {
            failed(e);
        }
    }

    private void failed(Throwable why) {
        long waitMs = backoff.failed();
        try {
            if (isExpected.test(why)) waitMs = Math.min(waitMs, expectedWaitMsMax);
            else if (!isClosed) bugs.accept(why);
        } catch (OutOfMemoryError _) {
            // The report needs memory too. If the job fails again, it is reported then.
        }
        retryAtNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(waitMs);
    }

    /// How long the job still has to wait; zero or less if it may run.
    long waitNanos() {
        return retryAtNanos - System.nanoTime();
    }

    /// No attempt begins after this. One that is under way may fail because what it uses is being closed, which is no
    /// bug. Callable from any thread.
    public void close() {
        isClosed = true;
    }
}
