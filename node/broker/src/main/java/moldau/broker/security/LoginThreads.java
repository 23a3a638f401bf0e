package moldau.broker.security;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import moldau.base.Clock;
import moldau.base.Loop;
import moldau.base.Work;
import moldau.base.World;
import moldau.broker.connection.ClientConnection;
import moldau.broker.security.Exchange.Result;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs the steps of logins that may block, for one mechanism of one listener. A directory or an identity provider that
/// hangs then holds up neither an event loop, nor the disks' threads, nor the logins of another listener.
final class LoginThreads {
    private static final Logger LOG = LoggerFactory.getLogger(LoginThreads.class);
    private static final long WAIT_MS_MAX = 20_000;
    /// The memory limit for queued logins, whose clients are not authenticated yet.
    private static final long WAITING_BYTES_MAX = 16 << 20;
    private static final int LOGIN_BYTES = 1 << 10;

    private final Work work;
    private final Clock clock;
    private final AtomicLong waitingBytes = new AtomicLong();

    LoginThreads(World world, int threadsMax) {
        this.work = world.workApart("login", () -> threadsMax);
        this.clock = world.clock();
    }

    /// Gives `then` the outcome on the client's event loop, unless the client has gone.
    ///
    /// @param messageBytes the size of what the step holds
    void run(ClientConnection client, int messageBytes, Supplier<Result> step, Consumer<Result> then) {
        long bytes = (long) LOGIN_BYTES + messageBytes;
        if (waitingBytes.addAndGet(bytes) > WAITING_BYTES_MAX) {
            waitingBytes.addAndGet(-bytes);
            then.accept(new Result.Undecided("too many logins are waiting for their credentials to be checked"));
            return;
        }
        var isOver = new AtomicBoolean();
        var outcome = new AtomicReference<Result>(
                new Result.Undecided("the credentials were not checked within " + WAIT_MS_MAX + " ms"));
        Work.Done end = client.done(failure -> {
            // An unexpected exception only fails the login, so that unauthenticated clients cannot bring a node down.
            if (failure != null) LOG.error("Authentication failed because of an internal error", failure);
            if (isOver.getAndSet(true) || client.isClosed()) return;
            then.accept(failure == null ? outcome.get() : new Result.Refused("Authentication failed"));
        });
        Loop.Timer deadline = client.loop().at(clock.nanosIn(WAIT_MS_MAX), () -> end.done(null));
        work.run(null, () -> {
            waitingBytes.addAndGet(-bytes);
            if (!isOver.get()) outcome.set(step.get());
        }, client.loop(), failure -> {
            deadline.cancel();
            end.done(failure);
        });
    }
}
