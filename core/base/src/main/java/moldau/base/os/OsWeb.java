package moldau.base.os;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.net.URL;
import java.net.URLConnection;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.HttpsURLConnection;
import moldau.base.Web;
import moldau.base.failure.InputLimit;
import moldau.base.fault.WebFault;

/// The HTTP client of nodes, commands and libraries. It uses the JDK's blocking client, which starts no event loop in
/// the programs that use our libraries, and which keeps a connection for the next request on the same route.
public final class OsWeb implements Web {
    public static final OsWeb WEB = new OsWeb();

    private static final int BYTES_MAX = 1 << 20;
    /// A whole request with its response may take so many times as long as a single read.
    private static final int READ_TIMEOUTS_OF_AN_EXCHANGE = 4;

    /// Reads as much of a response as it needs.
    public interface BodyReader<T> {
        T read(int status, InputStream body) throws IOException;
    }

    private OsWeb() {}

    /// Reads a truststore or a keystore that the options of a route name.
    public static byte[] file(String path) {
        try {
            return WholeFile.read(Path.of(path), InputLimit.KEY_FILE);
        } catch (InputLimit.Exceeded e) {
            throw new UncheckedIOException(InputLimit.KEY_FILE.refusal(path), e);
        } catch (IOException e) {
            throw new UncheckedIOException(path + " cannot be read", e);
        }
    }

    @Override
    public Web.Response send(Web.Request request, Web.Route route) {
        return send(request, route, BYTES_MAX);
    }

    /// As [#send(Web.Request, Web.Route)], with another limit for the body of the response.
    public Web.Response send(Web.Request request, Web.Route route, int bytesMax) {
        HttpURLConnection connection = connect(request, route);
        return exchangeInTime(request, route, connection, (status, in) -> {
            byte[] body = in.readNBytes(bytesMax);
            if (body.length == bytesMax && in.read() >= 0) {
                throw unusable(request, "responded with more than " + bytesMax + " bytes", null);
            }
            // Older JDKs take a connection that breaks for the end of the body.
            if (status == HttpURLConnection.HTTP_OK && body.length < connection.getContentLengthLong()) {
                throw new IOException("the response is incomplete");
            }
            return new Web.Response(status, body, location(request, connection),
                    Math.max(0, connection.getHeaderFieldInt("Retry-After", 0)) * 1_000L);
        });
    }

    /// As [#send(Web.Request, Web.Route)], for a caller that has no use for the body.
    public int status(Web.Request request, Web.Route route) {
        return exchangeInTime(request, route, connect(request, route), (status, _) -> status);
    }

    /// As [#send(Web.Request, Web.Route)], for a response that is not kept in memory. It may take any time, as long as
    /// no single read times out.
    public <T> T read(Web.Request request, Web.Route route, BodyReader<T> reader) {
        return exchange(request, connect(request, route), reader);
    }

    /// The JDK limits only single reads, so a server that takes no bytes, or sends one now and then, would hold the
    /// caller for ever. Closing a TLS connection can block too, so the caller waits for another thread.
    private <T> T exchangeInTime(
            Web.Request request, Web.Route route, HttpURLConnection connection, BodyReader<T> reader) {
        if (route.readTimeoutMs() == 0) return exchange(request, connection, reader);
        long limitMs = (long) READ_TIMEOUTS_OF_AN_EXCHANGE * route.readTimeoutMs();
        var response = new FutureTask<>(() -> exchange(request, connection, reader));
        inBackground(response);
        try {
            return response.get(limitMs, TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof Error error) throw error;
            throw (RuntimeException) e.getCause();
        } catch (TimeoutException _) {
            inBackground(connection::disconnect);
            throw failed(WebFault.Kind.NOT_ANSWERED, request, "no complete response within " + limitMs + " ms", null);
        } catch (InterruptedException e) {
            inBackground(connection::disconnect);
            throw interrupted(e);
        }
    }

    private static <T> T exchange(Web.Request request, HttpURLConnection connection, BodyReader<T> reader) {
        try {
            if (request.body() != null) connection.getOutputStream().write(request.body());
            int status = connection.getResponseCode();
            boolean isError = status >= HttpURLConnection.HTTP_BAD_REQUEST;
            try (InputStream in = isError ? connection.getErrorStream() : connection.getInputStream()) {
                return reader.read(status, in == null ? InputStream.nullInputStream() : in);
            }
        } catch (IOException e) {
            connection.disconnect();
            throw failed(WebFault.Kind.NOT_ANSWERED, request, e.getMessage(), e);
        }
    }

    private static HttpURLConnection connect(Web.Request request, Web.Route route) {
        try {
            var connection = (HttpURLConnection) open(URI.create(request.url()).toURL(), route);
            if (route.tls() != null && connection instanceof HttpsURLConnection it) it.setSSLSocketFactory(route.tls());
            connection.setInstanceFollowRedirects(false);
            connection.setConnectTimeout(route.connectTimeoutMs());
            connection.setReadTimeout(route.readTimeoutMs());
            connection.setRequestMethod(request.method());
            request.headers().forEach(connection::setRequestProperty);
            connection.setDoOutput(request.body() != null);
            // The JDK silently repeats every request whose body it has buffered.
            if (!request.isRepeatable()) connection.setFixedLengthStreamingMode(request.body().length);
            connection.connect();
            return connection;
        } catch (IllegalArgumentException e) {
            throw unusable(request, "is not a valid URL, or a header has a line break", e);
        } catch (UnknownHostException e) {
            throw failed(WebFault.Kind.NOT_SENT, request, "the host " + e.getMessage() + " is unknown", e);
        } catch (IOException e) {
            if (e.getCause() instanceof CertificateException) {
                throw failed(WebFault.Kind.FINAL, request, "its TLS certificate is not trusted: " + e.getMessage(), e);
            }
            String through = route.proxy() == null ? "" : " through the proxy " + route.proxy();
            throw new WebFault(
                    WebFault.Kind.NOT_SENT, request + through + ": " + e.getMessage(), e.getMessage() + through, e);
        }
    }

    private static URLConnection open(URL url, Web.Route route) throws IOException {
        if (route.isDirect()) return url.openConnection(Proxy.NO_PROXY);
        if (route.proxy() == null) return url.openConnection();
        return url.openConnection(new Proxy(Proxy.Type.HTTP,
                InetSocketAddress.createUnresolved(route.proxy().host(), route.proxy().port())));
    }

    /// Only a redirect is read, because other responses may name what they have created without escaping it.
    private static String location(Web.Request request, HttpURLConnection connection) throws IOException {
        String location = connection.getHeaderField("Location");
        if (location == null || connection.getResponseCode() / 100 != 3) return null;
        try {
            return URI.create(request.url()).resolve(location).toString();
        } catch (IllegalArgumentException e) {
            throw unusable(request, "redirects to an invalid URL", e);
        }
    }

    private static WebFault failed(WebFault.Kind kind, Web.Request request, String reason, IOException cause) {
        return new WebFault(kind, request + ": " + reason, reason, cause);
    }

    private static WebFault unusable(Web.Request request, String predicate, Exception cause) {
        return new WebFault(WebFault.Kind.FINAL, request + " " + predicate, "it " + predicate, cause);
    }

    /// The thread inherits the caller's context class loader, by which plug-ins find their classes.
    @Override
    public void inBackground(Runnable requests) {
        Thread.ofPlatform().name("moldau-web").daemon().start(requests);
    }

    @Override
    public void pause(long ms) {
        try {
            Thread.sleep(ms);
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    private static WebFault interrupted(InterruptedException cause) {
        Thread.currentThread().interrupt();
        return new WebFault(WebFault.Kind.FINAL, "the request was interrupted", cause);
    }
}
