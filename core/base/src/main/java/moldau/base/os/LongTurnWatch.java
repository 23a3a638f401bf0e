package moldau.base.os;

import java.util.List;
import java.util.function.Consumer;
import moldau.base.Loop;

/// Finds out what holds an event loop for more than half a second, by looking at it from another thread.
///
/// It counts its own looks instead of reading a clock. A pause of the whole process therefore blames no loop.
public final class LongTurnWatch {
    /// How often [#look] is to be called.
    public static final long INTERVAL_MS = 100;
    /// A turn that lasts this long is reported without waiting for its end.
    public static final long STUCK_MS = 5_000;
    private static final long LONG_MS = 500;

    private final OsLoop loop;
    private final Consumer<LongTurn> report;
    private long turn = OsLoop.WAITING;
    private long heldMs;
    private List<StackTraceElement> stack = List.of();

    /// @param heldMs how long it has lasted at least
    /// @param stack where the loop was, the innermost call first
    public record LongTurn(String loop, long heldMs, boolean isOver, List<StackTraceElement> stack) {}

    /// @param loop of an [OsWorld]
    public LongTurnWatch(Loop loop, Consumer<LongTurn> report) {
        this.loop = (OsLoop) loop;
        this.report = report;
    }

    public void look() {
        long now = loop.runningTurn();
        if (now != turn) {
            if (heldMs >= LONG_MS) report.accept(new LongTurn(loop.toString(), heldMs, true, stack));
            turn = now;
            heldMs = 0;
        } else if (now != OsLoop.WAITING) {
            heldMs += INTERVAL_MS;
            if (heldMs == LONG_MS || heldMs == STUCK_MS) stack = List.of(loop.stack());
            if (heldMs == STUCK_MS) report.accept(new LongTurn(loop.toString(), heldMs, false, stack));
        }
    }
}
