package moldau.streams.processor;

import java.util.Map;
import moldau.client.TopicPartition;
import moldau.streams.query.Position;
import moldau.streams.query.PositionBound;
import moldau.streams.query.Query;
import moldau.streams.query.QueryConfig;
import moldau.streams.query.QueryResult;

/// What a processor remembers. The thread that runs the task owns it.
public interface StateStore {
    String name();

    /// Opens the store and registers it ([StateStoreContext#register]).
    ///
    /// @param root the outermost store, if this one is wrapped
    void init(StateStoreContext context, StateStore root);

    /// Writes down what is only in memory.
    default void flush() {}

    /// Writes down what is only in memory, and how far in the changelog that is.
    default void commit(Map<TopicPartition, Long> changelogOffsets) {
        flush();
    }

    /// The changelog offset written down last; null if the store keeps none.
    default Long committedOffset(TopicPartition partition) {
        return null;
    }

    /// Closing twice does no harm.
    void close();

    /// Whether the content outlives the process.
    boolean persistent();

    /// Whether the store keeps changelog offsets beside its data, so that both are always level.
    default boolean managesOffsets() {
        return false;
    }

    boolean isOpen();

    /// Answers an interactive query, or says why it cannot.
    default <R> QueryResult<R> query(
            Query<R> query, PositionBound positionBound, QueryConfig config) {
        return QueryResult.forUnknownQueryType(query, this);
    }

    /// Bytes that wait for the next commit.
    default long approximateNumUncommittedBytes() {
        return 0;
    }

    /// How far in the input topics the content is.
    default Position getPosition() {
        throw new UnsupportedOperationException(
                getClass().getName() + " does not keep its position.");
    }
}
