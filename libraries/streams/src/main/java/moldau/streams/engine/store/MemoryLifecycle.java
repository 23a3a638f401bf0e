package moldau.streams.engine.store;

import moldau.streams.processor.StateStore;
import moldau.streams.processor.StateStoreContext;
import moldau.streams.query.Position;

/// Opens and closes a store in memory, and keeps its position. The store registers itself after [#init].
final class MemoryLifecycle implements StateStore {
    private final String name;
    private final Runnable clear;
    private final StorePosition progress = new StorePosition();
    /// Null outside of a task, as in a program's unit test.
    private StoreContext context;
    private volatile boolean isOpen;

    /// @param clear drops all entries of the store
    MemoryLifecycle(String name, Runnable clear) {
        this.name = name;
        this.clear = clear;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public void init(StateStoreContext context, StateStore root) {
        progress.follow(context, name);
        this.context = context instanceof StoreContext own ? own : null;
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
    public void close() {
        // Mark the store closed first, so that a concurrent query that misses entries detects the close.
        isOpen = false;
        clear.run();
    }

    @Override
    public boolean persistent() {
        return false;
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
