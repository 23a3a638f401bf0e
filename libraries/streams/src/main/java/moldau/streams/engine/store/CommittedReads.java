package moldau.streams.engine.store;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.function.Supplier;
import moldau.client.common.IsolationLevel;
import moldau.streams.query.QueryResult;
import moldau.streams.state.KeyValueIterator;
import moldau.streams.state.WindowStoreIterator;

/// Queries with `READ_COMMITTED`. Within one, caches and databases show nothing of what waits in them, so the layers
/// between need not know of it. Stores in memory keep nothing apart, and show what they have.
public final class CommittedReads {
    private static final ScopedValue<Boolean> WITHIN = ScopedValue.newInstance();
    /// Most programs never ask, and their tasks are not to pay for a look at the scope. One who asks has set it.
    private static boolean isEverAsked;

    private CommittedReads() {}

    /// Whether this thread is within such a query.
    public static boolean areAsked() {
        return isEverAsked && WITHIN.isBound();
    }

    /// @param read must have read all when it returns
    public static <R> R call(IsolationLevel level, Supplier<R> read) {
        if (level != IsolationLevel.READ_COMMITTED) return read.get();
        isEverAsked = true;
        return ScopedValue.where(WITHIN, true).call(read::get);
    }

    /// As [#call], for a result that may be an iterator.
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

    /// A view all of whose calls are such queries.
    @SuppressWarnings("unchecked")
    static <V> V view(IsolationLevel level, Class<? super V> kind, V all) {
        if (level != IsolationLevel.READ_COMMITTED) return all;
        return (V) Proxy.newProxyInstance(kind.getClassLoader(), new Class<?>[] {kind}, (_, method, given) -> {
            boolean asksForView = method.getName().equals("readOnly");
            return asksForView ? invoke(method, all, given) : kept(call(level, () -> invoke(method, all, given)));
        });
    }

    /// An iterator opens partitions and databases as it comes to them.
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
