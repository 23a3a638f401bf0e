package moldau.streams.twin;

import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.Random;
import java.util.function.BiFunction;

/// Builds the topology that a seed makes. Written for Apache Kafka Streams; its twin has the same text.
public final class RandomProgram implements BiFunction<Long, Properties, List<Object>> {
    /// @param settings get what the program needs
    /// @return the topology, how many topics it writes, and its steps as a text
    @Override
    public List<Object> apply(Long seed, Properties settings) {
        // Each library is told its own class.
        settings.put("dsl.store.suppliers.class",
                "org.apache.kafka.streams.state.BuiltInDslStoreSuppliers$InMemoryDslStoreSuppliers");
        List<String> text = new ArrayList<>();
        RandomTopology program = new RandomTopology(new Random(seed), settings, text);
        return List.of(program.builder().build(settings), program.outputs(), String.join("\n", text));
    }
}
