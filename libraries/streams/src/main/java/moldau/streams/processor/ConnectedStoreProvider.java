package moldau.streams.processor;

import java.util.Set;
import moldau.streams.state.StoreBuilder;

/// A supplier of processors that brings the stores they need, so that nobody has to add and
/// connect them by hand.
public interface ConnectedStoreProvider {
    /// @return the stores to add and connect; null for none
    default Set<StoreBuilder<?>> stores() {
        return null;
    }
}
