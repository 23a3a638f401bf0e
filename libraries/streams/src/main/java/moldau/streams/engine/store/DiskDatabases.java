package moldau.streams.engine.store;

import moldau.client.TopicPartition;
import moldau.streams.processor.StateStoreContext;

/// The databases of a store on disk, as its [DiskLifecycle] sees them: a single one, or one for each segment of time.
interface DiskDatabases extends StoreFiles {
    void open(StateStoreContext context, DiskValues values);

    StorePosition progress();

    void flush();

    /// Null if it is unknown.
    Long committedOffset(TopicPartition changelog);

    void close();

    /// As [ManagedStore#abandon].
    void abandon();
}
