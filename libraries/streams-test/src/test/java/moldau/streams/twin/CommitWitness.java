package moldau.streams.twin;

import moldau.streams.engine.store.Changelog;
import moldau.streams.engine.store.ManagedStore;
import moldau.streams.engine.store.StoreBuild;
import moldau.streams.processor.StateStore;
import moldau.streams.processor.StateStoreContext;
import moldau.streams.state.StoreBuilder;

/// An empty store that reports when its task prepares a commit, which a processor cannot see.
final class CommitWitness implements ManagedStore {
    private final String name;
    private Runnable listener = () -> { };
    private boolean isOpen;

    private CommitWitness(String name) {
        this.name = name;
    }

    static StoreBuilder<CommitWitness> builder(String name) {
        return new StoreBuild<CommitWitness>(name, Changelog.COMPACTED, _ -> new CommitWitness(name))
                .withLoggingDisabled();
    }

    /// Replaces the listener.
    void onCommit(Runnable given) {
        listener = given;
    }

    @Override
    public void init(StateStoreContext context, StateStore root) {
        context.register(root, (_, _) -> { });
        isOpen = true;
    }

    @Override
    public boolean release() {
        listener.run();
        return false;
    }

    @Override
    public String name() {
        return name;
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
    public void close() {
        isOpen = false;
    }
}
