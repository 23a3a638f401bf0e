package moldau.streams.engine.store;

import java.util.Map;
import moldau.client.TopicPartition;
import moldau.streams.StreamsConfig;
import moldau.streams.processor.StateStoreContext;

/// When what is on disk may be used.
final class DiskRules {
    private DiskRules() {}

    /// Under exactly-once, content may hold changes of a transaction that was never committed,
    /// unless its status says otherwise.
    static boolean mustBeWiped(StateStoreContext context, DiskBase base) {
        Object guarantee = context.appConfigs().get(StreamsConfig.PROCESSING_GUARANTEE_CONFIG);
        return StreamsConfig.EXACTLY_ONCE_V2.equals(guarantee) && base.isUncertain();
    }

    /// Changes wait for their commit if the database is of a task, which makes commits.
    ///
    /// @param changelogOffsets up to which the store has nothing that belongs into this database, if that is new
    static void begin(StateStoreContext context, DiskBase base, Map<TopicPartition, Long> changelogOffsets) {
        if (hasCommits(context)) base.hold(((StoreContext) context).waitingBytesMax(), changelogOffsets);
        else base.begin();
    }

    static boolean hasCommits(StateStoreContext context) {
        return context instanceof StoreContext own && own.waitingBytesMax() > 0;
    }
}
