package moldau.streams.engine.snapshot;

import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import moldau.client.TopicPartition;
import moldau.client.common.serialization.Serdes;
import moldau.streams.Topology;
import moldau.streams.engine.task.Bench;
import moldau.streams.engine.task.StreamTask;
import moldau.streams.processor.TaskId;
import moldau.streams.processor.api.Processor;
import moldau.streams.processor.api.Record;
import moldau.streams.state.KeyValueStore;
import moldau.streams.state.Stores;

/// A task with one store on disk, of which tests take snapshots.
final class OneStore {
    static final TaskId TASK = new TaskId(0, 0);
    static final TopicPartition CHANGELOG = new TopicPartition("app-s-changelog", 0);
    static final String WORD = "the content of a store";

    private OneStore() {}

    static StreamTask task(Path state) {
        return new Bench(state.toFile()).task(new Topology().addSource("in", "a").addProcessor("none", Idle::new, "in")
                .addStateStore(Stores.keyValueStoreBuilder(
                        Stores.persistentKeyValueStore("s"), Serdes.Integer(), Serdes.String()), "none"));
    }

    private static final class Idle implements Processor<Object, Object, Void, Void> {
        @Override
        public void process(Record<Object, Object> record) {}
    }

    @SuppressWarnings("unchecked")
    static KeyValueStore<Integer, String> store(StreamTask task) {
        return (KeyValueStore<Integer, String>) task.stateStores().get("s");
    }

    static List<SnapshotSource.OpenStore> open(StreamTask task) {
        return List.of(new SnapshotSource.OpenStore("s", task.files().get("s"), CHANGELOG, "id", 7));
    }

    /// Of a thousand bytes.
    static String value(int key) {
        byte[] noise = new byte[500];
        new Random(key).nextBytes(noise);
        return WORD + HexFormat.of().formatHex(noise);
    }
}
