package moldau.streams.engine.store;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.function.Function;
import moldau.streams.processor.StateStore;
import moldau.streams.query.FailureReason;
import moldau.streams.query.Position;
import moldau.streams.query.PositionBound;
import moldau.streams.query.Query;
import moldau.streams.query.QueryConfig;
import moldau.streams.query.QueryResult;

/// What all stores do around a query: whether they are fresh enough, the position, and errors.
final class StoreQueries<R> {
    /// A store does not know the query; null is an answer.
    static final Object UNKNOWN = new Object();

    private final StateStore store;
    private final PositionBound bound;
    private final QueryConfig config;
    private final StoreContext context;

    StoreQueries(StateStore store, PositionBound bound, QueryConfig config, StoreContext context) {
        this.store = store;
        this.bound = bound;
        this.config = config;
        this.context = context;
    }

    QueryResult<R> answer(Query<R> query, Function<Query<?>, Object> ask) {
        Position position = store.getPosition();
        QueryResult<R> result;
        if (!isReached(position)) {
            result = QueryResult.notUpToBound(position, bound, context.taskId().partition());
        } else {
            result = ask(query, ask);
        }
        if (config.isCollectExecutionInfo()) {
            result.addExecutionInfo("Handled in " + store.getClass() + " of store " + store.name());
        }
        result.setPosition(position);
        return result;
    }

    private QueryResult<R> ask(Query<R> query, Function<Query<?>, Object> ask) {
        try {
            Object answer = ask.apply(query);
            if (answer == UNKNOWN) return askInnermost(query);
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

    /// A store of the program's own may know queries of the program's own.
    private QueryResult<R> askInnermost(Query<R> query) {
        StateStore innermost = store;
        while (innermost instanceof Layer layer) innermost = layer.inner();
        return innermost.query(query, bound, config);
    }

    /// Only this store's own partition counts; the others' tasks are elsewhere.
    private boolean isReached(Position position) {
        int partition = context.taskId().partition();
        for (String topic : bound.position().getTopics()) {
            Long wanted = bound.position().getPartitionPositions(topic).get(partition);
            if (wanted == null) continue;
            Long reached = position.getPartitionPositions(topic).get(partition);
            if (reached == null || reached < wanted) return false;
        }
        return true;
    }
}
