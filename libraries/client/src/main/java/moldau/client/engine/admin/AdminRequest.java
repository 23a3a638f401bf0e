package moldau.client.engine.admin;

import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import moldau.base.Endpoint;
import moldau.client.Refused;
import moldau.client.net.BrokerRole;
import moldau.client.net.Links;
import moldau.wire.message.Request;
import moldau.wire.message.Response;

/// One request, and the way to read its response. Nothing is sent until the caller says to whom. It is for a subject
/// without keys, such as the quorum, and for a caller who must know which broker answers, or must not block.
///
/// The methods that return a future make one attempt. The future completes on the event loop.
public final class AdminRequest<V> {
    private static final long USUAL_TIMEOUT = -1;

    private final Links links;
    private final Request request;
    private final short versionMax;
    private final long timeoutMs;
    private final Function<Response, V> reading;

    private AdminRequest(
            Links links, Request request, short versionMax, long timeoutMs, Function<Response, V> reading) {
        this.links = links;
        this.request = request;
        this.versionMax = versionMax;
        this.timeoutMs = timeoutMs;
        this.reading = reading;
    }

    public static <A extends Response> AdminRequest<A> of(Links links, Request request, Class<A> type) {
        return new AdminRequest<>(links, request, Short.MAX_VALUE, USUAL_TIMEOUT, type::cast);
    }

    /// Limits the version of a request to one broker.
    AdminRequest<V> upToVersion(short version) {
        return new AdminRequest<>(links, request, version, timeoutMs, reading);
    }

    /// Replaces `request.timeout.ms` for a request to one broker. After that time the connection is closed, so that a
    /// request without a response does not hold up the next one.
    public AdminRequest<V> within(long ms) {
        return new AdminRequest<>(links, request, versionMax, ms, reading);
    }

    /// @param conversion may throw the request's error, and must not block
    public <W> AdminRequest<W> map(Function<V, W> conversion) {
        return new AdminRequest<>(links, request, versionMax, timeoutMs, reading.andThen(conversion));
    }

    /// Throws the error of the response as a whole, if it has one.
    AdminRequest<V> checked(String subject, Function<V, Short> errorOf, Function<V, String> messageOf) {
        return map(answer -> {
            Refused.check(errorOf.apply(answer), subject, messageOf.apply(answer));
            return answer;
        });
    }

    /// Asks any broker, or the active controller, until one answers or the client's timeout is over. Blocks.
    public V await() {
        return reading.apply(links.askAny(request, Response.class));
    }

    /// Asks one broker once, and blocks.
    public V awaitFrom(Endpoint broker) {
        return links.await(sendTo(broker));
    }

    public V awaitFrom(int broker) {
        return awaitFrom(links.broker(broker));
    }

    /// Asks each bootstrap server at most once, and no other broker. Blocks.
    public V awaitFromBootstrap() {
        return links.await(sendToAnyOf(links.bootstrap()));
    }

    public CompletableFuture<V> sendTo(Endpoint broker) {
        return sendBy(it -> timeoutMs == USUAL_TIMEOUT ? links.ask(broker, it, versionMax)
                : links.ask(broker, it, versionMax, timeoutMs));
    }

    /// As [#sendTo(Endpoint)], but it blocks if the broker's address has to be looked up.
    public CompletableFuture<V> sendTo(int broker) {
        return sendTo(links.broker(broker));
    }

    CompletableFuture<V> sendTo(BrokerRole role) {
        return sendBy(it -> links.ask(role, it, versionMax));
    }

    /// Asks one broker after the other until one answers.
    public CompletableFuture<V> sendToAnyOf(List<Endpoint> brokers) {
        return sendBy(it -> links.askController(it, brokers));
    }

    /// Hands the request to a way of the caller's, and reads what comes back.
    public CompletableFuture<V> sendBy(Function<Request, CompletableFuture<Response>> way) {
        return way.apply(request).thenApply(reading);
    }

    /// Returns a call that sends this request to all of these brokers at once.
    public BulkCall<Integer, V> toEach(Collection<Integer> brokers) {
        return BulkCall.separately(links, brokers, this::sendTo);
    }

    public BulkCall<Endpoint, V> toEachAddress(Collection<Endpoint> brokers) {
        return BulkCall.separately(links, brokers, this::sendTo);
    }
}
