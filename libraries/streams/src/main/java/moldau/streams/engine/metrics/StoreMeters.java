package moldau.streams.engine.metrics;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import moldau.client.engine.metrics.MetricGroup;
import moldau.streams.processor.TaskId;
import moldau.streams.state.WindowStore;

/// The metrics of one store. Its operations are timed only with `metrics.recording.level=DEBUG`, and otherwise have no
/// overhead.
public final class StoreMeters implements AutoCloseable {
    /// For stores outside of a task.
    public static final StoreMeters NONE = new StoreMeters(null, null, null, null);
    private static final String GROUP = "stream-state-metrics";

    private final InstanceMetrics metrics;
    private final TaskMeters task;
    private final String store;
    private final String scope;
    private final boolean isDebug;
    private final List<Runnable> closing = new ArrayList<>();
    private final Map<String, RecentValues> nanosByOperation = new HashMap<>();
    private RecentValues ageMs;
    private RecentValues cacheHits;
    private RecentValues bufferCount;
    private RecentValues bufferBytes;

    StoreMeters(InstanceMetrics metrics, TaskMeters task, String store, String scope) {
        this.metrics = metrics;
        this.task = task;
        this.store = store;
        this.scope = scope;
        this.isDebug = metrics != null && metrics.isDebug();
    }

    public boolean isDebug() {
        return isDebug;
    }

    /// Returns a group for store-specific metrics, which is removed on close. Empty if the store has no metrics scope.
    public Optional<MetricGroup> group() {
        return scope == null ? Optional.empty() : Optional.of(group(GROUP, scope + "-state-id", store));
    }

    private MetricGroup group(String name, String tag, String value) {
        MetricGroup group = task.group(name, tag, value);
        closing.add(group::remove);
        return group;
    }

    /// Registers a cleanup action to run when the store's metrics are removed. Only for stores that have a [#group].
    public void onClose(Runnable step) {
        closing.add(step);
    }

    /// Returns the store itself, or at level `DEBUG` a proxy that times its calls.
    ///
    /// @param kind the interface of the store
    /// @param recordAgeMs supplies the time since the current record's timestamp
    @SuppressWarnings("unchecked")
    public <S> S timed(Class<? super S> kind, S inner, LongSupplier recordAgeMs) {
        if (!isDebug || scope == null) return inner;
        MetricGroup group = group().orElseThrow();
        Map<Method, RecentValues> byMethod = new HashMap<>();
        for (Method each : kind.getMethods()) {
            String operation = operation(each.getName(), kind == WindowStore.class);
            if (operation != null) byMethod.put(each, add(group, operation));
        }
        add(group, "flush");
        add(group, "restore");
        ageMs = new RecentValues(metrics)
                .showAllIn(group, "record-e2e-latency", "milliseconds from a record's time until it was stored");
        return (S) Proxy.newProxyInstance(kind.getClassLoader(), new Class<?>[] {kind}, (_, method, arguments) -> {
            long fromNanos = System.nanoTime();
            try {
                return method.invoke(inner, arguments);
            } catch (InvocationTargetException thrown) {
                throw thrown.getCause();
            } finally {
                RecentValues nanos = byMethod.get(method);
                if (nanos != null) nanos.note(System.nanoTime() - fromNanos);
                if (method.getName().startsWith("put")) ageMs.note(recordAgeMs.getAsLong());
            }
        });
    }

    /// Returns Kafka's metric name for a store method, or null if Kafka has no metric for it.
    private static String operation(String method, boolean isOfWindows) {
        return switch (method) {
            case "put", "get", "delete", "remove", "range" -> method;
            case "all" -> isOfWindows ? "fetch" : method;
            case "putIfAbsent" -> "put-if-absent";
            case "putAll" -> "put-all";
            case "prefixScan" -> "prefix-scan";
            case "reverseRange" -> "range";
            case "reverseAll" -> "all";
            default -> method.matches("(fetch|find|backward).*") ? "fetch" : null;
        };
    }

    private RecentValues add(MetricGroup group, String operation) {
        return nanosByOperation.computeIfAbsent(operation, _ -> {
            RecentValues nanos = new RecentValues(metrics)
                    .showIn(group, operation + "-latency", "nanoseconds that " + operation + " took");
            group.rate(operation + "-rate", "Calls of " + operation + " a second.", nanos::count);
            return nanos;
        });
    }

    /// Runs and times a `flush` or `restore` of the store.
    public void time(String operation, Runnable work) {
        RecentValues nanos = nanosByOperation.get(operation);
        long fromNanos = nanos == null ? 0 : System.nanoTime();
        work.run();
        if (nanos != null) nanos.note(System.nanoTime() - fromNanos);
    }

    /// Registers the hit-ratio metrics of the store's cache, at level `DEBUG`.
    public void hasCache(TaskId id) {
        if (!isDebug) return;
        cacheHits = new RecentValues(metrics).showAllIn(
                group("stream-record-cache-metrics", "record-cache-id", id + "-" + store),
                "hit-ratio", "reads that the cache answered (1) and did not (0)");
    }

    public void cacheRead(boolean isHit) {
        if (cacheHits != null) cacheHits.note(isHit ? 1 : 0);
    }

    /// Registers the metrics of a suppression buffer, at level `DEBUG`.
    public void isBuffer() {
        if (!isDebug) return;
        MetricGroup group = group(GROUP, "in-memory-suppression-state-id", store);
        bufferCount = new RecentValues(metrics).showIn(group, "suppression-buffer-count", "records held back");
        bufferBytes = new RecentValues(metrics).showIn(group, "suppression-buffer-size", "bytes held back");
    }

    public void buffered(int count, long bytes) {
        if (bufferCount == null) return;
        bufferCount.note(count);
        bufferBytes.note(bytes);
    }

    @Override
    public void close() {
        closing.forEach(Runnable::run);
        closing.clear();
    }
}
