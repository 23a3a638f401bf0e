package moldau.client.engine.admin;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import moldau.client.Refused;
import moldau.client.Unreachable;

/// The result or the error of each key of a [BulkCall], in the order of its keys.
public final class KeyedResults<K, V> {
    /// @param isPutOff whether the key would have been asked about again, had there been another round
    private record Result<V>(V value, RuntimeException failure, boolean isPutOff) {}

    private final Map<K, Result<V>> results = new LinkedHashMap<>();

    KeyedResults() {}

    void succeed(K key, V value) {
        results.put(key, new Result<>(value, null, false));
    }

    void fail(K key, RuntimeException failure) {
        results.put(key, new Result<>(null, failure, false));
    }

    void putOff(K key, RuntimeException failure) {
        results.put(key, new Result<>(null, failure, true));
    }

    /// Returns a key's result, or throws what a call for that key alone would have thrown.
    public V get(K key) {
        Result<V> result = results.get(key);
        if (result == null) throw new IllegalArgumentException(key + " was not asked for");
        if (result.failure != null) throw result.failure;
        return result.value;
    }

    /// Returns the results of all keys, or throws the first error.
    public Map<K, V> all() {
        return without(_ -> false);
    }

    /// As [#all], but leaves out the keys that have this error.
    public Map<K, V> allExcept(short error) {
        return without(result -> result.failure instanceof Refused it && it.code() == error);
    }

    /// Leaves out the keys that the cluster has refused.
    ///
    /// @throws Unreachable if a key has no response
    public Map<K, V> accepted() {
        return without(result -> result.failure instanceof Refused);
    }

    /// Leaves out the keys whose broker was silent or not ready, and throws the first error of the others.
    public Map<K, V> ready() {
        return without(result -> result.isPutOff || result.failure instanceof Unreachable);
    }

    /// Leaves out all keys that have failed.
    public Map<K, V> successes() {
        return without(_ -> true);
    }

    /// Returns the error of each key that has failed.
    public Map<K, RuntimeException> failures() {
        var failures = new LinkedHashMap<K, RuntimeException>();
        results.forEach((key, result) -> {
            if (result.failure != null) failures.put(key, result.failure);
        });
        return failures;
    }

    private Map<K, V> without(Predicate<Result<V>> isLeftOut) {
        var found = new LinkedHashMap<K, V>();
        results.forEach((key, result) -> {
            if (result.failure == null || !isLeftOut.test(result)) found.put(key, get(key));
        });
        return found;
    }

    /// Converts the results, and keeps the errors.
    public <W> KeyedResults<K, W> map(Function<V, W> conversion) {
        var converted = new KeyedResults<K, W>();
        results.forEach((key, result) -> {
            if (result.failure == null) converted.succeed(key, conversion.apply(result.value));
            else converted.results.put(key, new Result<>(null, result.failure, result.isPutOff));
        });
        return converted;
    }
}
