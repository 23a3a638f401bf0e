package moldau.http;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import moldau.base.os.MachineName;
import org.eclipse.jetty.http.UriCompliance;
import org.eclipse.jetty.io.ArrayByteBufferPool;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.NetworkConnectionLimit;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.SecureRequestCustomizer;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.SslConnectionFactory;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.eclipse.jetty.util.thread.VirtualThreadPool;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// An HTTP server with its own port and threads, so that its failures do not affect the broker.
public final class HttpListener implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(HttpListener.class);
    /// How many following ports are tried if the configured one is in use.
    private static final int PORTS_TRIED = 20;
    /// A token with many groups, or the cookies that hold it, must fit.
    private static final int HEADER_BYTES_MAX = 16 << 10;
    private static final int BUFFER_BYTES = 16 << 10;
    private static final int INPUT_BYTES_MAX = 64 << 10;
    /// The most memory that the buffer pool retains for reuse.
    private static final int SPARE_BYTES_MAX = 512 << 10;
    /// The estimated memory of an idle connection.
    private static final int CONNECTION_BYTES = 4 << 10;
    private static final int TLS_CONNECTION_BYTES = 32 << 10;
    private static final int CALLS_AT_ONCE = 1_000;
    /// One selects, and the others open and close connections.
    private static final int OWN_THREADS_MAX = 4;
    /// The Content-Security-Policy forbids resources of other origins, inline scripts and styles, and embedding in
    /// frames.
    private static final String CONTENT_POLICY = "default-src 'none'; script-src 'self'; "
            + "style-src 'self'; img-src 'self' data:; connect-src 'self'; font-src 'self'; "
            + "base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

    private final Server server;
    private final Place place;
    private final int port;

    private HttpListener(Server server, Place place, int port) {
        this.server = server;
        this.place = place;
        this.port = port;
    }

    /// Where to listen.
    ///
    /// @param port 0 for any
    /// @param mayMove whether one of the next ports will do if that one is taken
    /// @param tls gives the accepting end of each connection; null for plain text
    /// @param publicUrl null if browsers reach this listener only directly
    public record Place(String host, int port, boolean mayMove, Supplier<SSLEngine> tls, ServiceContext context,
            PublicUrl publicUrl) {
        public Place(String host, int port, boolean mayMove, Supplier<SSLEngine> tls, ServiceContext context) {
            this(host, port, mayMove, tls, context, null);
        }

        /// Creates the listener's settings for a process that runs no node.
        public Place(String host, int port, boolean mayMove, Supplier<SSLEngine> tls) {
            this(host, port, mayMove, tls, ServiceContext.standalone());
        }
    }

    /// @param port 0 for any free port
    /// @param mayMove whether to try the following ports if `port` is in use
    /// @throws IOException if no port can be bound
    public static HttpListener start(String host, int port, boolean mayMove, Routes routes)
            throws IOException {
        return start(new Place(host, port, mayMove, null), routes);
    }

    /// @throws IOException if it cannot listen there
    public static HttpListener start(Place place, Routes routes) throws IOException {
        return start(place, routes, Integer.MAX_VALUE);
    }

    /// @param connectionsMax beyond which new connections wait to be accepted; a small heap allows fewer
    public static HttpListener start(Place place, Routes routes, int connectionsMax) throws IOException {
        // With TLS the Host header needs no check, because the browser verifies the name against the certificate.
        OriginCheck originCheck = new OriginCheck(place.tls == null ? names(place.host) : null, place.publicUrl);
        routes.get("/api/token", call -> call.text(200, originCheck.token()));
        long affordable =
                place.context.memory().totalBytes() / 2 / (place.tls == null ? CONNECTION_BYTES : TLS_CONNECTION_BYTES);
        for (int tried = 0; ; tried++) {
            Server server = server(place, place.port + tried, new Dispatcher(routes, originCheck, place.context));
            server.addBean(new NetworkConnectionLimit(Math.clamp(affordable, 1, connectionsMax), server));
            try {
                server.start();
                int bound = ((ServerConnector) server.getConnectors()[0]).getLocalPort();
                return new HttpListener(server, place, bound);
            } catch (Exception e) {
                stop(server);
                boolean isTaken = e instanceof BindException || e.getCause() instanceof BindException;
                if (!isTaken || !place.mayMove || tried == PORTS_TRIED) {
                    throw new IOException("cannot listen for HTTP on " + place.host + ":" + place.port + ": "
                            + e.getMessage(), e);
                }
            }
        }
    }

    /// 128 bits that nobody can guess, as text.
    public static String random() {
        byte[] bytes = new byte[16];
        new SecureRandom().nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    /// Requests run on virtual threads. The selector has a thread of its own, because as a virtual thread it would be
    /// woken by way of the JDK's poller, and be replaced for each request.
    private static QueuedThreadPool threads() {
        var calls = new VirtualThreadPool(CALLS_AT_ONCE);
        calls.setName("http");
        var pool = new QueuedThreadPool(OWN_THREADS_MAX, 1);
        pool.setName("http-selector");
        pool.setReservedThreads(0);
        pool.setVirtualThreadsExecutor(calls);
        pool.addBean(calls, true);
        return pool;
    }

    private static Server server(Place place, int port, Handler handler) {
        var server = new Server(threads(), null,
                new ArrayByteBufferPool(0, -1, -1, Integer.MAX_VALUE, SPARE_BYTES_MAX, SPARE_BYTES_MAX));
        var configuration = new HttpConfiguration();
        configuration.setSendServerVersion(false);
        configuration.setRequestHeaderSize(HEADER_BYTES_MAX);
        configuration.setMaxResponseHeaderSize(HEADER_BYTES_MAX);
        // Use heap buffers: the broker needs the direct memory, and a buffer stays in use for as long as a caller does
        // not read.
        configuration.setUseOutputDirectByteBuffers(false);
        configuration.setUseInputDirectByteBuffers(false);
        configuration.setOutputBufferSize(BUFFER_BYTES);
        // The cache takes about 100 kB for each connection that has carried two requests.
        configuration.setHeaderCacheSize(0);
        // Names may hold slashes, percent signs and backslashes, encoded; each part is decoded once.
        configuration.setUriCompliance(UriCompliance.from(
                Set.of(UriCompliance.Violation.AMBIGUOUS_PATH_SEPARATOR,
                        UriCompliance.Violation.AMBIGUOUS_PATH_ENCODING,
                        UriCompliance.Violation.SUSPICIOUS_PATH_CHARACTERS)));
        var http = new HttpConnectionFactory(configuration);
        // A connection holds this buffer only while it has unread bytes. With a larger one, a body takes fewer reads.
        http.setInputBufferSize(Math.clamp(place.context.memory().totalBytes() / 4 / CALLS_AT_ONCE,
                http.getInputBufferSize(), INPUT_BYTES_MAX));
        if (place.tls != null) {
            // Turn off the SNI host check, since there is only one certificate.
            configuration.addCustomizer(new SecureRequestCustomizer(false));
        }
        var connector = place.tls == null ? new ServerConnector(server, 0, 1, http) : new ServerConnector(
                server, 0, 1, new SslConnectionFactory(new Engines(place.tls), http.getProtocol()), http);
        connector.setHost(place.host);
        connector.setPort(port);
        connector.setIdleTimeout(60_000);
        server.addConnector(connector);
        server.setHandler(handler);
        return server;
    }

    /// Makes Jetty use the supplied `SSLEngine`s, whose keys and TLS versions are already configured.
    private static final class Engines extends SslContextFactory.Server {
        private final Supplier<SSLEngine> tls;

        Engines(Supplier<SSLEngine> tls) {
            this.tls = tls;
            try {
                setSslContext(SSLContext.getDefault());
            } catch (NoSuchAlgorithmException e) {
                throw new IllegalStateException("every JDK has a context of its own", e);
            }
        }

        @Override
        public SSLEngine newSSLEngine(InetSocketAddress from) {
            return tls.get();
        }
    }

    private static Set<String> names(String host) throws IOException {
        var names = new LinkedHashSet<String>(List.of("localhost", "127.0.0.1", "[::1]"));
        InetAddress address = InetAddress.getByName(host);
        names.add(host);
        names.add(address.getHostAddress());
        if (address.isLoopbackAddress()) return names;
        names.add(MachineName.lookUp());
        try {
            names.add(InetAddress.getLocalHost().getHostName());
        } catch (UnknownHostException _) {
            // Nobody can call by a name that does not resolve.
        }
        return names;
    }

    public int port() {
        return port;
    }

    /// Returns the listener's URL.
    public String address() {
        String host = place.host;
        return (place.tls == null ? "http://" : "https://") + (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + port;
    }

    @Override
    public void close() {
        stop(server);
    }

    private static void stop(Server server) {
        try {
            server.stop();
        } catch (Exception e) {
            LOG.warn("The console did not shut down cleanly: {}", e.getMessage());
        }
    }

    private static final class Dispatcher extends Handler.Abstract {
        private final Routes routes;
        private final OriginCheck originCheck;
        private final ServiceContext context;

        Dispatcher(Routes routes, OriginCheck originCheck, ServiceContext context) {
            this.context = context;
            this.routes = routes;
            this.originCheck = originCheck;
        }

        @Override
        public boolean handle(Request request, Response response, Callback callback) {
            response.getHeaders()
                    .put("Content-Security-Policy", CONTENT_POLICY)
                    .put("X-Content-Type-Options", "nosniff")
                    .put("Referrer-Policy", "no-referrer");
            Call call = new Call(request, response, context);
            try {
                try {
                    call.audit().during(() -> answer(call));
                } finally {
                    call.end();
                }
                call.dropRest();
                callback.succeeded();
            } catch (Throwable e) {
                refuse(call, e, callback);
            }
            call.audit().answered(0);
            return true;
        }

        private Void answer(Call call) throws Exception {
            Routes.Found found = routes.find(call);
            // A browser never adds a bearer token by itself, so a request with one comes from a program.
            boolean isProgram = found.route().callers() == Routes.Callers.OWN_PAGES && call.bearerToken() != null;
            originCheck.admit(isProgram ? Routes.Callers.PROGRAMS : found.route().callers(), call);
            found.route().answerer().answer(call.with(found.parts()));
            return null;
        }

        private static void refuse(Call call, Throwable why, Callback callback) {
            boolean isGone = Call.isOfConnection(why);
            Refusal refusal = Refusal.of(why);
            if (refusal == null && !isGone) {
                call.reportBug(why);
                refusal = new Refusal(500, "the request failed; see the node's log");
            }
            try {
                if (isGone || call.isAnswered()) {
                    call.abort(why);
                } else {
                    call.refuse(refusal.status(), refusal.getMessage());
                    call.dropRest();
                }
                callback.succeeded();
            } catch (IOException | RuntimeException e) {
                callback.failed(e);
            }
        }
    }
}
