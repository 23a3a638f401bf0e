package moldau.console.api;

import static moldau.http.CallerClients.explained;

import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import moldau.http.Answerer;
import moldau.http.Call;
import moldau.http.CallerClients;
import moldau.http.HttpListener;
import moldau.http.Refusal;
import moldau.http.Routes;

/// The routes of feeds. A browser has only six connections to a host, so its pages share one [SharedStream]:
///
/// ```text
///   GET  /api/stream                                        opens it
///   POST /api/stream/{stream}/{feed}/topics/{topic}/news    adds a feed
///   POST /api/stream/{stream}/{feed}/close                  ends a feed
///   GET  /api/topics/{topic}/news                           is the same feed, as a stream of its own; so is its POST
/// ```
///
/// Each caller has its own routes, so nobody reaches another user's stream.
final class FeedApi {
    private static final String OF_FEED = "/api/stream/{stream}/{feed}";
    /// The HTTP status that tells a page that its stream has ended, as opposed to its feed being refused.
    private static final int GONE = 410;

    @FunctionalInterface
    interface Opener {
        Feed open(Call call) throws IOException;
    }

    private final CallerClients cluster;
    private final Routes routes;
    private final Map<String, SharedStream> streams = new ConcurrentHashMap<>();

    FeedApi(CallerClients cluster, Routes routes) {
        this.cluster = cluster;
        this.routes = routes;
        routes.get("/api/stream", this::carry).postWithoutChange(OF_FEED + "/close", this::close);
    }

    /// @param path below `/api`
    /// @param opener must take all that the feed needs from the request, which may end before the feed starts
    void offer(String path, Opener opener) {
        Answerer apart = explained(call -> opener.open(call).answer(call));
        routes.get("/api" + path, apart).postWithoutChange("/api" + path, apart);
        routes.postWithoutChange(OF_FEED + path, explained(call -> {
            SharedStream stream = streams.get(call.part("stream"));
            if (stream == null) throw new Refusal(GONE, "this event stream has ended");
            stream.open(call.part("feed"), opener.open(call));
            SmallAnswer.send(call, Map.of());
        }));
    }

    private void carry(Call call) throws IOException, InterruptedException {
        if (call.hasToken()) {
            // Behind a load balancer, the requests that add and close feeds could reach nodes without this stream.
            call.events().send("apart", "null");
            return;
        }
        String id = HttpListener.random();
        var stream = new SharedStream(call.events(), call.context().bugs());
        streams.put(id, stream);
        try {
            stream.carry(id, cluster::isClosed);
        } finally {
            streams.remove(id);
        }
    }

    private void close(Call call) throws IOException {
        SharedStream stream = streams.get(call.part("stream"));
        if (stream != null) stream.close(call.part("feed"));
        SmallAnswer.send(call, Map.of());
    }
}
