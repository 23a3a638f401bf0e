package moldau.test;

import java.nio.ByteBuffer;
import java.util.Map;
import java.util.WeakHashMap;
import moldau.broker.connection.Apis;
import moldau.broker.connection.ClientConnection;
import moldau.broker.connection.Request;
import moldau.broker.connection.Responder;
import moldau.wire.Message;
import moldau.wire.WireReader;
import moldau.wire.WireWriter;
import moldau.wire.message.Api;
import moldau.wire.message.FetchRequest;
import moldau.wire.message.ShareFetchRequest;

/// Shortens the maximum wait of consumer fetches on new connections, if `fetch.min.bytes` is at most 1.
///
/// A closing consumer waits for its last fetch, and that half second is most of a short test. An early empty response
/// is harmless. The wait grows with the age of the connection, so that idle consumers do not spin.
final class ShortPolls implements Apis {
    private static final int WAIT_MS_MIN = 2;
    /// A fetch may wait for the age of its connection divided by this.
    private static final int AGE_PER_WAIT = 8;

    private final Apis handlers;
    private final Map<ClientConnection, Long> firstFetchNanos = new WeakHashMap<>();

    ShortPolls(Apis handlers) {
        this.handlers = handlers;
    }

    @Override
    public void handle(Request request, Responder responder) {
        boolean isFetch = request.api() == Api.FETCH || request.api() == Api.SHARE_FETCH;
        handlers.handle(isFetch ? shortened(request) : request, responder);
    }

    @Override
    public void borrowEnds() {
        handlers.borrowEnds();
    }

    private Request shortened(Request request) {
        long ageNanos = request.arrivedNanos() - firstFetchNanos.computeIfAbsent(request.client(),
                _ -> request.arrivedNanos());
        int waitMs = Math.clamp(ageNanos / 1_000_000 / AGE_PER_WAIT, WAIT_MS_MIN, Integer.MAX_VALUE);
        var in = new WireReader(request.body().duplicate());
        var question = request.api().readRequest(in, request.version());
        return switch (question) {
            case FetchRequest it when it.minBytes() <= 1 && it.maxWaitMs() > waitMs && !FaultyApis.isOfReplica(it) ->
                    with(request, it.withMaxWaitMs(waitMs));
            case ShareFetchRequest it when it.minBytes() <= 1 && it.maxWaitMs() > waitMs ->
                    with(request, it.withMaxWaitMs(waitMs));
            default -> request;
        };
    }

    private static Request with(Request request, Message question) {
        var out = new WireWriter().begin();
        question.write(out, request.version());
        return request.with(ByteBuffer.wrap(out.toBytes()));
    }
}
