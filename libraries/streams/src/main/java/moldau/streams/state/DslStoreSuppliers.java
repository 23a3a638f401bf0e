package moldau.streams.state;

import java.util.Map;
import moldau.client.common.Configurable;

/// Supplies the stores of DSL operations that were not given one. Name it in `dsl.store.suppliers.class`.
public interface DslStoreSuppliers extends Configurable {
    @Override
    default void configure(Map<String, ?> configs) {}

    KeyValueBytesStoreSupplier keyValueStore(DslKeyValueParams params);

    WindowBytesStoreSupplier windowStore(DslWindowParams params);

    SessionBytesStoreSupplier sessionStore(DslSessionParams params);
}
