package moldau.apply;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import moldau.client.engine.admin.BulkCall;
import moldau.client.engine.admin.KeyedResults;

/// Steps of one kind that share their requests, so that a plan's round trips do not grow with its size. The first step
/// to be checked or carried out sends the request for all of them, and each step then reports its own outcome.
///
/// @param <K> what a step changes, such as a topic's name
/// @param <W> the change
/// @param <R> the cluster's result
final class ChangeBatch<K, W, R> {
    interface Call<K, W, R> {
        BulkCall<K, R> of(Map<K, W> changes, boolean validateOnly);
    }

    private final Function<Map<K, W>, BulkCall<K, R>> making;
    /// Null if the request has no validate-only mode.
    private final Function<Map<K, W>, BulkCall<K, R>> validating;
    private final Predicate<K> mayGoEarly;
    /// The changes that the cluster has not accepted yet.
    private final Map<K, W> open = new LinkedHashMap<>();
    private final Map<K, RuntimeException> failures = new HashMap<>();
    private KeyedResults<K, R> validation;

    ChangeBatch(Call<K, W, R> call) {
        this(changes -> call.of(changes, false), changes -> call.of(changes, true), _ -> true);
    }

    private ChangeBatch(Function<Map<K, W>, BulkCall<K, R>> making, Function<Map<K, W>, BulkCall<K, R>> validating,
            Predicate<K> mayGoEarly) {
        this.making = making;
        this.validating = validating;
        this.mayGoEarly = mayGoEarly;
    }

    /// Creates a batch of changes that the cluster cannot validate.
    ///
    /// @param mayGoEarly whether a change may be sent before the plan has reached its step
    static <K, W> ChangeBatch<K, W, Void> unvalidated(
            Function<Map<K, W>, BulkCall<K, Void>> making, Predicate<K> mayGoEarly) {
        return new ChangeBatch<>(making, null, mayGoEarly);
    }

    /// Adds a step, which must then become part of the plan.
    PlannedChange add(YamlValue at, List<String> lines, K key, W change) {
        assert validation == null && !open.containsKey(key) : key;
        open.put(key, change);
        Runnable check = validating == null ? () -> { } : () -> validated(key);
        return new PlannedChange(at, lines, check, () -> make(key), () -> !isOpen(key), List.of(), true);
    }

    /// Returns what the cluster would make of a change, or throws its refusal.
    R validated(K key) {
        if (validation == null) validation = validating.apply(open).retriedWhileThrottled().await();
        return validation.get(key);
    }

    boolean isOpen(K key) {
        return open.containsKey(key);
    }

    private void make(K key) {
        if (isOpen(key) && !failures.containsKey(key)) sendWith(key);
        RuntimeException failure = failures.get(key);
        if (failure == null) return;
        // The run repeats a throttled step, which then takes the other throttled ones along.
        if (ClusterRefusals.isThrottling(failure)) failures.values().removeIf(ClusterRefusals::isThrottling);
        throw failure;
    }

    private void sendWith(K key) {
        var due = new LinkedHashMap<>(open);
        due.keySet().removeIf(each -> failures.containsKey(each) || !each.equals(key) && !mayGoEarly.test(each));
        KeyedResults<K, R> results = making.apply(due).await();
        open.keySet().removeAll(results.successes().keySet());
        failures.putAll(results.failures());
    }
}
