package moldau.client.engine;

import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import moldau.client.Unreachable;
import moldau.client.net.ClientFailure;

/// What is heard on the loop and has to be done on the consumer's thread. Any thread adds; only the consumer's runs
/// and waits.
///
/// There are two trays, because a program that asks for a position or commits must not have its partitions taken
/// away in the middle of that call.
public final class ConsumerInbox {
    private final ConcurrentLinkedQueue<Runnable> answers = new ConcurrentLinkedQueue<>();
    private final ConcurrentLinkedQueue<Runnable> forPoll = new ConcurrentLinkedQueue<>();
    private final Semaphore news = new Semaphore(0);
    private final ClientFailure failure;

    /// @param failure is thrown by every call that runs or waits, once it has happened
    public ConsumerInbox(ClientFailure failure) {
        this.failure = failure;
        failure.onFailure(this::nudge);
    }

    /// Adds what any call may do that looks for a position.
    public void add(Runnable answer) {
        answers.add(answer);
        nudge();
    }

    /// Adds what only a poll may do: records, and all that the group decides.
    public void addForPoll(Runnable event) {
        forPoll.add(event);
        nudge();
    }

    /// Ends the wait that is going on, or else the next one.
    public void nudge() {
        if (news.availablePermits() == 0) news.release();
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

    /// Waits until something has come, for at most so long. It runs nothing.
    ///
    /// @throws Unreachable if the thread is interrupted
    public void await(long ms) {
        failure.check();
        try {
            if (news.tryAcquire(ms, TimeUnit.MILLISECONDS)) news.drainPermits();
        } catch (InterruptedException e) {
            throw Unreachable.interrupted();
        }
        failure.check();
    }
}
