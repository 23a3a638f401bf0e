package moldau.streams.engine.dsl;

import java.util.Objects;
import moldau.client.common.serialization.Serde;
import moldau.client.common.utils.Bytes;
import moldau.streams.engine.store.Times;
import moldau.streams.kstream.EmitStrategy;
import moldau.streams.kstream.Materialized;
import moldau.streams.kstream.SlidingWindows;
import moldau.streams.kstream.Windowed;
import moldau.streams.kstream.Windows;
import moldau.streams.processor.ConnectedStoreProvider;
import moldau.streams.state.WindowStore;

/// The windows of a time-windowed aggregation: either `Windows` or `SlidingWindows`.
sealed interface TimeOrSliding {
    /// Makes the rows of an aggregation by these windows.
    <K, V, A> WindowedRows<K, A> rows(
            Fold<K, V, A> fold, EmitStrategy emitStrategy, DslStore store);

    <K, A> DslStore store(
            String name, Materialized<K, A, WindowStore<Bytes, byte[]>> asked,
            EmitStrategy emitStrategy, Serde<K> keySerde, Serde<A> valueSerde);

    /// Returns the window size.
    long sizeMs();

    /// How long a window takes late records after its end.
    long graceMs();

    /// How long after a window's end no record can change it any more.
    long closesAfterMs();

    /// Rows of a windowed table and the processor that makes them.
    interface WindowedRows<K, A> extends Rows<Windowed<K>, A>, ConnectedStoreProvider {
    }

    static TimeOrSliding of(Windows<?> windows) {
        return new Time(Objects.requireNonNull(windows, "windows is null"));
    }

    static TimeOrSliding of(SlidingWindows windows) {
        return new Sliding(Objects.requireNonNull(windows, "windows is null"));
    }

    private static boolean whenClosed(EmitStrategy strategy) {
        return strategy.type() == EmitStrategy.StrategyType.ON_WINDOW_CLOSE;
    }

    /// Tumbling, hopping, unlimited or the program's own windows.
    record Time(Windows<?> windows) implements TimeOrSliding {
        @Override
        public <K, V, A> WindowedRows<K, A> rows(
                Fold<K, V, A> fold, EmitStrategy emitStrategy, DslStore store) {
            return new WindowFoldedRows<>(fold, windows, whenClosed(emitStrategy), store);
        }

        @Override
        public <K, A> DslStore store(
                String name, Materialized<K, A, WindowStore<Bytes, byte[]>> asked,
                EmitStrategy emitStrategy, Serde<K> keySerde, Serde<A> valueSerde) {
            return DslStores.windows(name, asked, new DslStores.Windowing(windows.size(),
                    Times.sum(windows.size(), graceMs()), false, emitStrategy), keySerde, valueSerde);
        }

        @Override
        public long sizeMs() {
            return windows.size();
        }

        @Override
        public long graceMs() {
            return windows.gracePeriodMs();
        }

        @Override
        public long closesAfterMs() {
            return graceMs();
        }
    }

    /// Sliding windows, whose bounds depend on the records' timestamps.
    record Sliding(SlidingWindows windows) implements TimeOrSliding {
        @Override
        public <K, V, A> WindowedRows<K, A> rows(
                Fold<K, V, A> fold, EmitStrategy emitStrategy, DslStore store) {
            return new SlidingFoldedRows<>(fold, windows, whenClosed(emitStrategy), store);
        }

        /// The retention is twice the window size plus grace, because a new record reads windows that started that
        /// early.
        @Override
        public <K, A> DslStore store(
                String name, Materialized<K, A, WindowStore<Bytes, byte[]>> asked,
                EmitStrategy emitStrategy, Serde<K> keySerde, Serde<A> valueSerde) {
            return DslStores.windows(name, asked, new DslStores.Windowing(sizeMs(),
                    Times.sum(Times.sum(sizeMs(), sizeMs()), graceMs()), true, emitStrategy), keySerde, valueSerde);
        }

        @Override
        public long sizeMs() {
            return windows.timeDifferenceMs();
        }

        @Override
        public long graceMs() {
            return windows.gracePeriodMs();
        }

        /// The end belongs to the window, which therefore takes records in the last millisecond of its grace period.
        @Override
        public long closesAfterMs() {
            return Times.sum(graceMs(), 1);
        }
    }
}
