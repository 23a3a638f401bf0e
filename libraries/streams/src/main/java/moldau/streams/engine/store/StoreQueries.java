package moldau.streams.engine.store;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Iterator;
import java.util.function.Supplier;
import moldau.client.TopicPartition;
import moldau.streams.processor.StateStore;
import moldau.streams.query.FailureReason;
import moldau.streams.query.Position;
import moldau.streams.query.PositionBound;
import moldau.streams.query.Query;
import moldau.streams.query.QueryConfig;
import moldau.streams.query.QueryResult;

/// The query handling that all stores share: checking the position bound, attaching the position and reporting errors.
final class StoreQueries<R> {
    /// The result for a query type that a store does not support. Null cannot be used, because it is a valid result.
    static final Object UNKNOWN = new Object();

    private final TypedLifecycle.Store store;
    private final PositionBound bound;
    private final QueryConfig config;
    private final StoreContext context;

    StoreQueries(TypedLifecycle.Store store, PositionBound bound, QueryConfig config, StoreContext context) {
        this.store = store;
        this.bound = bound;
        this.config = config;
        this.context = context;
    }

    QueryResult<R> answer(Query<R> query) {
        PositionedRead read = new PositionedRead(store.inner(), query);
        boolean skipsCache = PositionedRead.skipsCache(query) || CommittedReads.areRequested();
        QueryResult<R> result = withinBound(read::position, skipsCache, () -> runQuery(query, read));
        if (config.isCollectExecutionInfo()) {
            result.addExecutionInfo("Handled in " + store.getClass() + " of store " + store.name());
        }
        return result;
    }

    /// Runs a query if the position bound is reached. A position that the store itself put on the result is kept.
    private QueryResult<R> withinBound(Supplier<Position> position, boolean skipsCache, Supplier<QueryResult<R>> ask) {
        Position before = position.get();
        QueryResult<R> result;
        if (!isReached(before)) result = notUpToBound(before);
        else if (hasPending(skipsCache)) result = notApplied();
        else result = ask.get();
        if (result.getPosition() == null) result.setPosition(position.get());
        return result;
    }

    private QueryResult<R> runQuery(Query<R> query, PositionedRead read) {
        try {
            Object answer = store.answer(query, read);
            if (answer == UNKNOWN) return queryInnermost(store, query);
            // A closing task drops its cache and then its entries, so a read during the close may be incomplete.
            if (!store.isOpen() || !isReached(read.position())) {
                if (answer instanceof Iterator<?> && answer instanceof AutoCloseable entries) entries.close();
                return QueryResult.forFailure(FailureReason.NOT_PRESENT,
                        "This partition of store " + store.name() + " was closed during the query. Try again.");
            }
            @SuppressWarnings("unchecked")
            R typed = (R) answer;
            return QueryResult.forResult(typed);
        } catch (Exception failed) {
            StringWriter trace = new StringWriter();
            failed.printStackTrace(new PrintWriter(trace, true));
            return QueryResult.forFailure(FailureReason.STORE_EXCEPTION,
                    store.getClass() + " failed to handle " + query + ":\n" + trace);
        }
    }

    /// Passes an unknown query to the innermost store, which may be a custom store that supports it. That store must
    /// satisfy the position bound without the cache.
    private QueryResult<R> queryInnermost(StateStore outer, Query<R> query) {
        if (outer instanceof Layer layer) return queryInnermost(layer.inner(), query);
        return withinBound(outer::getPosition, true, () -> outer.query(query, bound, config));
    }

    private QueryResult<R> notUpToBound(Position position) {
        int partition = context.taskId().partition();
        return QueryResult.notUpToBound(position, bound, partition < 0 ? null : partition);
    }

    private QueryResult<R> notApplied() {
        return QueryResult.forFailure(FailureReason.NOT_UP_TO_BOUND, "A record within " + bound + " is still being"
                + " processed, or waits in a cache before store " + store.name() + ". Try again.");
    }

    /// Must be asked after the position was read, when the task has begun every record within the bound.
    private boolean hasPending(boolean skipsCache) {
        for (String topic : bound.position().getTopics()) {
            for (var wanted : bound.position().getPartitionPositions(topic).entrySet()) {
                var input = new TopicPartition(topic, wanted.getKey());
                if (context.isBoundBy(store.name(), topic, input.partition())
                        && context.hasPending(store.name(), skipsCache, input, wanted.getValue())) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean isReached(Position position) {
        for (String topic : bound.position().getTopics()) {
            for (var wanted : bound.position().getPartitionPositions(topic).entrySet()) {
                Long reached = position.getPartitionPositions(topic).get(wanted.getKey());
                boolean isBehind = reached == null || reached < wanted.getValue();
                if (isBehind && context.isBoundBy(store.name(), topic, wanted.getKey())) return false;
            }
        }
        return true;
    }
}
