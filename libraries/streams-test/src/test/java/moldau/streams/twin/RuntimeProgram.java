package moldau.streams.twin;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.CloseOptions;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StoreQueryParameters;
import org.apache.kafka.streams.errors.InvalidStateStoreException;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import org.apache.kafka.streams.processor.TimestampExtractor;
import org.apache.kafka.streams.state.BuiltInDslStoreSuppliers;
import org.apache.kafka.streams.state.QueryableStoreTypes;
import org.apache.kafka.streams.state.RocksDBConfigSetter;
import org.rocksdb.Options;

/// Runs a [RuntimeTopology] with Apache Kafka Streams. Its [Twin] does so with ours.
public final class RuntimeProgram implements RuntimeLibrary {
    private static final Duration CLOSING = Duration.ofMinutes(2);

    @Override
    public Instance start(RuntimePlan plan, Properties settings, RuntimeWitness witness) {
        settings.put("dsl.store.suppliers.class", BuiltInDslStoreSuppliers.class.getName() + "$"
                + settings.get("dsl.store.suppliers.class") + "DslStoreSuppliers");
        settings.put("default.key.serde", Serdes.StringSerde.class);
        settings.put("default.value.serde", Serdes.StringSerde.class);
        settings.put("default.timestamp.extractor", TimeInValue.class);
        settings.put("rocksdb.config.setter", CountedDatabases.class);
        settings.put(RuntimeWitness.SETTING, witness);
        KafkaStreams streams = new KafkaStreams(new RuntimeTopology(plan, settings, witness).build(), settings);
        streams.setUncaughtExceptionHandler(thrown -> {
            if (isPlanned(thrown)) return StreamThreadExceptionResponse.REPLACE_THREAD;
            witness.failed(thrown);
            return StreamThreadExceptionResponse.SHUTDOWN_CLIENT;
        });
        streams.start();
        return new Running(streams);
    }

    private static boolean isPlanned(Throwable thrown) {
        return thrown instanceof RuntimeTopology.Crash || thrown != null && isPlanned(thrown.getCause());
    }

    private record Running(KafkaStreams streams) implements Instance {
        @Override
        public String global(String key) {
            try {
                return streams.store(StoreQueryParameters.fromNameAndType(RuntimeTopology.NAMES,
                        QueryableStoreTypes.<String, String>keyValueStore())).get(key);
            } catch (InvalidStateStoreException notYet) {
                return null;
            }
        }

        @Override
        public Map<String, Long> memory() {
            Map<String, Long> bytes = new HashMap<>();
            streams.metrics().forEach((name, metric) -> {
                if (name.group().equals("stream-memory-metrics")) {
                    bytes.put(name.name(), ((Number) metric.metricValue()).longValue());
                }
            });
            return bytes;
        }

        @Override
        public void close(boolean losesState) {
            boolean hasEnded = streams.close(CloseOptions.timeout(CLOSING)
                    .withGroupMembershipOperation(CloseOptions.GroupMembershipOperation.LEAVE_GROUP));
            if (!hasEnded) throw new AssertionError("An instance does not end: it is " + streams.state());
            if (losesState) streams.cleanUp();
        }
    }

    /// Has records without a time skipped, which would leave a global table empty.
    public static final class TimeInValue implements TimestampExtractor {
        @Override
        public long extract(ConsumerRecord<Object, Object> record, long partitionTimeMs) {
            if (!(record.value() instanceof String value)) return record.timestamp();
            return value.contains(":") ? Long.parseLong(value.substring(0, value.indexOf(':'))) : -1;
        }
    }

    /// Both libraries create one of these for each database.
    public static final class CountedDatabases implements RocksDBConfigSetter {
        private RuntimeWitness witness;

        @Override
        public void setConfig(String store, Options options, Map<String, Object> settings) {
            witness = (RuntimeWitness) settings.get(RuntimeWitness.SETTING);
            witness.databaseOpened();
            // RocksDB would start sixteen threads for each database that it opens.
            options.setMaxFileOpeningThreads(1);
        }

        @Override
        public void close(String store, Options options) {
            witness.databaseClosed();
        }
    }
}
