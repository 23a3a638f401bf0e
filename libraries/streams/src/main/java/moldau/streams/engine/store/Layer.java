package moldau.streams.engine.store;

import java.util.Map;
import moldau.client.TopicPartition;
import moldau.streams.processor.StateStore;
import moldau.streams.query.Position;

/// A store around another one, which is asked for all that this one does not do itself.
interface Layer extends ManagedStore {
    StateStore inner();

    @Override
    default boolean release() {
        return inner() instanceof ManagedStore managed && managed.release();
    }

    @Override
    default void forget() {
        if (inner() instanceof ManagedStore managed) managed.forget();
    }

    @Override
    default void abandon() {
        forget();
        if (inner() instanceof ManagedStore managed) managed.abandon();
        else inner().close();
    }

    @Override
    default String name() {
        return inner().name();
    }

    @Override
    default void flush() {
        inner().flush();
    }

    @Override
    default void commit(Map<TopicPartition, Long> changelogOffsets) {
        inner().commit(changelogOffsets);
    }

    @Override
    default Long committedOffset(TopicPartition partition) {
        return inner().committedOffset(partition);
    }

    @Override
    default boolean managesOffsets() {
        return inner().managesOffsets();
    }

    @Override
    default void close() {
        inner().close();
    }

    @Override
    default boolean persistent() {
        return inner().persistent();
    }

    @Override
    default boolean isOpen() {
        return inner().isOpen();
    }

    @Override
    default Position getPosition() {
        return inner().getPosition();
    }

    @Override
    default long approximateNumUncommittedBytes() {
        return inner().approximateNumUncommittedBytes();
    }
}
