package moldau.streams.engine.store;

import java.io.File;
import java.util.Map;
import java.util.function.Supplier;
import moldau.client.TopicPartition;
import moldau.streams.StreamsConfig;
import moldau.streams.processor.StateStoreContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The rules that decide whether a store's existing files can be trusted.
final class DiskRules {
    private static final Logger LOG = LoggerFactory.getLogger(DiskRules.class);
    /// A database up to this size is read whole when it is opened. A larger one would hold up the thread's other tasks,
    /// and RocksDB verifies each block when it is read or compacted.
    private static final long VERIFIED_BYTES_MAX = 64 << 20;

    private DiskRules() {}

    /// Opens a database that may be there from before, and checks it.
    ///
    /// @param opening opens the database in `directory`
    /// @throws CorruptStoreException if it is corrupt; it is closed then
    static DiskDatabase openChecked(
            File directory, StoreRecovery recovery, DiskErrors errors, Supplier<DiskDatabase> opening) {
        if (DiskFamilies.hasLostCurrent(directory)) throw errors.corruption("the file CURRENT is missing", null);
        DiskDatabase base = opening.get();
        try {
            // A store that cannot be rebuilt is not verified, because with one bad block it is better than no store.
            if (recovery.isRebuildable() && DiskFamilies.tableBytes(directory) <= VERIFIED_BYTES_MAX) base.verify();
            if (recovery.checkpointed() != null && base.lacksStatus()) base.trust(recovery.checkpointed());
            return base;
        } catch (RuntimeException failure) {
            throw abandoned(base, failure);
        }
    }

    /// Closes a database whose initialization has failed, which would otherwise stay locked until the process exits.
    static RuntimeException abandoned(DiskDatabase base, RuntimeException failure) {
        try {
            base.abandon();
        } catch (RuntimeException also) {
            failure.addSuppressed(also);
        }
        return failure;
    }

    /// Under exactly-once, content may hold changes of a transaction that was never committed,
    /// unless its status says otherwise.
    static boolean mustBeWiped(StateStoreContext context, DiskDatabase base) {
        Object guarantee = context.appConfigs().get(StreamsConfig.PROCESSING_GUARANTEE_CONFIG);
        return StreamsConfig.EXACTLY_ONCE_V2.equals(guarantee) && base.isUncertain();
    }

    /// Decides about a store whose files were made for other settings, and logs the decision.
    ///
    /// @return whether to delete the files. Those of a store that nothing can restore are kept
    static boolean isRebuiltForNewLayout(String store, File directory, StoreRecovery recovery) {
        LOG.warn("Store {} in {} was written with another window size, grace period, retention or emit strategy. {}",
                store, directory, recovery.isRebuildable() ? "It is restored from the beginning of its changelog."
                        : "It has no changelog to restore it from, so lookups can miss entries. Go back to the former"
                                + " settings, or delete the directory to start with an empty store.");
        return recovery.isRebuildable();
    }

    /// Enables write buffering if the database belongs to a task, which commits.
    ///
    /// @param changelogOffsets the initial offsets of a new database; no earlier changelog record belongs in it
    static void begin(StateStoreContext context, DiskDatabase base, Map<TopicPartition, Long> changelogOffsets) {
        if (hasCommits(context)) base.hold(((StoreContext) context).waitingBytesMax(), changelogOffsets);
        else base.begin();
    }

    static boolean hasCommits(StateStoreContext context) {
        return context instanceof StoreContext own && own.waitingBytesMax() > 0;
    }
}
