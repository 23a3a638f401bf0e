package moldau.streams.engine.dsl;

import moldau.streams.engine.task.NodeContext;
import moldau.streams.processor.api.ProcessorContext;

/// Which windows have closed since the last time their final results were emitted. The time up to
/// which they were is committed with the offsets, so that none comes twice after a restart.
final class ClosedWindows {
    static final long NEVER = -1;
    private final ProcessorContext<?, ?> context;
    private final String storeName;
    private final long intervalMs;
    private long nextWallClockMs;
    private long lastCloseTime;

    ClosedWindows(ProcessorContext<?, ?> context, String storeName) {
        this.context = context;
        this.storeName = storeName;
        this.intervalMs = EmitInterval.WINDOWS.ms(context.appConfigs());
        this.lastCloseTime = ((NodeContext) context).notedTime(storeName);
    }

    /// Whether results may be due. Asked once for each record; at most one yes in an interval.
    ///
    /// @param closeTime windows that end before have closed
    boolean isDue(long closeTime) {
        long now = context.currentSystemTimeMs();
        if (now < nextWallClockMs) {
            return false;
        }
        nextWallClockMs = now + intervalMs;
        return lastCloseTime == NEVER || lastCloseTime < closeTime;
    }

    /// Until when results have been emitted; [#NEVER] if none have.
    long last() {
        return lastCloseTime;
    }

    void emittedUntil(long closeTime) {
        lastCloseTime = closeTime;
        ((NodeContext) context).noteTime(storeName, closeTime);
    }
}
