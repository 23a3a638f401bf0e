package moldau.streams.engine.dsl;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import moldau.client.common.serialization.Serde;
import moldau.streams.engine.topology.TopologyNode;
import moldau.streams.processor.ConnectedStoreProvider;

/// The position of a stream or table in the logical graph, with its serdes.
///
/// @param name the name of its processor
/// @param sources the source nodes that feed it since the last repartition
/// @param keySerde null for the application's default
/// @param valueSerde null for the application's default
record GraphPlace<K, V>(
        Graph graph, GraphStep step, String name, Set<String> sources, Serde<K> keySerde,
        Serde<V> valueSerde) {

    Names names() {
        return graph.names;
    }

    /// Adds a child processor, and returns its position in the graph.
    <KOut, VOut> GraphPlace<KOut, VOut> then(
            String processor, GraphStep.Effect effect, ConnectedStoreProvider supplier,
            Serde<KOut> newKeySerde, Serde<VOut> newValueSerde) {
        GraphStep added = graph.add(step, new GraphStep(processor, effect, worker(processor, supplier)));
        return new GraphPlace<>(graph, added, processor, sources, newKeySerde, newValueSerde);
    }

    /// Adds a terminal processor.
    void end(String processor, ConnectedStoreProvider supplier) {
        graph.add(step, new GraphStep(processor, worker(processor, supplier)));
    }

    /// Returns a step that adds one processor and connects it to existing stores.
    static GraphStep.Part worker(
            String processor, ConnectedStoreProvider supplier, String... storeNames) {
        return (blueprint, parents) -> {
            blueprint.add(new TopologyNode.Worker(processor, supplier, parents));
            if (storeNames.length > 0) {
                blueprint.connect(processor, storeNames);
            }
        };
    }

    /// Returns the position downstream of a repartition step, with the same serdes.
    GraphPlace<K, V> repartitioned(GraphStep repartition) {
        return new GraphPlace<>(graph, repartition, repartition.name, Set.of(repartition.name),
                keySerde, valueSerde);
    }

    <VOther> GraphPlace<K, VOther> withSerdes(Serde<K> newKeySerde, Serde<VOther> newValueSerde) {
        return new GraphPlace<>(graph, step, name, sources, newKeySerde, newValueSerde);
    }

    /// Requires this stream's sources to be copartitioned with those of `others`, and returns all these sources.
    Set<String> copartitionedWith(List<GraphPlace<?, ?>> others) {
        Set<String> all = new HashSet<>(sources);
        others.forEach(other -> all.addAll(other.sources));
        graph.copartition(all);
        return all;
    }

    static <T> T first(T asked, T otherwise) {
        return asked != null ? asked : otherwise;
    }
}
