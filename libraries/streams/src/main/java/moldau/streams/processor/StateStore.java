package moldau.streams.processor;

import java.util.Map;
import moldau.client.TopicPartition;
import moldau.streams.query.Position;
import moldau.streams.query.PositionBound;
import moldau.streams.query.Query;
import moldau.streams.query.QueryConfig;
import moldau.streams.query.QueryResult;

/// The state of a processor. It belongs to the thread that runs its task.
public interface StateStore {
    String name();

    /// Opens the store, and registers it with [StateStoreContext#register].
    ///
    /// @param root the outermost store, if this one is wrapped
    void init(StateStoreContext context, StateStore root);

    /// Writes the changes that are only in memory.
    default void flush() {}

    /// Writes the changes that are only in memory, together with their changelog offsets.
    default void commit(Map<TopicPartition, Long> changelogOffsets) {
        flush();
    }

    /// Returns the changelog offset of the last commit, or null if the store keeps none.
    default Long committedOffset(TopicPartition partition) {
        return null;
    }

    /// Closes the store. A second call has no effect.
    void close();

    /// Returns whether the store's contents survive a restart.
    boolean persistent();

    /// Returns whether the store saves its changelog offsets together with its data, so that the two always agree.
    default boolean managesOffsets() {
        return false;
    }

    boolean isOpen();

    /// Answers an interactive query, or returns the reason why it cannot.
    default <R> QueryResult<R> query(
            Query<R> query, PositionBound positionBound, QueryConfig config) {
        return QueryResult.forUnknownQueryType(query, this);
    }

    /// Returns the approximate size of the uncommitted changes.
    default long approximateNumUncommittedBytes() {
        return 0;
    }

    /// Returns the offsets of the input topics that the store's contents reflect.
    default Position getPosition() {
        throw new UnsupportedOperationException(
                getClass().getName() + " does not keep its position.");
    }
}
