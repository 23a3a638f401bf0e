package moldau.cli.terminal;

import java.time.Duration;
import java.util.function.Supplier;

/// Prints why a command is blocked once it has waited a few seconds. Clients retry silently, so users would otherwise
/// look for the cause in the wrong place.
public final class Waiting implements AutoCloseable {
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);
    /// The number of one-second checks before the first message. Elections and restarts usually take less time.
    private static final int QUIET_CHECKS = 4;
    private static final int CHECKS_PER_MESSAGE = 30;

    private final Thread thread;

    private Waiting(Thread thread) {
        this.thread = thread;
    }

    /// Starts a thread that polls `reason`, which returns an empty string while the command is not blocked.
    public static Waiting tell(Terminal terminal, Supplier<String> reason) {
        // On a terminal, erase any progress bar before the message.
        String begin = (terminal.errIsPerson() ? ProgressLine.CLEAR : "") + "% still waiting: ";
        return new Waiting(Thread.ofVirtual().start(() -> {
            int checks = 0;
            while (true) {
                try {
                    Thread.sleep(CHECK_INTERVAL);
                } catch (InterruptedException over) {
                    return;
                }
                String why = reason.get();
                checks = why.isEmpty() ? 0 : checks + 1;
                if (checks % CHECKS_PER_MESSAGE == QUIET_CHECKS) terminal.err().println(begin + why);
            }
        }));
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
