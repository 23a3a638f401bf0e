package moldau.client.engine.admin;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import moldau.base.Endpoint;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.common.Node;
import moldau.client.net.BrokerRole;
import moldau.client.net.Links;
import moldau.wire.Errors;
import moldau.wire.message.FindCoordinatorRequest;
import moldau.wire.message.FindCoordinatorResponse;
import moldau.wire.message.Request;
import moldau.wire.message.Response;

/// Finds the coordinators of groups or transactional ids in one request, and then asks all of them at once.
final class CoordinatorRound<V> implements BulkCall.Round<String, V> {
    static final byte GROUP = 0;
    static final byte TRANSACTION = 1;
    /// Bounds the size of a response. Further requests follow without waiting for it.
    static final int KEYS_PER_REQUEST_MAX = 500;

    /// A coordinator, with the keys that it is asked about.
    record Addressee(Links links, Node node, byte keyType, List<String> keys) {
        <A extends Response> CompletableFuture<A> ask(Request request, Class<A> type) {
            return ask(AdminRequest.of(links, request, type));
        }

        <A> CompletableFuture<A> ask(AdminRequest<A> request) {
            var at = new Endpoint(node.host(), node.port());
            return request.sendTo(BrokerRole.coordinator(at, keyType, keys.getFirst()));
        }

        /// Gives each key its row of a response.
        <R> Map<String, CompletableFuture<Coordinated<R>>> byKey(
                CompletableFuture<List<R>> rows, Function<R, String> keyOf) {
            Map<String, CompletableFuture<R>> found = BulkCall.byKey(keys, rows, keyOf);
            return forEachKey(key -> found.get(key).thenApply(row -> new Coordinated<>(node, row)));
        }

        /// Serves the APIs that take one key. No request waits for the response to the one before.
        <R> Map<String, CompletableFuture<R>> forEachKey(Function<String, CompletableFuture<R>> request) {
            var futures = new LinkedHashMap<String, CompletableFuture<R>>();
            for (String key : keys) futures.put(key, request.apply(key));
            return futures;
        }
    }

    private final Links links;
    private final byte keyType;
    private final Function<Addressee, Map<String, CompletableFuture<V>>> requests;
    /// A key whose coordinator was silent is sent again only if the next round finds another.
    private final Map<String, Coordinated<Unreachable>> unanswered = new ConcurrentHashMap<>();

    CoordinatorRound(Links links, byte keyType, Function<Addressee, Map<String, CompletableFuture<V>>> requests) {
        this.links = links;
        this.keyType = keyType;
        this.requests = requests;
    }

    /// Creates a call to the coordinators of these groups.
    static <V> BulkCall<String, V> toGroups(Links links, Collection<String> groups,
            Function<Addressee, Map<String, CompletableFuture<V>>> requests) {
        return BulkCall.of(links, groups, new CoordinatorRound<>(links, GROUP, requests));
    }

    /// Sends a request to the coordinator of one group, and blocks.
    static <V> V toGroup(Links links, String group, AdminRequest<V> request) {
        return CoordinatorRound.<V>toGroups(links, Collections.singleton(group),
                to -> to.forEachKey(_ -> to.ask(request))).await().get(group);
    }

    @Override
    public Map<String, CompletableFuture<V>> send(List<String> keys) {
        var found = new HashMap<String, FindCoordinatorResponse.Coordinator>();
        for (var each : findRequest(links, keyType, keys.stream().filter(Objects::nonNull).toList()).await()) {
            found.put(each.key(), each);
        }
        var results = new LinkedHashMap<String, CompletableFuture<V>>();
        var byCoordinator = new LinkedHashMap<Node, List<String>>();
        for (String key : keys) {
            try {
                byCoordinator.computeIfAbsent(coordinator(key, found.get(key)), _ -> new ArrayList<>()).add(key);
            } catch (Refused | Unreachable | NotReady failure) {
                results.put(key, CompletableFuture.failedFuture(failure));
            }
        }
        byCoordinator.forEach((node, its) -> {
            for (int from = 0; from < its.size(); from += KEYS_PER_REQUEST_MAX) {
                List<String> some = its.subList(from, Math.min(its.size(), from + KEYS_PER_REQUEST_MAX));
                requests.apply(new Addressee(links, node, keyType, some)).forEach((key, result) ->
                        results.put(key, result.exceptionallyCompose(why -> failed(key, node, why))));
            }
        });
        return results;
    }

    static AdminRequest<List<FindCoordinatorResponse.Coordinator>> findRequest(
            Links links, byte keyType, List<String> keys) {
        var request = FindCoordinatorRequest.DEFAULT.withKeyType(keyType).withCoordinatorKeys(keys);
        return AdminRequest.of(links, request, FindCoordinatorResponse.class).map(it -> it.coordinators());
    }

    private Node coordinator(String key, FindCoordinatorResponse.Coordinator found) {
        String subject = (keyType == GROUP ? "group " : "transactional id ") + key;
        if (key == null) throw new Refused(Errors.INVALID_GROUP_ID, subject, "the id must not be null");
        if (found == null) throw new Refused(Errors.UNKNOWN_SERVER_ERROR, subject, "the response does not mention it");
        NotReady.check(found.errorCode(), subject, found.errorMessage());
        var node = new Node(found.nodeId(), found.host(), found.port());
        Coordinated<Unreachable> silent = unanswered.remove(key);
        if (silent != null && silent.coordinator().equals(node)) throw silent.value();
        return node;
    }

    private CompletableFuture<V> failed(String key, Node coordinator, Throwable why) {
        if (!(BulkCall.unwrapped(why) instanceof Unreachable silent)) return CompletableFuture.failedFuture(why);
        unanswered.put(key, new Coordinated<>(coordinator, silent));
        return CompletableFuture.failedFuture(new NotReady(silent));
    }
}
