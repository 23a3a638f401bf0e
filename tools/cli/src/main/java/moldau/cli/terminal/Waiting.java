package moldau.cli.terminal;

import java.time.Duration;
import java.util.function.Supplier;

/// Says what a command waits for once it has waited for a while: clients try again and again in silence, and
/// people would look for the fault at the wrong end.
public final class Waiting implements AutoCloseable {
    private static final Duration LOOK = Duration.ofSeconds(1);
    /// Elections and restarts are over by then.
    private static final int QUIET_LOOKS = 4;
    private static final int LOOKS_UNTIL_SAID_AGAIN = 30;

    private final Thread thread;

    private Waiting(Thread thread) {
        this.thread = thread;
    }

    /// @param reason empty while nothing is wrong
    public static Waiting tell(Terminal terminal, Supplier<String> reason) {
        // There may be a line of progress.
        String begin = (terminal.errIsPerson() ? ProgressLine.CLEAR : "") + "% still waiting: ";
        return new Waiting(Thread.ofVirtual().start(() -> {
            int looks = 0;
            while (true) {
                try {
                    Thread.sleep(LOOK);
                } catch (InterruptedException over) {
                    return;
                }
                String why = reason.get();
                looks = why.isEmpty() ? 0 : looks + 1;
                if (looks % LOOKS_UNTIL_SAID_AGAIN == QUIET_LOOKS) terminal.err().println(begin + why);
            }
        }));
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
