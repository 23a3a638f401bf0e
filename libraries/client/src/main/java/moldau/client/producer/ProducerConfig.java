package moldau.client.producer;

import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import moldau.base.settings.SecurityKeys;
import moldau.client.CommonClientConfigs;
import moldau.client.common.config.AbstractConfig;
import moldau.client.common.config.ConfigDef;
import moldau.client.common.config.ConfigException;
import moldau.client.common.config.NamedClass;
import moldau.client.common.serialization.Serializer;
import moldau.client.config.ClientKeys;
import moldau.client.config.ConnectionSettings;
import moldau.client.config.ProducerSettings;
import moldau.client.config.TableDefinitions;

/// The names of the producer's settings, and a validated set of values.
public final class ProducerConfig extends AbstractConfig {
    public static final String BOOTSTRAP_SERVERS_CONFIG = ClientKeys.BOOTSTRAP_SERVERS;
    public static final String CLIENT_DNS_LOOKUP_CONFIG = ClientKeys.CLIENT_DNS_LOOKUP;
    public static final String METADATA_MAX_AGE_CONFIG = ClientKeys.METADATA_MAX_AGE_MS;
    public static final String METADATA_MAX_IDLE_CONFIG = ClientKeys.METADATA_MAX_IDLE_MS;
    public static final String BATCH_SIZE_CONFIG = ClientKeys.BATCH_SIZE;
    public static final String PARTITIONER_ADAPTIVE_PARTITIONING_ENABLE_CONFIG =
            ClientKeys.PARTITIONER_ADAPTIVE_PARTITIONING_ENABLE;
    public static final String PARTITIONER_AVAILABILITY_TIMEOUT_MS_CONFIG =
            ClientKeys.PARTITIONER_AVAILABILITY_TIMEOUT_MS;
    public static final String PARTITIONER_IGNORE_KEYS_CONFIG = ClientKeys.PARTITIONER_IGNORE_KEYS;
    public static final String PARTITIONER_RACK_AWARE_CONFIG = ClientKeys.PARTITIONER_RACK_AWARE;
    public static final String ACKS_CONFIG = ClientKeys.ACKS;
    public static final String LINGER_MS_CONFIG = ClientKeys.LINGER_MS;
    public static final String REQUEST_TIMEOUT_MS_CONFIG = ClientKeys.REQUEST_TIMEOUT_MS;
    public static final String DELIVERY_TIMEOUT_MS_CONFIG = ClientKeys.DELIVERY_TIMEOUT_MS;
    public static final String CLIENT_ID_CONFIG = ClientKeys.CLIENT_ID;
    public static final String CLIENT_RACK_CONFIG = ClientKeys.CLIENT_RACK;
    public static final String DEFAULT_CLIENT_RACK = "";
    public static final String SEND_BUFFER_CONFIG = ClientKeys.SEND_BUFFER_BYTES;
    public static final String RECEIVE_BUFFER_CONFIG = ClientKeys.RECEIVE_BUFFER_BYTES;
    public static final String MAX_REQUEST_SIZE_CONFIG = ClientKeys.MAX_REQUEST_SIZE;
    public static final String RECONNECT_BACKOFF_MS_CONFIG = ClientKeys.RECONNECT_BACKOFF_MS;
    public static final String RECONNECT_BACKOFF_MAX_MS_CONFIG = ClientKeys.RECONNECT_BACKOFF_MAX_MS;
    public static final String MAX_BLOCK_MS_CONFIG = ClientKeys.MAX_BLOCK_MS;
    public static final String BUFFER_MEMORY_CONFIG = ClientKeys.BUFFER_MEMORY;
    public static final String BUFFER_MEMORY_ALLOCATION_STRATEGY_CONFIG = ClientKeys.BUFFER_MEMORY_ALLOCATION_STRATEGY;
    public static final String BUFFER_MEMORY_ALLOCATION_STRATEGY_FULL = "full";
    public static final String BUFFER_MEMORY_ALLOCATION_STRATEGY_INCREMENTAL = "incremental";
    public static final String RETRY_BACKOFF_MS_CONFIG = ClientKeys.RETRY_BACKOFF_MS;
    public static final String RETRY_BACKOFF_MAX_MS_CONFIG = ClientKeys.RETRY_BACKOFF_MAX_MS;
    public static final String BOOTSTRAP_RESOLVE_TIMEOUT_MS_CONFIG = ClientKeys.BOOTSTRAP_RESOLVE_TIMEOUT_MS;
    public static final String ENABLE_METRICS_PUSH_CONFIG = ClientKeys.ENABLE_METRICS_PUSH;
    public static final String COMPRESSION_TYPE_CONFIG = ClientKeys.COMPRESSION_TYPE;
    public static final String COMPRESSION_GZIP_LEVEL_CONFIG = ClientKeys.COMPRESSION_GZIP_LEVEL;
    public static final String COMPRESSION_LZ4_LEVEL_CONFIG = ClientKeys.COMPRESSION_LZ4_LEVEL;
    public static final String COMPRESSION_ZSTD_LEVEL_CONFIG = ClientKeys.COMPRESSION_ZSTD_LEVEL;
    public static final String METRICS_SAMPLE_WINDOW_MS_CONFIG = ClientKeys.METRICS_SAMPLE_WINDOW_MS;
    public static final String METRICS_NUM_SAMPLES_CONFIG = ClientKeys.METRICS_NUM_SAMPLES;
    public static final String METRICS_RECORDING_LEVEL_CONFIG = ClientKeys.METRICS_RECORDING_LEVEL;
    public static final String METRIC_REPORTER_CLASSES_CONFIG = ClientKeys.METRIC_REPORTERS;
    public static final String MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION = ClientKeys.MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION;
    public static final String RETRIES_CONFIG = ClientKeys.RETRIES;
    public static final String KEY_SERIALIZER_CLASS_CONFIG = ClientKeys.KEY_SERIALIZER;
    public static final String VALUE_SERIALIZER_CLASS_CONFIG = ClientKeys.VALUE_SERIALIZER;
    public static final String SOCKET_CONNECTION_SETUP_TIMEOUT_MS_CONFIG =
            ClientKeys.SOCKET_CONNECTION_SETUP_TIMEOUT_MS;
    public static final String SOCKET_CONNECTION_SETUP_TIMEOUT_MAX_MS_CONFIG =
            ClientKeys.SOCKET_CONNECTION_SETUP_TIMEOUT_MAX_MS;
    public static final String CONNECTIONS_MAX_IDLE_MS_CONFIG = ClientKeys.CONNECTIONS_MAX_IDLE_MS;
    public static final String PARTITIONER_CLASS_CONFIG = ClientKeys.PARTITIONER_CLASS;
    public static final String INTERCEPTOR_CLASSES_CONFIG = ClientKeys.INTERCEPTOR_CLASSES;
    public static final String ENABLE_IDEMPOTENCE_CONFIG = ClientKeys.ENABLE_IDEMPOTENCE;
    public static final String TRANSACTION_TIMEOUT_CONFIG = ClientKeys.TRANSACTION_TIMEOUT_MS;
    public static final String TRANSACTIONAL_ID_CONFIG = ClientKeys.TRANSACTIONAL_ID;
    public static final String TRANSACTION_TWO_PHASE_COMMIT_ENABLE_CONFIG =
            ClientKeys.TRANSACTION_TWO_PHASE_COMMIT_ENABLE;
    public static final String SECURITY_PROVIDERS_CONFIG = SecurityKeys.SECURITY_PROVIDERS;

    public static final String ENABLE_METRICS_PUSH_DOC = ConnectionSettings.ENABLE_METRICS_PUSH.note();
    public static final String KEY_SERIALIZER_CLASS_DOC = ProducerSettings.KEY_SERIALIZER.note();
    public static final String VALUE_SERIALIZER_CLASS_DOC = ProducerSettings.VALUE_SERIALIZER.note();
    public static final String INTERCEPTOR_CLASSES_DOC = ProducerSettings.INTERCEPTOR_CLASSES.note();
    public static final String ENABLE_IDEMPOTENCE_DOC = ProducerSettings.ENABLE_IDEMPOTENCE.note();
    public static final String TRANSACTION_TIMEOUT_DOC = ProducerSettings.TRANSACTION_TIMEOUT_MS.note();
    public static final String TRANSACTIONAL_ID_DOC = ProducerSettings.TRANSACTIONAL_ID.note();

    /// @deprecated The name is misspelled.
    @Deprecated
    public static final String PARTITIONER_ADPATIVE_PARTITIONING_ENABLE_CONFIG =
            PARTITIONER_ADAPTIVE_PARTITIONING_ENABLE_CONFIG;

    private static final ConfigDef DEFINITION = TableDefinitions.of(
            ProducerSettings.TABLE, ProducerSettings.KEY_SERIALIZER, ProducerSettings.VALUE_SERIALIZER);
    /// The number of batches per producer and partition that brokers remember to detect duplicates.
    private static final int IDEMPOTENT_IN_FLIGHT_MAX = 5;
    private static final AtomicInteger UNNAMED = new AtomicInteger();

    public ProducerConfig(Properties props) {
        super(DEFINITION, props);
    }

    public ProducerConfig(Map<String, Object> props) {
        super(DEFINITION, props);
    }

    /// The settings with the classes of the serializers that a program gives as objects.
    static Map<String, Object> appendSerializerToConfig(
            Map<String, Object> configs, Serializer<?> keySerializer, Serializer<?> valueSerializer) {
        var all = new HashMap<>(configs);
        NamedClass.put(all, KEY_SERIALIZER_CLASS_CONFIG, keySerializer);
        NamedClass.put(all, VALUE_SERIALIZER_CLASS_CONFIG, valueSerializer);
        return all;
    }

    @Override
    protected Map<String, Object> postProcessParsedConfig(Map<String, Object> parsedValues) {
        CommonClientConfigs.postValidateSaslMechanismConfig(this);
        CommonClientConfigs.warnDisablingExponentialBackoff(this);
        Map<String, Object> changes = CommonClientConfigs.postProcessReconnectBackoffConfigs(this, parsedValues);
        String acks = getString(ACKS_CONFIG).equals("all") ? "-1" : getString(ACKS_CONFIG);
        changes.put(ACKS_CONFIG, acks);
        boolean isIdempotent = isIdempotent(acks);
        changes.put(ENABLE_IDEMPOTENCE_CONFIG, isIdempotent);
        String transactionalId = getString(TRANSACTIONAL_ID_CONFIG);
        if (transactionalId != null && !isIdempotent) {
            throw new ConfigException(TRANSACTIONAL_ID_CONFIG + " needs " + ENABLE_IDEMPOTENCE_CONFIG
                    + ", with acks=all and retries above 0.");
        }
        if (getBoolean(TRANSACTION_TWO_PHASE_COMMIT_ENABLE_CONFIG) && isGiven(TRANSACTION_TIMEOUT_CONFIG)) {
            throw new ConfigException("Remove " + TRANSACTION_TIMEOUT_CONFIG + ": with "
                    + TRANSACTION_TWO_PHASE_COMMIT_ENABLE_CONFIG + " a transaction never times out.");
        }
        if (!isGiven(CLIENT_ID_CONFIG)) {
            changes.put(CLIENT_ID_CONFIG,
                    "producer-" + (transactionalId == null ? UNNAMED.incrementAndGet() : transactionalId));
        }
        return changes;
    }

    /// Returns whether idempotence is on. Unless it is set explicitly, conflicting `acks` or `retries` turn it off.
    private boolean isIdempotent(String acks) {
        if (!getBoolean(ENABLE_IDEMPOTENCE_CONFIG)) return false;
        boolean isPossible = getInt(RETRIES_CONFIG) > 0 && acks.equals("-1");
        if (!isPossible && isGiven(ENABLE_IDEMPOTENCE_CONFIG)) {
            throw new ConfigException(ENABLE_IDEMPOTENCE_CONFIG + " needs acks=all and retries above 0.");
        }
        int inFlight = getInt(MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION);
        if (inFlight <= IDEMPOTENT_IN_FLIGHT_MAX) return isPossible;
        throw new ConfigException(MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION, inFlight,
                "it must be at most " + IDEMPOTENT_IN_FLIGHT_MAX + " unless " + ENABLE_IDEMPOTENCE_CONFIG
                        + " is false");
    }

    private boolean isGiven(String name) {
        return originals().containsKey(name);
    }

    /// Returns the names of all producer settings.
    public static Set<String> configNames() {
        return new TreeSet<>(DEFINITION.names());
    }

    public static ConfigDef configDef() {
        return new ConfigDef(DEFINITION);
    }

    /// Prints all settings as HTML.
    public static void main(String[] args) {
        System.out.println(DEFINITION.toHtml(4, name -> "producerconfigs_" + name));
    }
}
