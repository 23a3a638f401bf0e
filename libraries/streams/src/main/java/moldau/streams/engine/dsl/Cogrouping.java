package moldau.streams.engine.dsl;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import moldau.client.common.serialization.Serde;
import moldau.streams.kstream.Aggregator;
import moldau.streams.kstream.Initializer;
import moldau.streams.kstream.KTable;
import moldau.streams.processor.ConnectedStoreProvider;

/// Builds the nodes of a cogroup: one aggregating processor for each grouped stream, all sharing one store, and one
/// processor that merges their updates.
///
/// @param <KR> key of the result
final class Cogrouping<K, KR, VOut> {
    /// Creates the aggregation for each input stream. The aggregations differ only in their aggregator.
    interface Kind<K, KR, VOut> {
        <V> Rows<KR, VOut> rows(Fold<K, V, VOut> fold, DslStore store);
    }

    private final Map<GroupedStream<K, ?>, Aggregator<? super K, ?, VOut>> parts;
    private final Initializer<VOut> initializer;
    private final String requestedName;
    private final DslStore store;
    private Long closesAfterMs;

    Cogrouping(
            Map<GroupedStream<K, ?>, Aggregator<? super K, ?, VOut>> parts,
            Initializer<VOut> initializer, String requestedName, DslStore store) {
        this.parts = parts;
        this.initializer = initializer;
        this.requestedName = requestedName;
        this.store = store;
    }

    /// Marks the result as windowed, with windows that close so long after their end.
    Cogrouping<K, KR, VOut> closingAfter(long ms) {
        closesAfterMs = ms;
        return this;
    }

    KTable<KR, VOut> table(
            Kind<K, KR, VOut> kind, Serde<KR> keySerde, Serde<VOut> valueSerde, String queryable) {
        Map<GroupedStream<K, ?>, GraphPlace<K, ?>> partitionedByKey = new LinkedHashMap<>();
        Set<String> sources = new HashSet<>();
        parts.keySet().forEach(part -> {
            GraphPlace<K, ?> place = part.partitionedByKey(store.name(), queryable != null);
            partitionedByKey.put(part, place);
            sources.addAll(place.sources());
        });
        Graph graph = partitionedByKey.values().iterator().next().graph();
        graph.copartition(sources);
        List<Rows<KR, VOut>> all = new ArrayList<>();
        List<GraphStep> steps = new ArrayList<>();
        partitionedByKey.forEach((part, place) -> {
            String name = graph.names.suffixed(
                    requestedName, "-cogroup-agg-" + steps.size(), "COGROUPKSTREAM-AGGREGATE-");
            Rows<KR, VOut> rows = rows(kind, parts.get(part));
            all.add(rows);
            steps.add(place.then(name, GraphStep.Effect.NONE, (ConnectedStoreProvider) rows, null, null)
                    .step());
        });
        String merge = graph.names.suffixed(requestedName, "-cogroup-merge", "COGROUPKSTREAM-MERGE-");
        GraphStep step = graph.add(steps, new GraphStep(merge, GraphPlace.worker(merge, Stateless.pass())));
        if (closesAfterMs != null) {
            step.closesAfter(closesAfterMs);
        }
        return new DslTable<>(new GraphPlace<>(graph, step, merge, sources, keySerde, valueSerde),
                queryable, new Together<>(all));
    }

    @SuppressWarnings("unchecked")
    private <V> Rows<KR, VOut> rows(
            Kind<K, KR, VOut> kind, Aggregator<? super K, ?, VOut> aggregator) {
        return kind.rows(Fold.of(initializer, (Aggregator<? super K, V, VOut>) aggregator), store);
    }

    /// The result table of a cogroup, whose processors all update the same store.
    private record Together<K, V>(List<Rows<K, V>> parts) implements Rows<K, V> {
        @Override
        public boolean sendOldValues(boolean force) {
            parts.forEach(part -> part.sendOldValues(force));
            return true;
        }

        @Override
        public RowLookup.Source<K, V> lookups() {
            return parts.getFirst().lookups();
        }

        @Override
        public boolean isVersioned() {
            return parts.getFirst().isVersioned();
        }
    }
}
