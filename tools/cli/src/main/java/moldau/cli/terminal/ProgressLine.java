package moldau.cli.terminal;

import java.io.PrintStream;
import java.util.Locale;
import moldau.base.Amounts;

/// A one-line progress bar on standard error, which is erased when the work ends. It appears only on a terminal, and
/// only after one second.
public final class ProgressLine implements AutoCloseable {
    private static final int WIDTH = 24;
    private static final long FIRST_NANOS = 1_000_000_000L;
    private static final long STEP_NANOS = 200_000_000L;
    static final String CLEAR = "\r\u001b[K";

    /// The stream to draw on; null if standard error is not a terminal or the total is unknown.
    private final PrintStream err;
    private final long total;
    private final long beganNanos = System.nanoTime();
    private long drawnNanos;
    private boolean isDrawn;

    /// @param bytes the total amount of work; 0 if it is unknown
    public ProgressLine(Terminal terminal, long bytes) {
        this.err = terminal.errIsPerson() && bytes > 0 ? terminal.err() : null;
        this.total = bytes;
        this.drawnNanos = beganNanos + FIRST_NANOS - STEP_NANOS;
    }

    /// Reports the bytes done so far. Redrawing is rate-limited, so frequent calls are cheap.
    public void at(long done) {
        if (err == null) return;
        long now = System.nanoTime();
        if (now - drawnNanos < STEP_NANOS) return;
        drawnNanos = now;
        isDrawn = true;
        err.print(CLEAR + text(Math.min(done, total), total, (now - beganNanos) / 1_000_000));
        err.flush();
    }

    static String text(long done, long total, long tookMs) {
        int full = (int) (done * (double) WIDTH / total);
        String left = done == 0 ? "" : ", " + Amounts.span((long) (tookMs * ((double) total / done - 1))) + " left";
        return String.format(Locale.ROOT, "%s%s %3d %%  %s of %s%s", "█".repeat(full), "░".repeat(WIDTH - full),
                (int) (done * 100.0 / total), size(done), size(total), left);
    }

    /// Formats a byte count in decimal units, such as `1.5 MB`.
    public static String size(long bytes) {
        if (bytes < 1_000) return bytes + " B";
        int step = Math.min(5, (int) Math.log10(bytes) / 3);
        double value = bytes / Math.pow(1_000, step);
        return String.format(Locale.ROOT, value < 10 ? "%.1f %cB" : "%.0f %cB", value, " kMGTP".charAt(step));
    }

    @Override
    public void close() {
        clear();
    }

    /// Erases the progress bar, so that other output can use the line.
    public void clear() {
        if (!isDrawn) return;
        err.print(CLEAR);
        err.flush();
        isDrawn = false;
    }
}
