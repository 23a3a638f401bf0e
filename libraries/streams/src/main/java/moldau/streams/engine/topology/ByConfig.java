package moldau.streams.engine.topology;

import java.util.Map;
import moldau.streams.state.StoreBuilder;

/// A builder that can say what store it builds only when the application's settings are known.
public interface ByConfig {
    /// Called once a plan is made, before the store is built.
    StoreBuilder<?> builder(Map<String, ?> applicationConfigs);
}
