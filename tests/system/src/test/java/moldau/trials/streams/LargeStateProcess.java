package moldau.trials.streams;

import java.util.Properties;
import java.util.function.LongSupplier;

/// An instance of either library for [StateBenchmark]. For each record it changes the value of its key in a store on
/// disk, and gives the record on. It is closed by SIGTERM.
final class LargeStateProcess {
    static final String STORE = "state";
    /// Begins a line that says of how many tasks the state is here, and how many milliseconds after `start()`.
    static final String READY = "ready ";

    private static final long LOOK_MS = 50;
    private static final long FEW = 10_000;

    private static long startNanos;

    private LargeStateProcess() {}

    /// @param args `moldau` or `kafka`, then settings as `key=value`
    public static void main(String[] args) throws InterruptedException {
        Properties settings = new Properties();
        for (int i = 1; i < args.length; i++) settings.put(args[i].split("=", 2)[0], args[i].split("=", 2)[1]);
        LongSupplier ready = args[0].equals("moldau") ? ours(settings) : apaches(settings);
        long told = 0;
        // Asking costs the instance something, so it ends when all is there.
        while (told < Long.getLong("tasks", 0)) {
            long now = ready.getAsLong();
            if (now != told) System.out.println(READY + now + " " + (System.nanoTime() - startNanos) / 1_000_000);
            told = now;
            Thread.sleep(LOOK_MS);
        }
    }

    private static byte[] changed(byte[] value) {
        byte[] next = value.clone();
        next[0]++;
        return next;
    }

    private static LongSupplier ours(Properties settings) {
        var bytes = moldau.client.common.serialization.Serdes.ByteArray();
        var topology = new moldau.streams.Topology()
                .addSource("in", bytes.deserializer(), bytes.deserializer(), "in").addProcessor("change", Ours::new,
                        "in")
                .addSink("out", "out", bytes.serializer(), bytes.serializer(), "change")
                .addStateStore(moldau.streams.state.Stores.keyValueStoreBuilder(
                        moldau.streams.state.Stores.persistentKeyValueStore(STORE), bytes, bytes), "change");
        var streams = new moldau.streams.KafkaStreams(topology, settings);
        Runtime.getRuntime().addShutdownHook(new Thread(streams::close));
        startNanos = System.nanoTime();
        streams.start();
        return () -> streams.allLocalStorePartitionLags().values().stream().flatMap(each -> each.values().stream())
                .filter(each -> each.offsetLag() <= FEW).count();
    }

    private static LongSupplier apaches(Properties settings) {
        var bytes = org.apache.kafka.common.serialization.Serdes.ByteArray();
        var topology = new org.apache.kafka.streams.Topology()
                .addSource("in", bytes.deserializer(), bytes.deserializer(), "in")
                .addProcessor("change", Apaches::new, "in")
                .addSink("out", "out", bytes.serializer(), bytes.serializer(), "change")
                .addStateStore(org.apache.kafka.streams.state.Stores.keyValueStoreBuilder(
                        org.apache.kafka.streams.state.Stores.persistentKeyValueStore(STORE), bytes, bytes), "change");
        var streams = new org.apache.kafka.streams.KafkaStreams(topology, settings);
        Runtime.getRuntime().addShutdownHook(new Thread(streams::close));
        streams.start();
        return () -> 0;
    }

    private static final class Ours
            extends moldau.streams.processor.api.ContextualProcessor<byte[], byte[], byte[], byte[]> {
        @Override
        public void process(moldau.streams.processor.api.Record<byte[], byte[]> record) {
            moldau.streams.state.KeyValueStore<byte[], byte[]> store = context().getStateStore(STORE);
            // A key that the store has lost ends the instance.
            store.put(record.key(), changed(store.get(record.key())));
            context().forward(record);
        }
    }

    private static final class Apaches
            extends org.apache.kafka.streams.processor.api.ContextualProcessor<byte[], byte[], byte[], byte[]> {
        @Override
        public void process(org.apache.kafka.streams.processor.api.Record<byte[], byte[]> record) {
            org.apache.kafka.streams.state.KeyValueStore<byte[], byte[]> store = context().getStateStore(STORE);
            store.put(record.key(), changed(store.get(record.key())));
            context().forward(record);
        }
    }
}
