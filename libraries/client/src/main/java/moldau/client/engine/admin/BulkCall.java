package moldau.client.engine.admin;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.net.Links;
import moldau.wire.Errors;

/// A call about many keys, such as topics or groups, whose round trips do not grow with their number. Each key has a
/// result or an error of its own. Nothing is sent until the call is run: a tool runs it by [#await], and Kafka's admin
/// API runs its rounds without blocking.
///
/// @param parts the keys; those of different parts never share a request
public record BulkCall<K, V>(Links links, List<List<K>> parts, Round<K, V> round) {
    /// A controller rejects a request that makes it write more records than this.
    public static final int RECORDS_MAX = 10_000;

    /// One attempt for those keys of a part that have no result yet.
    public interface Round<K, V> {
        /// Sends the requests. It may block for a request that any broker can answer, but not for a certain broker,
        /// which would hold up the keys of the others. An exception is the failure of all keys.
        ///
        /// @return a future for each key, which may complete on the event loop
        Map<K, CompletableFuture<V>> send(List<K> keys);
    }

    public static <K, V> BulkCall<K, V> of(Links links, Collection<K> keys, Round<K, V> round) {
        return new BulkCall<>(links, keys.isEmpty() ? List.of() : List.of(keys.stream().distinct().toList()), round);
    }

    /// Creates a call whose request any broker can answer.
    ///
    /// @param request blocks for the response, and returns its rows
    static <K, R> BulkCall<K, R> toAnyBroker(
            Links links, Collection<K> keys, Function<List<K>, List<R>> request, Function<R, K> keyOf) {
        return of(links, keys, some -> byKey(some, CompletableFuture.completedFuture(request.apply(some)), keyOf));
    }

    /// As [#toAnyBroker], for a response whose rows name no key, and are in the order of the request.
    static <K, R> BulkCall<K, R> inOrder(Links links, Collection<K> keys, Function<List<K>, List<R>> request) {
        return of(links, keys, some -> {
            List<R> rows = request.apply(some);
            var found = new HashMap<K, R>();
            for (int i = 0; i < Math.min(some.size(), rows.size()); i++) found.put(some.get(i), rows.get(i));
            return byKey(some, CompletableFuture.completedFuture(found));
        });
    }

    /// Creates a call with a request for each key.
    static <K, V> BulkCall<K, V> separately(Links links, Collection<K> keys, Function<K, CompletableFuture<V>> send) {
        return BulkCall.<K, V>of(links, keys, one -> Map.of(one.getFirst(), send.apply(one.getFirst())))
                .splitBy(key -> key);
    }

    /// Gives each key its row of a response.
    static <K, R> Map<K, CompletableFuture<R>> byKey(
            List<K> keys, CompletableFuture<List<R>> rows, Function<R, K> keyOf) {
        return byKey(keys, rows.thenApply(all -> {
            var found = new HashMap<K, R>();
            for (R each : all) found.putIfAbsent(keyOf.apply(each), each);
            return found;
        }));
    }

    static <K, R> Map<K, CompletableFuture<R>> byKey(List<K> keys, CompletableFuture<Map<K, R>> rows) {
        var futures = new LinkedHashMap<K, CompletableFuture<R>>();
        for (K key : keys) futures.put(key, rows.thenApply(found -> rowOf(key, found)));
        return futures;
    }

    /// @throws Refused if the response lacks the key
    public static <K, R> R rowOf(K key, Map<K, R> rows) {
        if (rows.containsKey(key)) return rows.get(key);
        throw new Refused(Errors.UNKNOWN_SERVER_ERROR, "", "The response does not mention " + key + ".");
    }

    public List<K> keys() {
        return parts.stream().flatMap(List::stream).toList();
    }

    /// Converts each key's result.
    ///
    /// @param conversion may throw the key's error, and must not block
    public <W> BulkCall<K, W> map(BiFunction<K, V, W> conversion) {
        return new BulkCall<>(links, parts, keys -> {
            var converted = new LinkedHashMap<K, CompletableFuture<W>>();
            round.send(keys).forEach((key, result) ->
                    converted.put(key, result.thenApply(found -> conversion.apply(key, found))));
            return converted;
        });
    }

    /// As [#map], for a change that has no result but its success.
    public BulkCall<K, Void> checkedBy(BiConsumer<K, V> check) {
        return map((key, found) -> {
            check.accept(key, found);
            return null;
        });
    }

    /// Asks again about the keys that the controller has put off, because of a quota or the size of their request.
    public BulkCall<K, V> retriedWhileThrottled() {
        return mapFailures((_, why) ->
                why instanceof Refused it && it.code() == Errors.THROTTLING_QUOTA_EXCEEDED ? new NotReady(it) : why);
    }

    /// Asks again about the keys whose broker was silent. It is only for a request that may be carried out twice.
    BulkCall<K, V> retriedWhileUnreachable() {
        return mapFailures((_, why) -> why instanceof Unreachable it ? new NotReady(it) : why);
    }

    /// Names each key in its error as the caller's user knows it.
    public BulkCall<K, V> naming(Function<K, String> subjectOf) {
        return mapFailures((key, why) -> why instanceof Refused it ? it.about(subjectOf.apply(key)) : why);
    }

    BulkCall<K, V> mapFailures(BiFunction<K, Throwable, Throwable> conversion) {
        return new BulkCall<>(links, parts, keys -> {
            var results = new LinkedHashMap<>(round.send(keys));
            results.replaceAll((key, result) -> result.exceptionallyCompose(
                    why -> CompletableFuture.failedFuture(conversion.apply(key, unwrapped(why)))));
            return results;
        });
    }

    /// Puts keys with different addressees into different parts.
    public BulkCall<K, V> splitBy(Function<K, ?> addressee) {
        var split = new ArrayList<List<K>>();
        for (List<K> part : parts) {
            var byAddressee = new LinkedHashMap<Object, List<K>>();
            for (K key : part) byAddressee.computeIfAbsent(addressee.apply(key), _ -> new ArrayList<>()).add(key);
            split.addAll(byAddressee.values());
        }
        return new BulkCall<>(links, split, round);
    }

    /// Splits the parts whose keys weigh more than one request may. A heavier key is sent alone.
    public BulkCall<K, V> limitedTo(int weightMax, ToIntFunction<K> weightOf) {
        var split = new ArrayList<List<K>>();
        for (List<K> part : parts) {
            long weight = weightMax;
            for (K key : part) {
                int more = Math.max(1, weightOf.applyAsInt(key));
                if (weight + more > weightMax) {
                    split.add(new ArrayList<>());
                    weight = 0;
                }
                split.getLast().add(key);
                weight += more;
            }
        }
        return new BulkCall<>(links, split, round);
    }

    /// Runs the call, and blocks. Keys that are [NotReady] are asked about again until the client's timeout. That
    /// begins anew with each result, so that a call does not fail only because it has many keys.
    public KeyedResults<K, V> await() {
        return await(true);
    }

    /// As [#await], for a caller who would rather leave a key out than wait for its leader or coordinator.
    public KeyedResults<K, V> awaitOneRound() {
        return await(false);
    }

    private KeyedResults<K, V> await(boolean retries) {
        var results = new KeyedResults<K, V>();
        var due = new HashSet<>(keys());
        long beganMs = links.nowMs();
        long deadlineMs = beganMs + links.timeoutMs();
        do {
            for (var each : send(due).entrySet()) {
                try {
                    results.succeed(each.getKey(), links.await(each.getValue(), deadlineMs));
                    due.remove(each.getKey());
                    deadlineMs = links.nowMs() + links.timeoutMs();
                } catch (NotReady notYet) {
                    results.putOff(each.getKey(), notYet.why());
                } catch (Refused | Unreachable failure) {
                    results.fail(each.getKey(), unlessInterruption(failure));
                    due.remove(each.getKey());
                }
            }
        } while (retries && !due.isEmpty() && links.nowMs() < deadlineMs && links.pauseForNews(beganMs));
        return results;
    }

    private Map<K, CompletableFuture<V>> send(Set<K> due) {
        var futures = new LinkedHashMap<K, CompletableFuture<V>>();
        for (List<K> part : parts) {
            List<K> keys = part.stream().filter(due::contains).toList();
            if (keys.isEmpty()) continue;
            try {
                Map<K, CompletableFuture<V>> sent = round.send(keys);
                for (K key : keys) futures.put(key, sent.get(key));
            } catch (Refused | Unreachable failure) {
                for (K key : keys) futures.put(key, CompletableFuture.failedFuture(unlessInterruption(failure)));
            }
        }
        return futures;
    }

    private static RuntimeException unlessInterruption(RuntimeException failure) {
        if (failure instanceof Unreachable it && it.isInterruption()) throw it;
        return failure;
    }

    /// Returns the exception that a stage of a future has thrown.
    public static Throwable unwrapped(Throwable why) {
        return why instanceof CompletionException && why.getCause() != null ? unwrapped(why.getCause()) : why;
    }
}
