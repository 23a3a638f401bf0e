package moldau.cli.terminal;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import moldau.client.net.Wait;

/// Whether somebody asked a command that waits to stop (Ctrl-C, TERM). The process goes on until the
/// command has put its things in order, for a few seconds.
public final class Stopping implements AutoCloseable {
    private static final int ORDER_SECONDS = 5;
    private static final long PAUSE_MS = 200;

    private final CountDownLatch done = new CountDownLatch(1);
    private volatile boolean isAsked;

    private Stopping() {}

    public static Stopping onSignal() {
        var stopping = new Stopping();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            stopping.isAsked = true;
            try {
                stopping.done.await(ORDER_SECONDS, TimeUnit.SECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }, "stop"));
        return stopping;
    }

    public boolean isAsked() {
        return isAsked;
    }

    /// Blocks until the command is asked to stop.
    public void await() {
        Wait.inRealTime().every(PAUSE_MS).until(this::isAsked);
    }

    /// The command is in order.
    @Override
    public void close() {
        if (!isAsked) done.countDown();
    }
}
