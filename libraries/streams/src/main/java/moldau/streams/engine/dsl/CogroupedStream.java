package moldau.streams.engine.dsl;

import static moldau.streams.engine.dsl.GraphPlace.first;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import moldau.client.common.serialization.Serde;
import moldau.client.common.utils.Bytes;
import moldau.streams.kstream.Aggregator;
import moldau.streams.kstream.CogroupedKStream;
import moldau.streams.kstream.EmitStrategy;
import moldau.streams.kstream.Initializer;
import moldau.streams.kstream.KGroupedStream;
import moldau.streams.kstream.KTable;
import moldau.streams.kstream.Materialized;
import moldau.streams.kstream.Merger;
import moldau.streams.kstream.Named;
import moldau.streams.kstream.SessionWindowedCogroupedKStream;
import moldau.streams.kstream.SessionWindows;
import moldau.streams.kstream.SlidingWindows;
import moldau.streams.kstream.TimeWindowedCogroupedKStream;
import moldau.streams.kstream.Window;
import moldau.streams.kstream.Windowed;
import moldau.streams.kstream.WindowedSerdes;
import moldau.streams.kstream.Windows;
import moldau.streams.state.KeyValueStore;
import moldau.streams.state.SessionStore;
import moldau.streams.state.WindowStore;

/// The implementation of [CogroupedKStream].
final class CogroupedStream<K, VOut> implements CogroupedKStream<K, VOut> {
    private static final String PREFIX = "COGROUPKSTREAM-AGGREGATE-";
    private static final EmitStrategy WITH_UPDATES = EmitStrategy.onWindowUpdate();

    private final Map<GroupedStream<K, ?>, Aggregator<? super K, ?, VOut>> parts =
            new LinkedHashMap<>();

    @Override
    public <V> CogroupedKStream<K, VOut> cogroup(
            KGroupedStream<K, V> groupedStream, Aggregator<? super K, ? super V, VOut> aggregator) {
        Objects.requireNonNull(groupedStream, "groupedStream is null");
        Objects.requireNonNull(aggregator, "aggregator is null");
        parts.put((GroupedStream<K, V>) groupedStream, aggregator);
        return this;
    }

    private Names names() {
        return parts.keySet().iterator().next().at().names();
    }

    private Serde<K> keys(Serde<K> asked) {
        return first(asked, parts.keySet().iterator().next().at().keySerde());
    }

    private static void check(
            Initializer<?> initializer, Named named, Materialized<?, ?, ?> asked) {
        Objects.requireNonNull(initializer, "initializer is null");
        Objects.requireNonNull(named, "named is null");
        Objects.requireNonNull(asked, "materialized is null");
    }

    @Override
    public KTable<K, VOut> aggregate(
            Initializer<VOut> initializer, Named named,
            Materialized<K, VOut, KeyValueStore<Bytes, byte[]>> asked) {
        check(initializer, named, asked);
        Serde<K> keys = keys(asked.keySerde());
        String name = names().store(asked, PREFIX);
        DslStore store = DslStores.rows(name, asked, keys, asked.valueSerde());
        return new Cogrouping<K, K, VOut>(parts, initializer, named.name(), store).table(
                FoldedRows::new, keys, asked.valueSerde(), asked.storeName());
    }

    @Override
    public <W extends Window> TimeWindowedCogroupedKStream<K, VOut> windowedBy(Windows<W> windows) {
        return windowed(TimeOrSliding.of(windows));
    }

    @Override
    public TimeWindowedCogroupedKStream<K, VOut> windowedBy(SlidingWindows windows) {
        return windowed(TimeOrSliding.of(windows));
    }

    private TimeWindowedCogroupedKStream<K, VOut> windowed(TimeOrSliding windows) {
        return (initializer, named, asked) -> {
            check(initializer, named, asked);
            return aggregate(windows, initializer, named, asked);
        };
    }

    private KTable<Windowed<K>, VOut> aggregate(
            TimeOrSliding windows, Initializer<VOut> initializer, Named named,
            Materialized<K, VOut, WindowStore<Bytes, byte[]>> asked) {
        Serde<K> keys = keys(asked.keySerde());
        String name = names().store(asked, PREFIX);
        DslStore store = windows.store(name, asked, WITH_UPDATES, keys, asked.valueSerde());
        Serde<Windowed<K>> windowed = keys == null ? null
                : new WindowedSerdes.TimeWindowedSerde<>(keys, windows.sizeMs());
        return new Cogrouping<K, Windowed<K>, VOut>(parts, initializer, named.name(), store)
                .closingAfter(windows.closesAfterMs())
                .table(new Cogrouping.Kind<K, Windowed<K>, VOut>() {
                    @Override
                    public <V> TimeOrSliding.WindowedRows<K, VOut> rows(
                            Fold<K, V, VOut> fold, DslStore store) {
                        return windows.rows(fold, WITH_UPDATES, store);
                    }
                }, windowed, asked.valueSerde(), asked.storeName());
    }

    @Override
    public SessionWindowedCogroupedKStream<K, VOut> windowedBy(SessionWindows windows) {
        Objects.requireNonNull(windows, "windows is null");
        return (initializer, merger, named, asked) -> {
            check(initializer, named, asked);
            Objects.requireNonNull(merger, "sessionMerger is null");
            return aggregate(windows, initializer, merger, named, asked);
        };
    }

    private KTable<Windowed<K>, VOut> aggregate(
            SessionWindows windows, Initializer<VOut> initializer, Merger<? super K, VOut> merger,
            Named named, Materialized<K, VOut, SessionStore<Bytes, byte[]>> asked) {
        Serde<K> keys = keys(asked.keySerde());
        String name = names().store(asked, PREFIX);
        DslStore store =
                SessionWindowedStream.store(name, asked, windows, WITH_UPDATES, keys, asked.valueSerde());
        return new Cogrouping<K, Windowed<K>, VOut>(parts, initializer, named.name(), store)
                .closingAfter(SessionWindowedStream.closesAfterMs(windows))
                .table(new Cogrouping.Kind<K, Windowed<K>, VOut>() {
                    @Override
                    public <V> SessionFoldedRows<K, V, VOut> rows(
                            Fold<K, V, VOut> fold, DslStore store) {
                        return new SessionFoldedRows<>(fold, merger, windows, false, store);
                    }
                }, SessionWindowedStream.windowed(keys), asked.valueSerde(), asked.storeName());
    }
}
