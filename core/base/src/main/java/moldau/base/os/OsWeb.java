package moldau.base.os;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.net.URL;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import javax.net.ssl.HttpsURLConnection;
import moldau.base.Web;
import moldau.base.fault.WebFault;

/// HTTP by the JDK's blocking client, which starts no event loop in the programs that use our libraries.
public final class OsWeb implements Web {
    private static final int BYTES_MAX = 1 << 20;

    @Override
    public Web.Response send(Web.Request request, Web.Route route) {
        HttpURLConnection connection = connect(request, route);
        try {
            if (request.body() != null) connection.getOutputStream().write(request.body());
            int status = connection.getResponseCode();
            String location = connection.getHeaderField("Location");
            return new Web.Response(status, body(connection, status),
                    location == null ? null : URI.create(request.url()).resolve(location).toString(),
                    Math.max(0, connection.getHeaderFieldInt("Retry-After", 0)) * 1_000L);
        } catch (IOException e) {
            throw new WebFault(WebFault.Kind.NOT_ANSWERED, request + ": " + e.getMessage(), e);
        } catch (IllegalArgumentException e) {
            throw new WebFault(WebFault.Kind.FINAL, request + " redirects to an invalid URL", e);
        } finally {
            connection.disconnect();
        }
    }

    private static HttpURLConnection connect(Web.Request request, Web.Route route) {
        try {
            URL url = URI.create(request.url()).toURL();
            var connection = (HttpURLConnection) (route.proxy() == null ? url.openConnection()
                    : url.openConnection(new Proxy(Proxy.Type.HTTP,
                            InetSocketAddress.createUnresolved(route.proxy().host(), route.proxy().port()))));
            if (route.tls() != null && connection instanceof HttpsURLConnection it) it.setSSLSocketFactory(route.tls());
            connection.setInstanceFollowRedirects(false);
            connection.setConnectTimeout(route.connectTimeoutMs());
            connection.setReadTimeout(route.readTimeoutMs());
            request.headers().forEach(connection::setRequestProperty);
            connection.setDoOutput(request.body() != null);
            connection.connect();
            return connection;
        } catch (IllegalArgumentException e) {
            throw new WebFault(WebFault.Kind.FINAL, request + " is not a valid URL", e);
        } catch (UnknownHostException e) {
            throw new WebFault(WebFault.Kind.NOT_SENT, request + ": the host " + e.getMessage() + " is unknown", e);
        } catch (IOException e) {
            if (e.getCause() instanceof CertificateException) {
                throw new WebFault(WebFault.Kind.FINAL,
                        request + ": its TLS certificate is not trusted: " + e.getMessage(), e);
            }
            String through = route.proxy() == null ? "" : " through the proxy " + route.proxy();
            throw new WebFault(WebFault.Kind.NOT_SENT, request + through + ": " + e.getMessage(), e);
        }
    }

    private static byte[] body(HttpURLConnection connection, int status) throws IOException {
        boolean isError = status >= HttpURLConnection.HTTP_BAD_REQUEST;
        try (InputStream in = isError ? connection.getErrorStream() : connection.getInputStream()) {
            byte[] body = in == null ? new byte[0] : in.readNBytes(BYTES_MAX + 1);
            if (body.length <= BYTES_MAX) return body;
            throw new WebFault(WebFault.Kind.FINAL,
                    connection.getURL() + " responded with more than " + BYTES_MAX + " bytes", null);
        }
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
            Thread.currentThread().interrupt();
            throw new WebFault(WebFault.Kind.FINAL, "the request was interrupted", e);
        }
    }
}
