package moldau.trials.contract;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.CloseOptions;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.KafkaStreams.State;
import org.apache.kafka.streams.StoreQueryParameters;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.errors.InvalidStateStoreException;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Named;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.processor.PunctuationType;
import org.apache.kafka.streams.processor.StreamPartitioner;
import org.apache.kafka.streams.processor.api.Processor;
import org.apache.kafka.streams.processor.api.ProcessorContext;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.KeyValueBytesStoreSupplier;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.QueryableStoreTypes;
import org.apache.kafka.streams.state.Stores;

/// A small application with random settings, which copies its input to its stores and its output.
final class SpiedApplication implements AutoCloseable {
    static final String STORE = "rows";
    static final String UNLOGGED = "unlogged";
    static final String GLOBAL = "names";

    final StreamsSpy spy = new StreamsSpy();
    final Properties settings;
    final String input;
    final boolean isOnDisk;
    final boolean hasGlobalStore;
    final List<Throwable> failures = new CopyOnWriteArrayList<>();
    private volatile StreamThreadExceptionResponse response = StreamThreadExceptionResponse.SHUTDOWN_CLIENT;
    /// Of the latest processor.
    volatile ProcessorContext<String, String> context;
    volatile KafkaStreams streams;
    private final ContractRun run;
    private final boolean isCached;
    private final boolean usesDefaultSerde;

    SpiedApplication(ContractRun run, boolean isOnDisk) {
        this.run = run;
        this.isOnDisk = isOnDisk;
        this.input = run.name() + "in";
        this.hasGlobalStore = run.chance("global");
        this.isCached = run.chance("cached");
        this.usesDefaultSerde = run.chance("defaults");
        this.settings = quickSettings(run);
        settings.put("processing.guarantee", run.choose("guarantee", List.of("at_least_once", "exactly_once_v2")));
        settings.put("group.protocol", run.choose("protocol", List.of("classic", "classic", "streams")));
        settings.putAll(Map.of(StreamsSpy.SETTING, spy, "default.key.serde", StreamsSpy.DefaultSerde.class,
                "default.value.serde", StreamsSpy.DefaultSerde.class));
        for (String each : List.of("deserialization.exception.handler", "processing.exception.handler",
                "production.exception.handler", "default.timestamp.extractor", "rocksdb.config.setter")) {
            settings.put(each, StreamsSpy.Plugin.class);
        }
        for (String each : List.of("in", "out", GLOBAL)) run.cluster().create(run.name() + each, 1);
        if (hasGlobalStore) run.cluster().write(run.name() + GLOBAL, "x", "y");
    }

    /// Settings that an application needs, and others that only save time.
    static Properties quickSettings(ContractRun run) {
        var all = new Properties();
        all.putAll(Map.of("application.id", run.name(), "bootstrap.servers", run.cluster().address(),
                "state.dir", run.directory().resolve("state").toString(), "commit.interval.ms", "100",
                "retry.backoff.ms", "20", "fetch.max.wait.ms", "100", "metric.reporters", "",
                "enable.metrics.push", "false", "transaction.timeout.ms", "120000", "reconnect.backoff.max.ms", "200"));
        return all;
    }

    /// A failed thread of Apache's stays in a classic group, and its successor waits until that session has expired.
    void replaceFailedThreads() {
        response = StreamThreadExceptionResponse.REPLACE_THREAD;
        settings.putAll(Map.of("group.protocol", "classic", "session.timeout.ms", 4_000, "heartbeat.interval.ms", 300));
    }

    /// Creates the next instance.
    KafkaStreams create() {
        streams = new KafkaStreams(topology(), settings);
        streams.setGlobalStateRestoreListener(spy);
        streams.setUncaughtExceptionHandler(failure -> {
            failures.add(failure);
            spy.called("uncaught");
            return response;
        });
        return streams;
    }

    private Topology topology() {
        Serde<String> text = Serdes.String();
        var builder = new StreamsBuilder();
        var rows = Stores.keyValueStoreBuilder(supplier(STORE), text, spy.serde("store"));
        builder.addStateStore(isCached ? rows.withCachingEnabled() : rows);
        builder.addStateStore(Stores.keyValueStoreBuilder(supplier(UNLOGGED), text, text).withLoggingDisabled());
        StreamPartitioner<String, String> partitioner = (_, _, _, _) -> {
            spy.called("partitioner");
            return Optional.empty();
        };
        builder.stream(input, Consumed.with(usesDefaultSerde ? null : text, spy.serde("source")).withName("source"))
                .process(Copier::new, Named.as("copier"), STORE, UNLOGGED)
                .to(run.name() + "out", Produced.with(text, spy.serde("sink"), partitioner).withName("sink"));
        if (hasGlobalStore) {
            builder.globalTable(run.name() + GLOBAL, Consumed.with(text, text),
                    Materialized.as(Stores.inMemoryKeyValueStore(GLOBAL)));
        }
        return builder.build();
    }

    private KeyValueBytesStoreSupplier supplier(String name) {
        return isOnDisk ? Stores.persistentKeyValueStore(name) : Stores.inMemoryKeyValueStore(name);
    }

    private final class Copier implements Processor<String, String, String, String> {
        private KeyValueStore<String, String> rows;
        private KeyValueStore<String, String> unlogged;

        @Override
        public void init(ProcessorContext<String, String> given) {
            context = given;
            rows = given.getStateStore(STORE);
            unlogged = given.getStateStore(UNLOGGED);
            given.schedule(Duration.ofDays(10_000), PunctuationType.STREAM_TIME, _ -> spy.called("punctuate"));
            spy.called("init");
        }

        @Override
        public void process(Record<String, String> record) {
            spy.called("process " + record.key());
            rows.put(record.key(), record.value());
            unlogged.put(record.key(), record.value());
            context.forward(record);
        }

        @Override
        public void close() {
            spy.called("close");
        }
    }

    long committed() {
        return run.cluster().committed(run.name(), input);
    }

    /// Waits until the instance has its task and has committed so many records, or has ended.
    void settle(int count) {
        run.await(count + " records are committed", () -> streams.state().hasCompletedShutdown()
                || streams.state() == State.RUNNING && committed() >= count && keys(STORE) != null);
    }

    /// Null if the store cannot be read now.
    List<Object> keys(String store) {
        var asked = StoreQueryParameters.fromNameAndType(store, QueryableStoreTypes.keyValueStore());
        try (var all = streams.store(asked).all()) {
            var keys = new ArrayList<>();
            all.forEachRemaining(each -> keys.add(each.key));
            return keys;
        } catch (InvalidStateStoreException | IllegalStateException _) {
            return null;
        }
    }

    /// The stores that have files.
    List<String> storesOnDisk() {
        Path task = run.directory().resolve("state/" + run.name() + "/0_0/rocksdb");
        return Stream.of(STORE, UNLOGGED).filter(each -> Files.exists(task.resolve(each))).toList();
    }

    static boolean leave(KafkaStreams instance) {
        return instance.close(CloseOptions.timeout(Duration.ofMinutes(1))
                .withGroupMembershipOperation(CloseOptions.GroupMembershipOperation.LEAVE_GROUP));
    }

    @Override
    public void close() {
        if (streams != null) leave(streams);
    }
}
