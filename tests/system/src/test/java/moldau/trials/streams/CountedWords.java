package moldau.trials.streams;

/// The same topology for both libraries: counts the records of each key, in a store `counts`.
final class CountedWords {
    private CountedWords() {}

    static moldau.streams.Topology ours() {
        return ours(false);
    }

    /// @param onDisk whether the store outlives the process
    static moldau.streams.Topology ours(boolean onDisk) {
        var topology = new moldau.streams.Topology().addSource("in", "in")
                .addProcessor("count", Ours::new, "in").addSink("out", "out", "count");
        return topology.addStateStore(moldau.streams.state.Stores.keyValueStoreBuilder(
                onDisk ? moldau.streams.state.Stores.persistentKeyValueStore("counts")
                        : moldau.streams.state.Stores.inMemoryKeyValueStore("counts"),
                moldau.client.common.serialization.Serdes.String(),
                moldau.client.common.serialization.Serdes.Long()), "count");
    }

    static org.apache.kafka.streams.Topology apaches(boolean onDisk) {
        var topology = new org.apache.kafka.streams.Topology().addSource("in", "in")
                .addProcessor("count", Apaches::new, "in").addSink("out", "out", "count");
        return topology.addStateStore(org.apache.kafka.streams.state.Stores.keyValueStoreBuilder(
                onDisk ? org.apache.kafka.streams.state.Stores.persistentKeyValueStore("counts")
                        : org.apache.kafka.streams.state.Stores.inMemoryKeyValueStore("counts"),
                org.apache.kafka.common.serialization.Serdes.String(),
                org.apache.kafka.common.serialization.Serdes.Long()), "count");
    }

    private static final class Ours
            extends moldau.streams.processor.api.ContextualProcessor<String, String, String, String> {
        @Override
        public void process(moldau.streams.processor.api.Record<String, String> record) {
            moldau.streams.state.KeyValueStore<String, Long> counts = context().getStateStore("counts");
            Long before = counts.get(record.key());
            long now = before == null ? 1 : before + 1;
            counts.put(record.key(), now);
            context().forward(record.withValue("" + now));
        }
    }

    private static final class Apaches
            extends org.apache.kafka.streams.processor.api.ContextualProcessor<String, String, String, String> {
        @Override
        public void process(org.apache.kafka.streams.processor.api.Record<String, String> record) {
            org.apache.kafka.streams.state.KeyValueStore<String, Long> counts =
                    context().getStateStore("counts");
            Long before = counts.get(record.key());
            long now = before == null ? 1 : before + 1;
            counts.put(record.key(), now);
            context().forward(record.withValue("" + now));
        }
    }
}
