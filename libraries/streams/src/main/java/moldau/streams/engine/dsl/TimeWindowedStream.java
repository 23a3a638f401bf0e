package moldau.streams.engine.dsl;

import static moldau.streams.engine.dsl.GraphPlace.first;

import java.util.Objects;
import moldau.client.common.serialization.Serde;
import moldau.client.common.serialization.Serdes;
import moldau.client.common.utils.Bytes;
import moldau.streams.kstream.Aggregator;
import moldau.streams.kstream.EmitStrategy;
import moldau.streams.kstream.Initializer;
import moldau.streams.kstream.KTable;
import moldau.streams.kstream.Materialized;
import moldau.streams.kstream.Named;
import moldau.streams.kstream.Reducer;
import moldau.streams.kstream.TimeWindowedKStream;
import moldau.streams.kstream.Windowed;
import moldau.streams.kstream.WindowedSerdes;
import moldau.streams.state.WindowStore;

/// The implementation of [TimeWindowedKStream].
final class TimeWindowedStream<K, V> implements TimeWindowedKStream<K, V> {
    private final GroupedStream<K, V> group;
    private final TimeOrSliding windows;
    private EmitStrategy emitStrategy = EmitStrategy.onWindowUpdate();

    TimeWindowedStream(GroupedStream<K, V> group, TimeOrSliding windows) {
        this.group = group;
        this.windows = windows;
    }

    @Override
    public TimeWindowedKStream<K, V> emitStrategy(EmitStrategy emitStrategy) {
        if (windows.sizeMs() == Long.MAX_VALUE
                && emitStrategy.type() == EmitStrategy.StrategyType.ON_WINDOW_CLOSE) {
            throw new IllegalArgumentException(
                    "An unlimited window never closes, so it would never emit a result. Use"
                            + " EmitStrategy.onWindowUpdate().");
        }
        this.emitStrategy = emitStrategy;
        return this;
    }

    @Override
    public KTable<Windowed<K>, Long> count(Named named) {
        return fold(Fold.count(), "AGGREGATE", named, Materialized.with(null, null), Serdes.Long());
    }

    @Override
    public KTable<Windowed<K>, Long> count(
            Named named, Materialized<K, Long, WindowStore<Bytes, byte[]>> materialized) {
        if (windows instanceof TimeOrSliding.Time) group.at().names().skipBeforeCount(materialized);
        return fold(Fold.count(), "AGGREGATE", named, materialized, Serdes.Long());
    }

    @Override
    public KTable<Windowed<K>, V> reduce(
            Reducer<V> reducer, Named named,
            Materialized<K, V, WindowStore<Bytes, byte[]>> materialized) {
        Objects.requireNonNull(reducer, "reducer is null");
        return fold(Fold.of(reducer), "REDUCE", named, materialized, group.at().valueSerde());
    }

    @Override
    public <VOut> KTable<Windowed<K>, VOut> aggregate(
            Initializer<VOut> initializer, Aggregator<? super K, ? super V, VOut> aggregator,
            Named named, Materialized<K, VOut, WindowStore<Bytes, byte[]>> materialized) {
        Objects.requireNonNull(initializer, "initializer is null");
        Objects.requireNonNull(aggregator, "aggregator is null");
        return fold(Fold.of(initializer, aggregator), "AGGREGATE", named, materialized, null);
    }

    private <A> KTable<Windowed<K>, A> fold(
            Fold<K, V, A> fold, String kind, Named named,
            Materialized<K, A, WindowStore<Bytes, byte[]>> asked, Serde<A> valueSerde) {
        Objects.requireNonNull(named, "named is null");
        Objects.requireNonNull(asked, "materialized is null");
        GraphPlace<K, V> at = group.at();
        String prefix = "KSTREAM-" + kind + "-";
        Serde<K> keys = first(asked.keySerde(), at.keySerde());
        Serde<A> values = first(asked.valueSerde(), valueSerde);
        String store = at.names().store(asked, prefix);
        String name = at.names().processor(named, prefix);
        TimeOrSliding.WindowedRows<K, A> rows = windows.rows(fold, emitStrategy,
                windows.store(store, asked, emitStrategy, keys, values));
        GraphPlace<Windowed<K>, A> place = group.partitionedByKey(store, asked.storeName() != null).then(name,
                GraphStep.Effect.NONE, rows,
                keys == null ? null : new WindowedSerdes.TimeWindowedSerde<>(
                        keys, windows.sizeMs()),
                values);
        place.step().closesAfter(windows.closesAfterMs());
        return new DslTable<>(place, asked.storeName(), rows);
    }
}
