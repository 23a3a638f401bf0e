package moldau.streams.engine.dsl;

import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import moldau.client.common.config.ConfigException;
import moldau.client.common.config.NamedClass;
import moldau.streams.DslStoreFormat;
import moldau.streams.StreamsConfig;
import moldau.streams.state.BuiltInDslStoreSuppliers;
import moldau.streams.state.DslStoreSuppliers;
import org.slf4j.LoggerFactory;

/// The configured store type and format for DSL operators that do not choose their own store.
public record StoreSettings(DslStoreSuppliers suppliers, DslStoreFormat format) {
    private static final String SUPPLIERS = StreamsConfig.DSL_STORE_SUPPLIERS_CLASS_CONFIG;
    private static final String TYPE = StreamsConfig.DEFAULT_DSL_STORE_CONFIG;
    private static final String FORMAT = StreamsConfig.DSL_STORE_FORMAT_CONFIG;
    private static final AtomicBoolean HAS_WARNED = new AtomicBoolean();

    static StoreSettings of(Map<String, ?> settings) {
        return new StoreSettings(suppliers(settings), format(settings.get(FORMAT)));
    }

    /// The values that [StreamsConfig] must report so that it agrees with the stores. There are none if RocksDB is
    /// on the class path, or if the settings name the class that makes the stores.
    public static Map<String, Object> defaultsWithoutRocksDb(Map<String, ?> settings) {
        boolean isChosen = settings.get(SUPPLIERS) != null || StreamsConfig.ROCKS_DB.equals(settings.get(TYPE));
        return isChosen || isRocksDbThere() ? Map.of() : Map.of(TYPE, StreamsConfig.IN_MEMORY,
                SUPPLIERS, BuiltInDslStoreSuppliers.InMemoryDslStoreSuppliers.class);
    }

    private static DslStoreSuppliers suppliers(Map<String, ?> settings) {
        Object named = settings.get(SUPPLIERS);
        if (named != null) {
            DslStoreSuppliers suppliers = NamedClass.instance(
                    NamedClass.of(SUPPLIERS, named, DslStoreSuppliers.class));
            suppliers.configure(settings);
            return suppliers;
        }
        Object type = settings.get(TYPE);
        if (type == null ? isRocksDbThere() : type.equals(StreamsConfig.ROCKS_DB)) {
            return BuiltInDslStoreSuppliers.ROCKS_DB;
        }
        // Falling back to memory is safe: RocksDB was not requested explicitly, and changelogs preserve the state.
        if (type == null && !HAS_WARNED.getAndSet(true)) {
            LoggerFactory.getLogger(StoreSettings.class).warn("The stores of the DSL are kept on the heap and restored"
                    + " in full at each start, because org.rocksdb:rocksdbjni is not on the class path. Add it to keep"
                    + " them on disk as Kafka Streams does, or set {}={}.", TYPE, StreamsConfig.IN_MEMORY);
        }
        if (type == null || type.equals(StreamsConfig.IN_MEMORY)) {
            return BuiltInDslStoreSuppliers.IN_MEMORY;
        }
        throw new ConfigException(TYPE, type, "it is rocksDB or in_memory");
    }

    /// Whether RocksDB is on the class path. This does not load its classes.
    private static boolean isRocksDbThere() {
        ClassLoader loader = StoreSettings.class.getClassLoader();
        return loader.getResource("org/rocksdb/RocksDB.class") != null;
    }

    private static DslStoreFormat format(Object value) {
        String format = value == null ? "DEFAULT" : value.toString().toUpperCase(Locale.ROOT);
        return switch (format) {
            case "DEFAULT" -> DslStoreFormat.TIMESTAMPED;
            case "HEADERS" -> DslStoreFormat.HEADERS;
            default -> throw new ConfigException(FORMAT, value, "it is DEFAULT or HEADERS");
        };
    }
}
