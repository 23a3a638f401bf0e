package moldau.streams.kstream;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import moldau.client.common.serialization.Serde;
import moldau.client.common.utils.Bytes;
import moldau.streams.processor.StateStore;
import moldau.streams.state.BuiltInDslStoreSuppliers;
import moldau.streams.state.DslKeyValueParams;
import moldau.streams.state.DslSessionParams;
import moldau.streams.state.DslStoreSuppliers;
import moldau.streams.state.DslWindowParams;
import moldau.streams.state.KeyValueBytesStoreSupplier;
import moldau.streams.state.KeyValueStore;
import moldau.streams.state.SessionBytesStoreSupplier;
import moldau.streams.state.SessionStore;
import moldau.streams.state.StoreSupplier;
import moldau.streams.state.WindowBytesStoreSupplier;
import moldau.streams.state.WindowStore;

/// Options for the store of a result. The store can be queried if it has a name or a supplier. The `with` methods
/// change this object and return it.
public final class Materialized<K, V, S extends StateStore> {
    /// The built-in types of stores.
    public enum StoreType implements DslStoreSuppliers {
        ROCKS_DB(BuiltInDslStoreSuppliers.ROCKS_DB),
        IN_MEMORY(BuiltInDslStoreSuppliers.IN_MEMORY);

        private final DslStoreSuppliers suppliers;

        StoreType(DslStoreSuppliers suppliers) {
            this.suppliers = suppliers;
        }

        @Override
        public KeyValueBytesStoreSupplier keyValueStore(DslKeyValueParams params) {
            return suppliers.keyValueStore(params);
        }

        @Override
        public WindowBytesStoreSupplier windowStore(DslWindowParams params) {
            return suppliers.windowStore(params);
        }

        @Override
        public SessionBytesStoreSupplier sessionStore(DslSessionParams params) {
            return suppliers.sessionStore(params);
        }
    }

    private final String storeName;
    private final StoreSupplier<S> storeSupplier;
    private DslStoreSuppliers dslStoreSuppliers;
    private Serde<K> keySerde;
    private Serde<V> valueSerde;
    private boolean loggingEnabled = true;
    private Map<String, String> topicConfig = new HashMap<>();
    private boolean cachingEnabled = true;
    private Duration retention;

    private Materialized(String storeName, StoreSupplier<S> storeSupplier) {
        this.storeName = storeName;
        this.storeSupplier = storeSupplier;
    }

    public static <K, V, S extends StateStore> Materialized<K, V, S> as(
            DslStoreSuppliers storeSuppliers) {
        Objects.requireNonNull(storeSuppliers, "storeSuppliers is null");
        return new Materialized<K, V, S>(null, null).withStoreType(storeSuppliers);
    }

    public static <K, V, S extends StateStore> Materialized<K, V, S> as(String storeName) {
        Objects.requireNonNull(storeName, "storeName is null");
        Named.validate(storeName);
        return new Materialized<>(storeName, null);
    }

    public static <K, V> Materialized<K, V, WindowStore<Bytes, byte[]>> as(
            WindowBytesStoreSupplier supplier) {
        return supplied(supplier);
    }

    public static <K, V> Materialized<K, V, SessionStore<Bytes, byte[]>> as(
            SessionBytesStoreSupplier supplier) {
        return supplied(supplier);
    }

    public static <K, V> Materialized<K, V, KeyValueStore<Bytes, byte[]>> as(
            KeyValueBytesStoreSupplier supplier) {
        return supplied(supplier);
    }

    private static <K, V, S extends StateStore> Materialized<K, V, S> supplied(
            StoreSupplier<S> supplier) {
        Objects.requireNonNull(supplier, "supplier is null");
        return new Materialized<>(supplier.name(), supplier);
    }

    public static <K, V, S extends StateStore> Materialized<K, V, S> with(
            Serde<K> keySerde, Serde<V> valueSerde) {
        return new Materialized<K, V, S>(null, null).withKeySerde(keySerde)
                .withValueSerde(valueSerde);
    }

    public Materialized<K, V, S> withValueSerde(Serde<V> valueSerde) {
        this.valueSerde = valueSerde;
        return this;
    }

    public Materialized<K, V, S> withKeySerde(Serde<K> keySerde) {
        this.keySerde = keySerde;
        return this;
    }

    /// Turns the changelog on.
    ///
    /// @param config the settings of the changelog topic
    public Materialized<K, V, S> withLoggingEnabled(Map<String, String> config) {
        this.loggingEnabled = true;
        this.topicConfig = config;
        return this;
    }

    /// Turns the changelog off. The state is then lost when its task moves to another instance.
    public Materialized<K, V, S> withLoggingDisabled() {
        this.loggingEnabled = false;
        this.topicConfig = new HashMap<>();
        return this;
    }

    public Materialized<K, V, S> withCachingEnabled() {
        this.cachingEnabled = true;
        return this;
    }

    /// Turns the cache off, so that every update is forwarded, and not only the last one before a commit.
    public Materialized<K, V, S> withCachingDisabled() {
        this.cachingEnabled = false;
        return this;
    }

    /// Sets how long windows and sessions are kept. It must be at least their size plus their grace period.
    public Materialized<K, V, S> withRetention(Duration retention)
            throws IllegalArgumentException {
        if (Millis.of(retention, "retention") < 0) {
            throw new IllegalArgumentException("The retention must be 0 ms or more, not " + retention);
        }
        this.retention = retention;
        return this;
    }

    public Materialized<K, V, S> withStoreType(DslStoreSuppliers storeSuppliers)
            throws IllegalArgumentException {
        Objects.requireNonNull(storeSuppliers, "store type is null");
        if (storeSupplier != null) {
            throw new IllegalArgumentException(
                    "Store " + storeName + " has a supplier, which decides its type. Give only one of the two.");
        }
        this.dslStoreSuppliers = storeSuppliers;
        return this;
    }

    public String storeName() {
        return storeName;
    }

    public StoreSupplier<S> storeSupplier() {
        return storeSupplier;
    }

    public DslStoreSuppliers dslStoreSuppliers() {
        return dslStoreSuppliers;
    }

    public Serde<K> keySerde() {
        return keySerde;
    }

    public Serde<V> valueSerde() {
        return valueSerde;
    }

    public boolean loggingEnabled() {
        return loggingEnabled;
    }

    public Map<String, String> topicConfig() {
        return topicConfig;
    }

    public boolean cachingEnabled() {
        return cachingEnabled;
    }

    public Duration retention() {
        return retention;
    }
}
