package moldau.streams.engine.store;

import java.nio.file.Path;
import java.util.Map;
import java.util.function.BiConsumer;
import moldau.client.TopicPartition;
import moldau.streams.processor.StateStoreContext;

/// What a store on disk learns from its task in order to decide whether it can trust its files.
///
/// @param isRebuildable whether a topic has the content of the store
/// @param checkpointed the offsets that a `.checkpoint` file of Kafka Streams has for the store, which are none for a
///     store without a changelog; null if no such file says that the store has only committed content
/// @param onCorruption receives the directory of a store that is found corrupt, on whichever thread finds it
public record StoreRecovery(boolean isRebuildable, Map<TopicPartition, Long> checkpointed,
        BiConsumer<Path, CorruptStoreException> onCorruption) {
    /// For a store outside of any task.
    static final StoreRecovery NONE = new StoreRecovery(false, null, (_, _) -> { });

    static StoreRecovery of(StateStoreContext context) {
        return context instanceof StoreContext own ? own.recovery() : NONE;
    }
}
