package moldau.streams.engine.store;

import moldau.streams.StreamsConfig;
import moldau.streams.processor.StateStoreContext;

/// When what is on disk may be used.
final class DiskRules {
    private DiskRules() {}

    /// Under exactly-once, content may hold changes of a transaction that was never committed,
    /// unless its last user closed it.
    static boolean mustBeWiped(StateStoreContext context, DiskBase base) {
        Object guarantee = context.appConfigs().get(StreamsConfig.PROCESSING_GUARANTEE_CONFIG);
        return StreamsConfig.EXACTLY_ONCE_V2.equals(guarantee) && base.isUncertain();
    }
}
