package moldau.streams.state;

import java.util.Map;
import moldau.client.common.Configurable;

/// Makes the stores of operators that were given none: `dsl.store.suppliers.class`.
public interface DslStoreSuppliers extends Configurable {
    @Override
    default void configure(Map<String, ?> configs) {}

    KeyValueBytesStoreSupplier keyValueStore(DslKeyValueParams params);

    WindowBytesStoreSupplier windowStore(DslWindowParams params);

    SessionBytesStoreSupplier sessionStore(DslSessionParams params);
}
