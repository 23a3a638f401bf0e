package moldau.streams.engine.http;

import java.io.IOException;
import java.net.InetAddress;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import moldau.base.os.TokenFile;
import moldau.client.Consumer;
import moldau.client.TopicPartition;
import moldau.streams.engine.store.CommittedReads;
import moldau.streams.engine.store.StoreCodec;
import moldau.streams.errors.InvalidStateStoreException;
import moldau.streams.errors.UnknownStateStoreException;
import org.eclipse.jetty.http.UriCompliance;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.Fields;
import org.eclipse.jetty.util.VirtualThreads;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.eclipse.jetty.util.thread.ThreadPool;
import org.eclipse.jetty.util.thread.VirtualThreadPool;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Serves the stores of an application over HTTP, read-only.
///
/// ```
///   GET /stores                 their names
///   GET /stores/NAME            rows: from, to, since, until, limit, stale
///   GET /stores/NAME/KEY        the key's value or windows
///   Accept: text/event-stream   the same, and then each change
/// ```
public final class QueryServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(QueryServer.class);
    private static final String THREAD_NAME = "queries";
    private static final String EVENT_STREAM = "text/event-stream";
    private static final String BEARER = "Bearer ";
    private static final int CALLS_AT_ONCE = 1_000;
    private static final int LISTENERS_MAX = 100;

    private final Server server;
    /// Null if callers need no token.
    private final TokenFile token;
    private final Set<String> names = ConcurrentHashMap.newKeySet();
    private final Semaphore listeners = new Semaphore(LISTENERS_MAX);
    private volatile boolean isEnding;
    private volatile StoreResponses pages;
    private QueryableInstance shown;

    private QueryServer(Server server, TokenFile token) {
        this.token = token;
        this.server = server;
    }

    /// Binds the port. Queries fail with status 503 until [#show] is called.
    ///
    /// @param port 0 for any
    /// @param token null if callers need none
    /// @throws IOException if it cannot listen there
    public static QueryServer start(String host, int port, TokenFile token) throws IOException {
        Server server = new Server(VirtualThreads.areSupported() ? virtualThreads() : platformThreads());
        var configuration = new HttpConfiguration();
        configuration.setSendServerVersion(false);
        // Keys may contain an encoded slash or percent sign. That is safe, because each segment is decoded only once.
        configuration.setUriCompliance(UriCompliance.from(Set.of(
                UriCompliance.Violation.AMBIGUOUS_PATH_SEPARATOR, UriCompliance.Violation.AMBIGUOUS_PATH_ENCODING)));
        var connector = new ServerConnector(server, 0, 1, new HttpConnectionFactory(configuration));
        connector.setHost(host);
        connector.setPort(port);
        server.addConnector(connector);
        QueryServer queries = new QueryServer(server, token);
        server.setHandler(queries.new Answering());
        try {
            InetAddress address = InetAddress.getByName(host);
            queries.names.addAll(Set.of("localhost", "127.0.0.1", "[::1]"));
            queries.names.add(host);
            queries.names.add(address.getHostAddress());
            server.start();
            return queries;
        } catch (Exception failure) {
            queries.close();
            throw new IOException("cannot listen on " + host + ":" + port + ": " + failure.getMessage(), failure);
        }
    }

    private static ThreadPool virtualThreads() {
        var pool = new VirtualThreadPool(CALLS_AT_ONCE);
        pool.setName(THREAD_NAME);
        return pool;
    }

    /// The thread pool for Java 17. Each event stream occupies a thread, and half of the pool is left for other
    /// requests.
    private static ThreadPool platformThreads() {
        var pool = new QueuedThreadPool(2 * LISTENERS_MAX, 2);
        pool.setName(THREAD_NAME);
        return pool;
    }

    public int port() {
        return ((ServerConnector) server.getConnectors()[0]).getLocalPort();
    }

    public void show(QueryableInstance shown) {
        names.add(shown.self().host());
        this.shown = shown;
        this.pages = new StoreResponses(shown, new PeerInstances(token));
    }

    @Override
    public void close() {
        isEnding = true;
        try {
            server.stop();
        } catch (Exception failure) {
            LOG.warn("The HTTP server for interactive queries did not shut down cleanly: {}", failure.getMessage());
        }
    }

    private final class Answering extends Handler.Abstract {
        @Override
        public boolean handle(Request request, Response response, Callback callback) {
            response.getHeaders().put("X-Content-Type-Options", "nosniff").put("Cache-Control", "no-store");
            try {
                answer(request, response);
                callback.succeeded();
            } catch (QueryRefusal refusal) {
                refuse(request, response, refusal.status, refusal.getMessage(), callback);
            } catch (StoreResponses.PeersRefusal refusal) {
                send(request, response, refusal.answer.status(), refusal.answer.body(), callback);
            } catch (UnknownStateStoreException unknown) {
                refuse(request, response, 404, unknown.getMessage(), callback);
            } catch (InvalidStateStoreException moved) {
                refuse(request, response, 503, moved.getMessage() + ": try again", callback);
            } catch (Exception failure) {
                if (response.isCommitted() && (failure instanceof IOException || isEnding)) {
                    // An event stream normally ends this way, when the client disconnects or the instance stops.
                    callback.failed(failure);
                    return true;
                }
                LOG.warn("{} could not be answered", Request.getPathInContext(request), failure);
                refuse(request, response, 500, "the store could not be read: " + failure.getMessage(), callback);
            }
            return true;
        }
    }

    private static void refuse(Request request, Response response, int status, String message, Callback callback) {
        send(request, response, status, RowJson.written(json -> {
            json.writeStartObject();
            json.writeStringProperty("error", message);
            json.writeEndObject();
        }), callback);
    }

    private static void send(Request request, Response response, int status, byte[] json, Callback callback) {
        if (response.isCommitted()) {
            callback.failed(new IOException("the response was interrupted"));
            return;
        }
        // A browser reconnects when an event stream ends, but never after another status than 200.
        if (wantsEvents(request) && (status == 500 || status == 503)) {
            response.getHeaders().put("Content-Type", EVENT_STREAM);
            response.write(true, ByteBuffer.wrap(ChangeStream.failure(json)), callback);
            return;
        }
        response.setStatus(status);
        response.getHeaders().put("Content-Type", "application/json");
        response.write(true, ByteBuffer.wrap(json), callback);
    }

    private static boolean wantsEvents(Request request) {
        String accept = request.getHeaders().get("Accept");
        return accept != null && accept.contains(EVENT_STREAM);
    }

    private void answer(Request request, Response response) throws Exception {
        String host = request.getHeaders().get("Host");
        if (!names.contains(withoutPort(host))) {
            // This prevents DNS rebinding, by which a foreign web page could read the stores under its own host name.
            throw new QueryRefusal(403, "these stores are not served under the host name " + host
                    + ": set application.server to the name that clients use");
        }
        if (token != null && !token.matches(bearerToken(request))) {
            response.getHeaders().put("WWW-Authenticate", "Bearer");
            throw new QueryRefusal(401, "send the header `Authorization: Bearer TOKEN`. All instances need the same"
                    + " token, in the file that moldau.query.token.file names");
        }
        if (!request.getMethod().equals("GET")) throw new QueryRefusal(405, "stores are read-only: use GET");
        if (pages == null) throw new QueryRefusal(503, "the instance is starting");
        String[] path = decoded(Request.getPathInContext(request));
        if (path.length < 2 || path.length > 4 || !path[1].equals("stores")) {
            throw new QueryRefusal(404, "the paths are /stores, /stores/NAME and /stores/NAME/KEY");
        }
        String key = path.length == 4 ? path[3] : null;
        StoreRequest asked = StoreRequest.of(query(request));
        if (path.length > 2 && wantsEvents(request)) {
            push(request, response, path[2], key, asked);
            return;
        }
        byte[] body = path.length == 2 ? pages.stores() : rows(request, path[2], key, asked);
        response.getHeaders().put("Content-Type", "application/json");
        Content.Sink.write(response, true, ByteBuffer.wrap(body));
    }

    /// Returns null if the request has none.
    private static String bearerToken(Request request) {
        String header = request.getHeaders().get("Authorization");
        boolean isBearer = header != null && header.regionMatches(true, 0, BEARER, 0, BEARER.length());
        return isBearer ? header.substring(BEARER.length()).strip() : null;
    }

    private byte[] rows(Request request, String store, String key, StoreRequest asked) {
        QueryHop hop = QueryHop.of(request.getHttpURI().getPathQuery(), request.getHeaders()::get);
        return CommittedReads.call(shown.isolation(),
                () -> key == null ? pages.all(store, asked, hop) : pages.one(store, key, asked, hop));
    }

    private void push(Request request, Response response, String store, String text,
            StoreRequest asked) throws Exception {
        if (!shown.isLogged(store)) {
            throw new QueryRefusal(409, "store " + store + " has no changelog to follow: it is withLoggingDisabled");
        }
        StoreCodec<?, ?> meaning = shown.meaning(store);
        if (meaning == null) throw RowReader.custom(store);
        byte[] key = text == null ? null : meaning.keyBytes(RowReader.key(meaning, text));
        // All partitions are read also for one key, because its producer may put it anywhere.
        List<TopicPartition> changelog = shown.changelog(store);
        if (!listeners.tryAcquire()) throw new QueryRefusal(503, LISTENERS_MAX + " are listening already");
        try (Consumer reader = shown.reader()) {
            String lastId = request.getHeaders().get("Last-Event-ID");
            ChangeStream changes = new ChangeStream(response, reader, changelog, lastId);
            byte[] now = changes.isResumed() ? null : now(request, store, text, asked);
            response.getHeaders().put("Content-Type", EVENT_STREAM);
            if (now != null) changes.tell(now);
            changes.follow(meaning, key, () -> isEnding);
        } finally {
            listeners.release();
        }
    }

    /// Returns the current rows as JSON, or null if the key does not exist yet.
    private byte[] now(Request request, String store, String key, StoreRequest asked) {
        try {
            return rows(request, store, key, asked);
        } catch (QueryRefusal refusal) {
            if (refusal.status == 404) return null;
            throw refusal;
        } catch (StoreResponses.PeersRefusal refusal) {
            if (refusal.answer.status() == 404) return null;
            throw refusal;
        }
    }

    private static Map<String, String> query(Request request) {
        Map<String, String> given = new HashMap<>();
        for (Fields.Field each : Request.extractQueryParameters(request)) given.put(each.getName(), each.getValue());
        return given;
    }

    private static String[] decoded(String path) {
        String[] parts = path.split("/", -1);
        for (int i = 0; i < parts.length; i++) {
            parts[i] = URLDecoder.decode(parts[i].replace("+", "%2B"), StandardCharsets.UTF_8);
        }
        return parts;
    }

    private static String withoutPort(String host) {
        if (host == null) return "";
        int colon = host.lastIndexOf(':');
        return colon > host.lastIndexOf(']') ? host.substring(0, colon) : host;
    }
}
