package moldau.trials.streams;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;
import moldau.client.TopicPartition;
import moldau.client.common.utils.Bytes;
import moldau.client.engine.admin.Committed;
import moldau.streams.KafkaStreams;
import moldau.streams.StoreQueryParameters;
import moldau.streams.StreamsBuilder;
import moldau.streams.Topology;
import moldau.streams.engine.snapshot.SnapshotArchive;
import moldau.streams.errors.InvalidStateStoreException;
import moldau.streams.errors.ProcessorStateException;
import moldau.streams.kstream.Materialized;
import moldau.streams.processor.StateRestoreListener;
import moldau.streams.processor.TaskId;
import moldau.streams.state.KeyValueIterator;
import moldau.streams.state.KeyValueStore;
import moldau.streams.state.QueryableStoreTypes;
import moldau.streams.state.Stores;

/// Applications that keep a topic as a table in the store `rows`.
final class Tables {
    static final String STORE = "rows";

    private Tables() {}

    static Materialized<String, String, KeyValueStore<Bytes, byte[]>> onDisk(String store) {
        return Materialized.as(Stores.persistentTimestampedKeyValueStore(store));
    }

    static Topology of(String topic, Properties settings) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.table(topic, onDisk(STORE).withCachingDisabled());
        return builder.build(settings);
    }

    static KafkaStreams started(Topology topology, Properties settings) {
        KafkaStreams streams = new KafkaStreams(topology, settings);
        streams.start();
        return streams;
    }

    /// Writes the keys `k<from>` and on.
    static void fill(Lab lab, String topic, int from, int to) {
        lab.write(topic, IntStream.range(from, to).mapToObj(key -> "k" + key + "=v").toArray(String[]::new));
    }

    /// Null while the store cannot be read.
    static <V> Map<String, V> rows(KafkaStreams streams, String store) {
        Map<String, V> rows = new TreeMap<>();
        try (KeyValueIterator<String, V> all = streams.store(
                StoreQueryParameters.fromNameAndType(store, QueryableStoreTypes.<String, V>keyValueStore())).all()) {
            all.forEachRemaining(each -> rows.put(each.key, each.value));
            return rows;
        } catch (InvalidStateStoreException | ProcessorStateException _) {
            return null;
        }
    }

    static void untilHas(KafkaStreams streams, int count) throws InterruptedException {
        Lab.until(count + " rows", () -> {
            Map<String, String> rows = rows(streams, STORE);
            return rows != null && rows.size() == count;
        });
    }

    static long committed(Lab lab, String application) {
        return lab.admin().groupOffsets().committed(application).values().stream().mapToLong(Committed::offset).sum();
    }

    /// The last offset that all snapshots of task 0_0 have; -1 if there is none.
    static long archivedOffset(Path archive) {
        try {
            return new SnapshotArchive(archive, -1).of(new TaskId(0, 0)).stream()
                    .mapToLong(each -> each.offer().stores().getFirst().offset()).min().orElse(-1);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /// @return has the number of records that the instance restores
    static LongAdder countRestored(KafkaStreams streams) {
        return countRestored(streams, () -> { });
    }

    /// As above.
    ///
    /// @param begun is called when a restore begins
    static LongAdder countRestored(KafkaStreams streams, Runnable begun) {
        LongAdder restored = new LongAdder();
        streams.setGlobalStateRestoreListener(new StateRestoreListener() {
            @Override
            public void onRestoreStart(TopicPartition changelog, String store, long first, long end) {
                begun.run();
            }

            @Override
            public void onBatchRestored(TopicPartition changelog, String store, long last, long count) {
                restored.add(count);
            }

            @Override
            public void onRestoreEnd(TopicPartition changelog, String store, long total) {}
        });
        return restored;
    }
}
