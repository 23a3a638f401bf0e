package moldau.streams.engine.dsl;

import moldau.streams.KeyValue;
import moldau.streams.engine.store.Times;
import moldau.streams.kstream.Window;
import moldau.streams.kstream.Windowed;
import moldau.streams.processor.api.ProcessorContext;
import moldau.streams.processor.api.Record;
import moldau.streams.state.KeyValueIterator;
import moldau.streams.state.ValueAndTimestamp;

/// Forwards window aggregates, either on every update or once when the window closes.
final class WindowResults<K, A> {
    private final ProcessorContext<Windowed<K>, Change<A>> next;
    private final WindowRows<K, A> rows;
    /// Null if results are emitted when windows close.
    private final UpdateForwarder<Windowed<K>, A> updates;
    /// Null if results are emitted with every update.
    private final ClosedWindows closing;

    /// @param closing null if results are emitted with every update
    WindowResults(
            ProcessorContext<Windowed<K>, Change<A>> next, WindowRows<K, A> rows,
            ClosedWindows closing, boolean withOldValues) {
        this.next = next;
        this.rows = rows;
        this.updates = closing != null ? null : new UpdateForwarder<>(next, rows.store(), withOldValues);
        this.closing = closing;
    }

    /// Stores an aggregate, and forwards it unless results are emitted on window close.
    void put(Record<K, ?> cause, Window window, Change<A> change, long timestamp) {
        rows.put(cause.key(), change.newValue(), timestamp, window.start());
        if (updates != null) {
            updates.send(cause, new Windowed<>(cause.key(), window), change, timestamp);
        }
    }

    /// Emits the results of the windows that have closed since the last emission.
    ///
    /// @param closeTime stream time minus the grace period
    /// @param sizeMs the window size
    /// @param endIsPart whether the window's end is inclusive
    void emitClosed(Record<K, ?> cause, long closeTime, long sizeMs, boolean endIsPart) {
        if (closing == null || !closing.isDue(closeTime)) {
            return;
        }
        long lastStart = Times.sum(Times.sum(closeTime, -sizeMs), endIsPart ? -1 : 0);
        if (lastStart < 0) {
            return;
        }
        long firstStart = closing.last() == ClosedWindows.NEVER ? 0
                : Math.max(0, closing.last() - sizeMs) + (endIsPart ? 0 : 1);
        if (firstStart <= lastStart) {
            try (KeyValueIterator<Windowed<K>, ValueAndTimestamp<A>> closed =
                    rows.all(firstStart, lastStart)) {
                while (closed.hasNext()) {
                    KeyValue<Windowed<K>, ValueAndTimestamp<A>> row = closed.next();
                    next.forward(new Record<>(row.key, new Change<>(row.value.value(), null),
                            row.value.timestamp(), cause.headers()));
                }
            }
        }
        closing.emittedUntil(closeTime);
    }
}
