package moldau.streams.engine.dsl;

import static moldau.streams.engine.dsl.GraphPlace.first;

import java.util.Objects;
import moldau.client.common.serialization.Serde;
import moldau.client.common.serialization.Serdes;
import moldau.client.common.utils.Bytes;
import moldau.streams.engine.store.Times;
import moldau.streams.kstream.Aggregator;
import moldau.streams.kstream.EmitStrategy;
import moldau.streams.kstream.Initializer;
import moldau.streams.kstream.KTable;
import moldau.streams.kstream.Materialized;
import moldau.streams.kstream.Merger;
import moldau.streams.kstream.Named;
import moldau.streams.kstream.Reducer;
import moldau.streams.kstream.SessionWindowedKStream;
import moldau.streams.kstream.SessionWindows;
import moldau.streams.kstream.Windowed;
import moldau.streams.kstream.WindowedSerdes;
import moldau.streams.state.SessionStore;

/// The implementation of [SessionWindowedKStream].
final class SessionWindowedStream<K, V> implements SessionWindowedKStream<K, V> {
    private final GroupedStream<K, V> group;
    private final SessionWindows windows;
    private EmitStrategy emitStrategy = EmitStrategy.onWindowUpdate();

    SessionWindowedStream(GroupedStream<K, V> group, SessionWindows windows) {
        this.group = group;
        this.windows = Objects.requireNonNull(windows, "windows is null");
    }

    @Override
    public SessionWindowedKStream<K, V> emitStrategy(EmitStrategy emitStrategy) {
        this.emitStrategy = emitStrategy;
        return this;
    }

    @Override
    public KTable<Windowed<K>, Long> count(Named named) {
        return counted(named, Materialized.with(null, null));
    }

    @Override
    public KTable<Windowed<K>, Long> count(
            Named named, Materialized<K, Long, SessionStore<Bytes, byte[]>> materialized) {
        group.at().names().skipBeforeCount(materialized);
        return counted(named, materialized);
    }

    private KTable<Windowed<K>, Long> counted(Named named, Materialized<K, Long, SessionStore<Bytes, byte[]>> asked) {
        return fold(Fold.count(), (_, one, two) -> one + two, "AGGREGATE", named, asked, Serdes.Long());
    }

    @Override
    public KTable<Windowed<K>, V> reduce(
            Reducer<V> reducer, Named named,
            Materialized<K, V, SessionStore<Bytes, byte[]>> materialized) {
        Objects.requireNonNull(reducer, "reducer is null");
        return fold(Fold.of(reducer),
                (_, one, two) -> one == null ? two : reducer.apply(one, two), "REDUCE", named,
                materialized, group.at().valueSerde());
    }

    @Override
    public <VOut> KTable<Windowed<K>, VOut> aggregate(
            Initializer<VOut> initializer, Aggregator<? super K, ? super V, VOut> aggregator,
            Merger<? super K, VOut> sessionMerger, Named named,
            Materialized<K, VOut, SessionStore<Bytes, byte[]>> materialized) {
        Objects.requireNonNull(initializer, "initializer is null");
        Objects.requireNonNull(aggregator, "aggregator is null");
        Objects.requireNonNull(sessionMerger, "sessionMerger is null");
        return fold(Fold.of(initializer, aggregator), sessionMerger, "AGGREGATE", named,
                materialized, null);
    }

    private <A> KTable<Windowed<K>, A> fold(
            Fold<K, V, A> fold, Merger<? super K, A> merger, String kind, Named named,
            Materialized<K, A, SessionStore<Bytes, byte[]>> asked, Serde<A> valueSerde) {
        Objects.requireNonNull(named, "named is null");
        Objects.requireNonNull(asked, "materialized is null");
        GraphPlace<K, V> at = group.at();
        String prefix = "KSTREAM-" + kind + "-";
        Serde<K> keys = first(asked.keySerde(), at.keySerde());
        Serde<A> values = first(asked.valueSerde(), valueSerde);
        String store = at.names().store(asked, prefix);
        String name = at.names().processor(named, prefix);
        SessionFoldedRows<K, V, A> rows =
                rows(fold, merger, store(store, asked, windows, emitStrategy, keys, values));
        GraphPlace<Windowed<K>, A> place = group.partitionedByKey(store, asked.storeName() != null).then(
                name, GraphStep.Effect.NONE, rows, windowed(keys), values);
        place.step().closesAfter(closesAfterMs(windows));
        return new DslTable<>(place, asked.storeName(), rows);
    }

    private <A> SessionFoldedRows<K, V, A> rows(
            Fold<K, V, A> fold, Merger<? super K, A> merger, DslStore store) {
        return new SessionFoldedRows<>(fold, merger, windows,
                emitStrategy.type() == EmitStrategy.StrategyType.ON_WINDOW_CLOSE, store);
    }

    /// How long after a session's end no record can change it any more. One that comes exactly a gap later joins it.
    static long closesAfterMs(SessionWindows windows) {
        return Times.sum(Times.sum(windows.inactivityGap(), windows.gracePeriodMs()), 1);
    }

    static <K, A> DslStore store(
            String name, Materialized<K, A, SessionStore<Bytes, byte[]>> asked,
            SessionWindows windows, EmitStrategy emitStrategy, Serde<K> keySerde,
            Serde<A> valueSerde) {
        long neededMs = Times.sum(windows.inactivityGap(), windows.gracePeriodMs());
        return DslStores.sessions(name, asked,
                new DslStores.Windowing(0, neededMs, false, emitStrategy), keySerde, valueSerde);
    }

    static <K> Serde<Windowed<K>> windowed(Serde<K> keySerde) {
        return keySerde == null ? null : new WindowedSerdes.SessionWindowedSerde<>(keySerde);
    }
}
