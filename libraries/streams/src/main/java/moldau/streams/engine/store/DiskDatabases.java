package moldau.streams.engine.store;

import moldau.client.TopicPartition;
import moldau.streams.processor.StateStoreContext;

/// The databases of a store on disk, as its [DiskLifecycle] sees them: a single one, or one for each segment of time.
interface DiskDatabases extends StoreFiles {
    void open(StateStoreContext context, DiskValues values);

    StorePosition progress();

    void flush();

    /// Returns the saved offset of a changelog, or null if it is unknown.
    Long committedOffset(TopicPartition changelog);

    void close();

    /// Closes the databases without marking their contents as clean.
    void abandon();
}
