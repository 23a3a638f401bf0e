package moldau.balance;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import moldau.balance.MoveOrders.Place;
import moldau.balance.plan.ClusterLayout;
import moldau.balance.plan.PlannedMove;
import moldau.base.Endpoint;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.AdminRequest;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.wire.Errors;
import moldau.wire.message.IncrementalAlterConfigsRequest;

/// The balancer's non-blocking admin client. It reads the cluster's layout (a survey) and sends the requests for
/// [MoveOrders]. One call must complete before the next begins.
public final class BalanceClient {
    private static final int TIMEOUT_MS = 10_000;

    /// What the cluster has refused.
    ///
    /// @param moves the moves that did not start
    /// @param others the settings that were not changed
    public record Refusals(Map<TopicPartition, Refused> moves, List<Refused> others) {}

    private final ClusterAdmin admin;
    private final boolean needsThrottle;
    private volatile SortedMap<Integer, Endpoint> addresses = new TreeMap<>();

    /// @param needsThrottle false if moves should also start for a user who may not change settings
    public BalanceClient(ClusterAdmin admin, boolean needsThrottle) {
        this.admin = admin;
        this.needsThrottle = needsThrottle;
    }

    public CompletableFuture<ClusterLayout> survey() {
        var survey = new LayoutSurvey(admin, entrances());
        return survey.take().thenApply(layout -> {
            addresses = survey.addresses();
            return layout;
        });
    }

    private <V> CompletableFuture<V> ask(AdminRequest<V> request) {
        return request.sendToAnyOf(entrances());
    }

    private List<Endpoint> entrances() {
        var entrances = new LinkedHashSet<>(admin.bootstrap());
        entrances.addAll(addresses.values());
        return List.copyOf(entrances);
    }

    /// Fails if the cluster cannot be reached, or refuses to unregister a broker. The orders may then have been
    /// carried out in part.
    public CompletableFuture<Refusals> deliver(MoveOrders orders) {
        var refusals = new Refusals(new TreeMap<>(), new ArrayList<>());
        // A controller may reject the history setting. That stops no move, and the write is
        // retried later.
        CompletableFuture<?> done = alter(orders.history())
                .thenCompose(_ -> alter(orders.tidy()))
                .thenCompose(refused -> {
                    refusals.others.addAll(refused.values());
                    return reassign(orders.cancel(), _ -> List.of(), true);
                })
                .thenCompose(_ -> alter(orders.throttle()))
                .thenCompose(refused -> place(throttled(orders.start(), refused, refusals), orders.places(), refusals))
                .thenCompose(placed -> start(placed, refusals))
                .thenCompose(_ -> reorder(orders.reorder()))
                .thenCompose(_ -> elect(orders.elect()));
        for (int broker : orders.unregister()) done = done.thenCompose(_ -> unregister(broker));
        return done.thenApply(_ -> refusals);
    }

    /// Changes settings, and returns the errors by topic name or broker id. The cluster-wide default has the empty
    /// name.
    private CompletableFuture<Map<String, Refused>> alter(List<IncrementalAlterConfigsRequest.Resource> resources) {
        if (resources.isEmpty()) return CompletableFuture.completedFuture(Map.of());
        return ask(admin.configs().alterRequest(resources, false)).thenApply(answer -> {
            var refused = new TreeMap<String, Refused>();
            for (var each : answer) {
                if (each.errorCode() == Errors.NONE) continue;
                String subject = each.resourceType() == AdminConfigs.TOPIC ? "topic " + each.resourceName()
                        : "the brokers";
                refused.put(each.resourceName(), new Refused(each.errorCode(), "the settings of " + subject,
                        each.errorMessage()));
            }
            return refused;
        });
    }

    /// The moves that may start, now that the cluster has answered the request for their throttles.
    private List<PlannedMove> throttled(List<PlannedMove> moves, Map<String, Refused> refused, Refusals refusals) {
        refusals.others.addAll(refused.values());
        var allowed = new ArrayList<PlannedMove>();
        for (PlannedMove each : moves) {
            Refused why = each.copies() == 0 ? null : refused.getOrDefault(each.partition().topic(), refused.get(""));
            if (why == null || !needsThrottle && !Errors.retriable(why.code())) allowed.add(each);
            else refusals.moves.put(each.partition(), why);
        }
        return allowed;
    }

    /// Names the log directories of new replicas before their brokers create them, and returns the moves that may
    /// start. A broker that does not respond holds up only its own moves.
    private CompletableFuture<List<PlannedMove>> place(List<PlannedMove> moves, List<Place> places, Refusals refusals) {
        CompletableFuture<?> done = CompletableFuture.completedFuture(null);
        for (var ofBroker : places.stream()
                .collect(Collectors.groupingBy(Place::broker, TreeMap::new, Collectors.toList())).values()) {
            done = done.thenCompose(_ -> alterDirectories(ofBroker)).handle((errors, failure) -> {
                for (Place each : ofBroker) {
                    short code = failure != null ? Errors.BROKER_NOT_AVAILABLE
                            : errors.getOrDefault(each.partition(), Errors.NONE);
                    // With this error, a broker says that it will use the directory once it gets the replica.
                    if (code == Errors.NONE || code == Errors.REPLICA_NOT_AVAILABLE) continue;
                    refusals.moves.put(each.partition(), new Refused(code,
                            "log directory " + each.directory() + " of broker " + each.broker(), null));
                }
                return null;
            });
        }
        return done.thenApply(_ ->
                moves.stream().filter(each -> !refusals.moves.containsKey(each.partition())).toList());
    }

    /// Returns the error code of each partition.
    ///
    /// @param places all on one broker
    private CompletableFuture<Map<TopicPartition, Short>> alterDirectories(List<Place> places) {
        var directories = new LinkedHashMap<TopicPartition, String>();
        places.forEach(each -> directories.put(each.partition(), each.directory()));
        return admin.logDirs().moveRequest(directories).within(TIMEOUT_MS)
                .sendTo(addresses.get(places.getFirst().broker()));
    }

    private CompletableFuture<Void> start(List<PlannedMove> moves, Refusals refusals) {
        var sameSize = new TreeMap<TopicPartition, List<Integer>>();
        var resized = new TreeMap<TopicPartition, List<Integer>>();
        CompletableFuture<Void> done = CompletableFuture.completedFuture(null);
        for (PlannedMove each : moves) {
            if (each.inside() != null) done = done.thenCompose(_ -> moveInside(each, refusals));
            else if (each.to().size() != each.from().size()) resized.put(each.partition(), each.to());
            else if (!each.to().equals(each.from())) sameSize.put(each.partition(), each.to());
        }
        // A plan from stale metadata must not change the replication factor, so the controller checks it.
        return done.thenCompose(_ -> reassign(sameSize.keySet(), sameSize::get, false)
                        .exceptionallyCompose(failure -> isUnsupported(failure)
                                ? reassign(sameSize.keySet(), sameSize::get, true)
                                : CompletableFuture.failedFuture(failure)))
                .thenAccept(refusals.moves::putAll)
                .thenCompose(_ -> reassign(resized.keySet(), resized::get, true))
                .thenAccept(refusals.moves::putAll);
    }

    /// Changes the replica order of running reassignments. An error does not stop a move, and the next survey shows the
    /// actual order.
    private CompletableFuture<?> reorder(List<PlannedMove> moves) {
        var targets = new TreeMap<TopicPartition, List<Integer>>();
        for (PlannedMove each : moves) targets.put(each.partition(), each.to());
        return reassign(targets.keySet(), targets::get, true);
    }

    /// @param target returns an empty list to cancel a reassignment
    private CompletableFuture<Map<TopicPartition, Refused>> reassign(
            Collection<TopicPartition> partitions, Function<TopicPartition, List<Integer>> target, boolean mayResize) {
        if (partitions.isEmpty()) return CompletableFuture.completedFuture(Map.of());
        var wanted = new LinkedHashMap<TopicPartition, List<Integer>>();
        partitions.forEach(each -> wanted.put(each, target.apply(each)));
        return ask(admin.replicas().within(TIMEOUT_MS).moveRequest(wanted, mayResize)).handle((outcomes, failure) -> {
            var refused = new TreeMap<TopicPartition, Refused>();
            if (failure == null) {
                outcomes.forEach((name, it) -> {
                    if (it.error() != Errors.NONE) {
                        refused.put(name, new Refused(it.error(), name.toString(), it.words()));
                    }
                });
            } else if (cause(failure) instanceof Refused why && isOfController(why)
                    && (mayResize || !isUnsupported(why))) {
                partitions.forEach(each -> refused.put(each, why));
            } else {
                throw cause(failure);
            }
            // After a timeout, only the next survey can tell whether the moves have started.
            refused.values().removeIf(why -> Errors.retriable(why.code()));
            return refused;
        });
    }

    private CompletableFuture<Void> moveInside(PlannedMove move, Refusals refusals) {
        TopicPartition name = move.partition();
        var place = new Place(name, move.inside().broker(), move.inside().directory());
        return alterDirectories(List.of(place)).thenAccept(errors -> {
            short code = errors.getOrDefault(name, Errors.NONE);
            if (code != Errors.NONE) refusals.moves.put(name, new Refused(code, name.toString(), null));
        });
    }

    /// Requests preferred leader elections. A refusal is ignored, because the next survey shows the leaders.
    private CompletableFuture<?> elect(List<TopicPartition> partitions) {
        if (partitions.isEmpty()) return CompletableFuture.completedFuture(null);
        var request = admin.replicas().within(TIMEOUT_MS).electRequest(partitions, false);
        return unlessRefused(ask(request), BalanceClient::isOfController);
    }

    private CompletableFuture<?> unregister(int broker) {
        return unlessRefused(ask(admin.nodes().unregisterBrokerRequest(broker)),
                why -> why.code() == Errors.BROKER_ID_NOT_REGISTERED);
    }

    /// Returns a future that has null in place of a refusal that is harmless.
    static <V> CompletableFuture<V> unlessRefused(CompletableFuture<V> answer, Predicate<Refused> isHarmless) {
        return answer.exceptionally(failure -> {
            if (cause(failure) instanceof Refused why && isHarmless.test(why)) return null;
            throw cause(failure);
        });
    }

    /// A failed login or TLS handshake is a refusal too, but no controller has seen the request then.
    private static boolean isOfController(Refused why) {
        return why.code() != Errors.SASL_AUTHENTICATION_FAILED;
    }

    static boolean isUnsupported(Throwable failure) {
        return cause(failure) instanceof Refused refused && refused.code() == Errors.UNSUPPORTED_VERSION;
    }

    /// Unwraps the cause of a future's failure from its `CompletionException`.
    public static RuntimeException cause(Throwable failure) {
        Throwable cause = failure instanceof CompletionException && failure.getCause() != null ? failure.getCause()
                : failure;
        return cause instanceof RuntimeException it ? it : new IllegalStateException(cause);
    }
}
