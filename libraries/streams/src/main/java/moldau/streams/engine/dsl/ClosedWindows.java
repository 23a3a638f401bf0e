package moldau.streams.engine.dsl;

import moldau.streams.engine.task.NodeContext;
import moldau.streams.processor.api.ProcessorContext;

/// Tracks up to which time final window results have been emitted. That time is committed with the offsets, so that no
/// result is emitted twice after a restart.
///
/// A store expires windows only when it is written to. So an operator emits what a record closes before it stores
/// anything of that record, and no window leaves the store with its result.
final class ClosedWindows {
    static final long NEVER = -1;
    private final ProcessorContext<?, ?> context;
    private final String storeName;
    private final long intervalMs;
    private final long spareMs;
    private final long sizeMs;
    private final long advanceMs;
    private long nextWallClockMs;
    private long lastCloseTime;

    /// For windows that can end at any time.
    ClosedWindows(ProcessorContext<?, ?> context, DslStore store) {
        this(context, store, 0, 1);
    }

    /// For windows of one size that start at multiples of `advanceMs`.
    ClosedWindows(ProcessorContext<?, ?> context, DslStore store, long sizeMs, long advanceMs) {
        this.context = context;
        this.storeName = store.name();
        this.spareMs = store.spareMs();
        this.sizeMs = sizeMs;
        this.advanceMs = advanceMs;
        this.intervalMs = EmitInterval.WINDOWS.ms(context.appConfigs());
        this.lastCloseTime = ((NodeContext) context).notedTime(storeName);
        ((NodeContext) context).defersResults();
    }

    /// Whether to scan the store for closed windows now. Called for each record, it returns true at most once per emit
    /// interval, unless a closed window could expire from the store sooner.
    ///
    /// @param closeTime windows that end before this time have closed
    boolean isDue(long closeTime) {
        long now = context.currentSystemTimeMs();
        if (now < nextWallClockMs && !mayExpire(closeTime)) {
            return false;
        }
        nextWallClockMs = now + intervalMs;
        return lastCloseTime == NEVER || lastCloseTime < closeTime;
    }

    /// Whether storing the record may expire a window that is not emitted yet. An application that catches up passes
    /// through hours of stream time in one interval. Half of the spare retention is a margin for coarser custom stores.
    private boolean mayExpire(long closeTime) {
        return closeTime > lastCloseTime && closeTime - spareMs / 2 > lastCloseTime
                && Math.floorDiv(closeTime - sizeMs, advanceMs) > Math.floorDiv(lastCloseTime - sizeMs, advanceMs);
    }

    /// Returns the time up to which final results have been emitted, or [#NEVER].
    long last() {
        return lastCloseTime;
    }

    void emittedUntil(long closeTime) {
        lastCloseTime = closeTime;
        ((NodeContext) context).noteTime(storeName, closeTime);
    }
}
