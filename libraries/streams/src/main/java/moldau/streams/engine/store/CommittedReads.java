package moldau.streams.engine.store;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.function.Supplier;
import moldau.client.common.IsolationLevel;
import moldau.streams.query.QueryResult;
import moldau.streams.state.KeyValueIterator;
import moldau.streams.state.WindowStoreIterator;

/// Marks the current thread as running a `READ_COMMITTED` query. Caches and databases then hide their uncommitted
/// writes, so the layers in between need no isolation parameter. In-memory stores have no such buffer, and hide
/// nothing.
public final class CommittedReads {
    private static final ScopedValue<Boolean> WITHIN = ScopedValue.newInstance();
    /// Spares applications without such queries the scoped-value lookup. It need not be volatile, because a querying
    /// thread sets it itself.
    private static boolean wasEverRequested;

    private CommittedReads() {}

    /// Whether the current thread is inside a `READ_COMMITTED` query.
    public static boolean areRequested() {
        return wasEverRequested && WITHIN.isBound();
    }

    /// @param read must finish reading before it returns, because the isolation level applies only during the call
    public static <R> R call(IsolationLevel level, Supplier<R> read) {
        if (level != IsolationLevel.READ_COMMITTED) return read.get();
        wasEverRequested = true;
        return ScopedValue.where(WITHIN, true).call(read::get);
    }

    /// Runs a query at an isolation level. If the result is an iterator, its later calls use that level too.
    public static <R> QueryResult<R> query(IsolationLevel level, Supplier<QueryResult<R>> ask) {
        QueryResult<R> result = call(level, ask);
        if (level != IsolationLevel.READ_COMMITTED || result.isFailure()) return result;
        R kept = kept(result.getResult());
        if (kept == result.getResult()) return result;
        QueryResult<R> same = QueryResult.forResult(kept);
        same.setPosition(result.getPosition());
        result.getExecutionInfo().forEach(same::addExecutionInfo);
        return same;
    }

    /// Returns a view of a store or iterator whose calls all run at the given isolation level.
    @SuppressWarnings("unchecked")
    static <V> V view(IsolationLevel level, Class<? super V> kind, V all) {
        if (level != IsolationLevel.READ_COMMITTED) return all;
        return (V) Proxy.newProxyInstance(kind.getClassLoader(), new Class<?>[] {kind}, (_, method, given) -> {
            boolean asksForView = method.getName().equals("readOnly");
            return asksForView ? invoke(method, all, given) : kept(call(level, () -> invoke(method, all, given)));
        });
    }

    /// Wraps an iterator so that it stays `READ_COMMITTED`, because it opens partitions and segments lazily.
    @SuppressWarnings("unchecked")
    private static <R> R kept(R answer) {
        if (!(answer instanceof KeyValueIterator)) return answer;
        Class<?> kind = answer instanceof WindowStoreIterator ? WindowStoreIterator.class : KeyValueIterator.class;
        return view(IsolationLevel.READ_COMMITTED, (Class<R>) kind, answer);
    }

    private static Object invoke(Method method, Object target, Object[] given) {
        try {
            return method.invoke(target, given);
        } catch (InvocationTargetException thrown) {
            if (thrown.getCause() instanceof Error error) throw error;
            throw (RuntimeException) thrown.getCause();
        } catch (IllegalAccessException impossible) {
            throw new AssertionError(method + " is of a public interface", impossible);
        }
    }
}
