package moldau.streams.engine.dsl;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import moldau.client.common.serialization.Serde;
import moldau.streams.engine.topology.TopologyNode;
import moldau.streams.processor.ConnectedStoreProvider;

/// Where a stream or table stands in the program.
///
/// @param name of its processor
/// @param sources that feed it, down from the last repartition
/// @param keySerde null if unknown: then the application's default is used
/// @param valueSerde null if unknown: then the application's default is used
record GraphPlace<K, V>(
        Graph graph, GraphStep step, String name, Set<String> sources, Serde<K> keySerde,
        Serde<V> valueSerde) {

    Names names() {
        return graph.names;
    }

    /// Adds a processor below. What follows stands there.
    <KOut, VOut> GraphPlace<KOut, VOut> then(
            String processor, GraphStep.Effect effect, ConnectedStoreProvider supplier,
            Serde<KOut> newKeySerde, Serde<VOut> newValueSerde) {
        GraphStep added = graph.add(step, new GraphStep(processor, effect, worker(processor, supplier)));
        return new GraphPlace<>(graph, added, processor, sources, newKeySerde, newValueSerde);
    }

    /// Ends here, with a processor.
    void end(String processor, ConnectedStoreProvider supplier) {
        graph.add(step, new GraphStep(processor, worker(processor, supplier)));
    }

    /// A step that is one processor, with stores that already are in the topology.
    static GraphStep.Part worker(
            String processor, ConnectedStoreProvider supplier, String... storeNames) {
        return (blueprint, parents) -> {
            blueprint.add(new TopologyNode.Worker(processor, supplier, parents));
            if (storeNames.length > 0) {
                blueprint.connect(processor, storeNames);
            }
        };
    }

    /// The same below a repartition.
    GraphPlace<K, V> repartitioned(GraphStep repartition) {
        return new GraphPlace<>(graph, repartition, repartition.name, Set.of(repartition.name),
                keySerde, valueSerde);
    }

    <VOther> GraphPlace<K, VOther> withSerdes(Serde<K> newKeySerde, Serde<VOther> newValueSerde) {
        return new GraphPlace<>(graph, step, name, sources, newKeySerde, newValueSerde);
    }

    /// Sources of both, whose topics must have equal numbers of partitions from now on.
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
