package moldau.client.engine.group;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import moldau.base.Endpoint;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.engine.ConsumerContext;
import moldau.client.net.BrokerRole;
import moldau.client.net.ClientEvent;
import moldau.client.net.Links;
import moldau.wire.Errors;
import moldau.wire.message.FindCoordinatorRequest;
import moldau.wire.message.FindCoordinatorResponse;
import moldau.wire.message.Request;
import moldau.wire.message.Response;

/// Knows where a consumer's group is coordinated, for heartbeats and commits alike. It never blocks and needs no
/// poll, so a coordinator that moves while records are worked on is found again. Callable from any thread.
public final class CoordinatorFinder {
    private final ConsumerContext context;
    private volatile Endpoint known;
    private CompletableFuture<Endpoint> search;
    private long notBeforeMs = Long.MIN_VALUE;

    public CoordinatorFinder(ConsumerContext context) {
        this.context = context;
    }

    /// Returns the coordinator's address, or null while it is unknown.
    public Endpoint known() {
        return known;
    }

    /// Returns the coordinator, with one FindCoordinator lookup if it is unknown. Concurrent callers share the lookup,
    /// and lookups are a backoff apart.
    ///
    /// @return a future that fails with [Unreachable] if no broker responds, or with [Refused]
    public synchronized CompletableFuture<Endpoint> find() {
        if (known != null) return CompletableFuture.completedFuture(known);
        if (search == null) {
            search = context.links().failure().future();
            long nowMs = context.links().nowMs();
            context.after(nowMs < notBeforeMs ? notBeforeMs - nowMs : 0, this::search);
        }
        return search;
    }

    private void search() {
        var request = FindCoordinatorRequest.DEFAULT.withCoordinatorKeys(List.of(context.groupId()));
        context.links().askSomebody(request, context.leaders().endpoints())
                .whenComplete((answer, failure) -> handleResponse((FindCoordinatorResponse) answer, failure));
    }

    private void handleResponse(FindCoordinatorResponse answer, Throwable failure) {
        Throwable why = failure != null ? failure : refusal(answer);
        if (failure == null && passes(why)) {
            context.log().tell(ClientEvent.COORDINATOR_FAILED, "No coordinator is found for " + why.getMessage());
        }
        Endpoint found = why != null ? null
                : new Endpoint(answer.coordinators().getFirst().host(), answer.coordinators().getFirst().port());
        CompletableFuture<Endpoint> ended;
        synchronized (this) {
            known = found;
            notBeforeMs = context.links().nowMs() + context.backoffMs();
            ended = search;
            search = null;
        }
        if (why == null) ended.complete(found);
        else ended.completeExceptionally(why);
    }

    private Refused refusal(FindCoordinatorResponse answer) {
        String subject = "group " + context.groupId();
        if (answer.coordinators().isEmpty()) return new Refused(Errors.COORDINATOR_NOT_AVAILABLE, subject, null);
        var row = answer.coordinators().getFirst();
        return row.errorCode() == Errors.NONE ? null : new Refused(row.errorCode(), subject, row.errorMessage());
    }

    /// The broker at `at` as the group's coordinator.
    public BrokerRole role(Endpoint at) {
        return BrokerRole.groupCoordinator(at, context.groupId());
    }

    /// Asks the coordinator at `at`, until it answers or has been replaced.
    public CompletableFuture<Response> ask(Endpoint at, Request request) {
        return context.links().ask(role(at), request, Short.MAX_VALUE);
    }

    /// Sends a member's last request, and once more if the coordinator was silent and there is a new one. Blocks.
    ///
    /// @throws Unreachable if no coordinator has answered
    /// @throws Refused if none can be found
    public void tell(Request farewell, long deadlineMs) {
        Links links = context.links();
        Endpoint at = links.await(find(), deadlineMs);
        try {
            links.await(ask(at, farewell), deadlineMs);
        } catch (Unreachable silent) {
            if (silent.isInterruption() || links.nowMs() >= deadlineMs) throw silent;
            forget(at);
            Endpoint next = links.await(find(), deadlineMs);
            if (next.equals(at)) throw silent;
            links.await(ask(next, farewell), deadlineMs);
        }
    }

    /// Marks the coordinator as unknown after a failure at `at`, unless another one has been found since.
    public synchronized void forget(Endpoint at) {
        if (known != null && known.equals(at)) known = null;
    }

    /// Returns whether the error requires a new coordinator lookup.
    public static boolean hasMoved(short error) {
        return error == Errors.NOT_COORDINATOR || error == Errors.COORDINATOR_NOT_AVAILABLE;
    }

    /// Returns whether the failure is retriable.
    public static boolean passes(Throwable why) {
        return why instanceof Unreachable || why instanceof Refused refused && Errors.retriable(refused.code());
    }

    /// Converts a request's failure to an unchecked exception.
    public static RuntimeException unchecked(Throwable why) {
        return why instanceof RuntimeException e ? e : new IllegalStateException(why);
    }
}
