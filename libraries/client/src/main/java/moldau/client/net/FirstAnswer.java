package moldau.client.net;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import moldau.base.Endpoint;
import moldau.base.Saturating;
import moldau.client.Unreachable;
import moldau.wire.message.Api;
import moldau.wire.message.InitProducerIdRequest;
import moldau.wire.message.Request;
import moldau.wire.message.Response;

/// A request that any broker can answer, on its way from one to the next. The next broker is asked when one has failed.
/// If the request changes nothing, the next is also asked when one is overdue, and the first response counts. Each
/// such wait is twice as long as the one before, so that a slow cluster gets few copies. Callable from any thread.
final class FirstAnswer {
    private static final Set<Api> READS = EnumSet.of(Api.API_VERSIONS, Api.METADATA, Api.FIND_COORDINATOR,
            Api.DESCRIBE_CLUSTER, Api.DESCRIBE_CONFIGS, Api.DESCRIBE_TOPIC_PARTITIONS);
    /// The factor by which [#hurried] shortens the wait before the next broker is tried.
    private static final int HURRIED_WAIT_DIVISOR = 4;

    private final Links links;
    private final Request request;
    private final List<Endpoint> candidates;
    private final Style style;
    private final CompletableFuture<Answer> result;
    private int sentCount;
    private int failed;
    private long waitNanos;
    private Throwable lastFailure;

    private enum Style { PATIENT, HURRIED, UNTIL_REFUSED }

    /// @param hasOvertaken whether a broker that was asked earlier has yet to answer
    record Answer(Endpoint from, Response response, boolean hasOvertaken) {}

    private FirstAnswer(Links links, Request request, List<Endpoint> candidates, Style style) {
        this.links = links;
        this.request = request;
        this.candidates = links.promptFirst(candidates);
        this.style = style;
        this.result = links.failure().future();
    }

    /// @return exceptionally with the failure of the last candidate, if all have failed
    static CompletableFuture<Answer> of(Links links, Request request, List<Endpoint> candidates) {
        return new FirstAnswer(links, request, candidates, Style.PATIENT).start();
    }

    /// As [#of], for a client that has already waited for a silent broker.
    static CompletableFuture<Answer> hurried(Links links, Request request, List<Endpoint> candidates) {
        return new FirstAnswer(links, request, candidates, Style.HURRIED).start();
    }

    /// As [#of], but a broker that refuses the client ends the search.
    static CompletableFuture<Answer> untilRefused(Links links, Request request, List<Endpoint> candidates) {
        return new FirstAnswer(links, request, candidates, Style.UNTIL_REFUSED).start();
    }

    /// Returns whether the request may go to several brokers at once. That includes InitProducerId without a
    /// transactional id, because an unused producer id costs nothing.
    static boolean isHarmless(Request request) {
        return READS.contains(request.api())
                || request instanceof InitProducerIdRequest it && it.transactionalId() == null;
    }

    private CompletableFuture<Answer> start() {
        if (candidates.isEmpty()) result.completeExceptionally(new Unreachable("no bootstrap server given"));
        else sendTo(0);
        return result;
    }

    /// Asks a candidate, unless it has been asked.
    private void sendTo(int index) {
        synchronized (this) {
            if (result.isDone() || index != sentCount || index == candidates.size()) return;
            sentCount++;
        }
        Endpoint at = candidates.get(index);
        CompletableFuture<Response> answer = links.ask(at, request);
        if (!answer.isDone() && index + 1 < candidates.size() && isHarmless(request)) {
            links.inOrder(() -> sendWhenOverdue(index + 1, answer));
        }
        answer.whenComplete((response, why) -> {
            if (why == null) result.complete(new Answer(at, response, hasOvertaken(index)));
            else failed(index, why);
        });
        // A copy that has been overtaken must not keep a dead connection in use. Null means that nobody has answered.
        result.thenAccept(first -> {
            if (first != null && !answer.isDone()) answer.cancel(false);
        });
    }

    private void sendWhenOverdue(int next, CompletableFuture<Response> awaited) {
        long patienceNanos =
                links.patienceNanos(candidates.get(next - 1)) / (style == Style.HURRIED ? HURRIED_WAIT_DIVISOR : 1);
        long atNanos = Saturating.plus(links.nowNanos(), Math.max(patienceNanos, waitNanos));
        var timer = links.loop().at(atNanos, () -> {
            waitNanos = Saturating.times(Math.max(patienceNanos, waitNanos), 2);
            sendTo(next);
        });
        awaited.whenComplete((_, _) -> {
            if (links.loop().isCurrent()) timer.cancel();
        });
    }

    private synchronized boolean hasOvertaken(int index) {
        return failed < index;
    }

    private void failed(int index, Throwable why) {
        Throwable outcome;
        synchronized (this) {
            if (index == candidates.size() - 1) lastFailure = why;
            boolean isRefused = style == Style.UNTIL_REFUSED && !(why instanceof Unreachable) && failed == index;
            failed++;
            outcome = isRefused ? why : failed == candidates.size() ? lastFailure : null;
        }
        if (outcome == null) sendTo(index + 1);
        else if (outcome instanceof Unreachable) rebootstrap(outcome);
        else result.completeExceptionally(outcome);
    }

    /// No broker of the known cluster answers. If another node has answered at a bootstrap address, the cluster has
    /// been replaced or its brokers have moved (KIP-1242).
    private void rebootstrap(Throwable failure) {
        Endpoint at = candidates.stream().filter(links.bootstrap()::contains).filter(links::isMisdirected).findFirst()
                .orElse(null);
        if (at == null || result.isDone()) {
            result.completeExceptionally(failure);
            return;
        }
        links.askWhoeverIsAt(at, request).whenComplete((response, why) -> {
            if (why == null) result.complete(new Answer(at, response, false));
            else result.completeExceptionally(why instanceof CompletionException ? why.getCause() : why);
        });
    }
}
