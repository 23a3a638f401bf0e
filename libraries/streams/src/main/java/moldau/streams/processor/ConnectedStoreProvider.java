package moldau.streams.processor;

import java.util.Set;
import moldau.streams.state.StoreBuilder;

/// Lets a processor supplier declare its stores, which are then added and connected automatically.
public interface ConnectedStoreProvider {
    /// Returns the stores to add and connect, or null if there are none.
    default Set<StoreBuilder<?>> stores() {
        return null;
    }
}
