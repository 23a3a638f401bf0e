package moldau.streams.engine.store;

import java.util.Map;
import java.util.function.Function;
import moldau.client.TopicPartition;
import moldau.streams.processor.StateStore;
import moldau.streams.processor.StateStoreContext;
import moldau.streams.query.Position;

/// Opens, commits and closes a store on disk, and keeps its position. The store registers itself after [#init].
final class DiskLifecycle implements ManagedStore {
    private final String name;
    private final DiskDatabases databases;
    private final StorePosition progress;
    private final Function<StateStore, DiskValues> values;
    /// Null outside of a task, as in a program's unit test.
    private StoreContext context;
    private volatile boolean isOpen;

    /// @param values gives the format of the values on disk, which depends on the outermost store
    DiskLifecycle(String name, DiskDatabases databases, Function<StateStore, DiskValues> values) {
        this.name = name;
        this.databases = databases;
        this.progress = databases.progress();
        this.values = values;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public void init(StateStoreContext context, StateStore root) {
        this.context = context instanceof StoreContext own ? own : null;
        progress.follow(context, name);
        databases.open(context, values.apply(root));
        isOpen = true;
    }

    StorePosition progress() {
        return progress;
    }

    /// Moves the position to the record that is being processed.
    void advance() {
        if (context != null) context.advance(progress);
    }

    /// Counts an entry that came too late for its window.
    void expired() {
        if (context != null) context.expired(name);
    }

    @Override
    public long approximateNumUncommittedBytes() {
        return databases.uncommittedBytes();
    }

    @Override
    public void flush() {
        databases.flush();
    }

    @Override
    public void commit(Map<TopicPartition, Long> changelogOffsets) {
        databases.commit(changelogOffsets);
    }

    @Override
    public Long committedOffset(TopicPartition partition) {
        return databases.committedOffset(partition);
    }

    @Override
    public boolean managesOffsets() {
        return true;
    }

    @Override
    public void close() {
        isOpen = false;
        databases.close();
    }

    @Override
    public void abandon() {
        isOpen = false;
        databases.abandon();
    }

    @Override
    public boolean persistent() {
        return true;
    }

    @Override
    public boolean isOpen() {
        return isOpen;
    }

    @Override
    public Position getPosition() {
        return progress.position();
    }
}
