package moldau.streams.engine.store;

import java.util.Map;
import moldau.client.TopicPartition;
import moldau.streams.processor.StateStore;
import moldau.streams.processor.StateStoreContext;
import moldau.streams.query.Position;

/// A store that leaves opening, committing and closing to another object. Those steps are the same for the key-value,
/// window, session and versioned stores of one layer, so each layer has one lifecycle that its stores hold as a field.
interface DelegatingStore extends ManagedStore {
    StateStore lifecycle();

    @Override
    default void init(StateStoreContext context, StateStore root) {
        lifecycle().init(context, root);
    }

    @Override
    default boolean release() {
        return lifecycle() instanceof ManagedStore managed && managed.release();
    }

    @Override
    default void forget() {
        if (lifecycle() instanceof ManagedStore managed) managed.forget();
    }

    @Override
    default void abandon() {
        forget();
        if (lifecycle() instanceof ManagedStore managed) managed.abandon();
        else lifecycle().close();
    }

    @Override
    default String name() {
        return lifecycle().name();
    }

    @Override
    default void flush() {
        lifecycle().flush();
    }

    @Override
    default void commit(Map<TopicPartition, Long> changelogOffsets) {
        lifecycle().commit(changelogOffsets);
    }

    @Override
    default Long committedOffset(TopicPartition partition) {
        return lifecycle().committedOffset(partition);
    }

    @Override
    default boolean managesOffsets() {
        return lifecycle().managesOffsets();
    }

    @Override
    default void close() {
        lifecycle().close();
    }

    @Override
    default boolean persistent() {
        return lifecycle().persistent();
    }

    @Override
    default boolean isOpen() {
        return lifecycle().isOpen();
    }

    @Override
    default Position getPosition() {
        return lifecycle().getPosition();
    }

    @Override
    default long approximateNumUncommittedBytes() {
        return lifecycle().approximateNumUncommittedBytes();
    }
}
