package moldau.client.engine;

import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import moldau.client.Unreachable;
import moldau.client.net.ClientFailure;

/// Passes work from the event loop to the consumer's thread. Any thread may add tasks, but only the consumer's thread
/// runs them and waits for them.
///
/// There are two queues, because a rebalance must not take partitions away in the middle of `position()` or a commit.
public final class ConsumerInbox {
    private final ConcurrentLinkedQueue<Runnable> answers = new ConcurrentLinkedQueue<>();
    private final ConcurrentLinkedQueue<Runnable> forPoll = new ConcurrentLinkedQueue<>();
    private final Semaphore wakeups = new Semaphore(0);
    private final ClientFailure failure;

    /// @param failure is thrown by every call that runs or waits, once it has happened
    public ConsumerInbox(ClientFailure failure) {
        this.failure = failure;
        failure.onFailure(this::nudge);
    }

    /// Queues a task that may also run outside a poll, such as while `position()` waits.
    public void add(Runnable answer) {
        answers.add(answer);
        nudge();
    }

    /// Queues a task that may run only in a poll, such as delivering records or handling a rebalance.
    public void addForPoll(Runnable event) {
        forPoll.add(event);
        nudge();
    }

    /// Ends the wait that is going on, or else the next one.
    public void nudge() {
        if (wakeups.availablePermits() == 0) wakeups.release();
    }

    public void runAnswers() {
        run(answers);
    }

    public void runAll() {
        run(answers);
        run(forPoll);
    }

    private void run(ConcurrentLinkedQueue<Runnable> tray) {
        failure.check();
        for (Runnable next = tray.poll(); next != null; next = tray.poll()) next.run();
    }

    /// Waits up to `ms` for a new task or a [#nudge], without running any task.
    ///
    /// @throws Unreachable if the thread is interrupted
    public void await(long ms) {
        failure.check();
        try {
            if (wakeups.tryAcquire(ms, TimeUnit.MILLISECONDS)) wakeups.drainPermits();
        } catch (InterruptedException e) {
            throw Unreachable.interrupted();
        }
        failure.check();
    }
}
