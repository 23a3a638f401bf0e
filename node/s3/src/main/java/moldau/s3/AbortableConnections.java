package moldau.s3;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.Locale;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import software.amazon.awssdk.http.urlconnection.ProxyConfiguration;
import software.amazon.awssdk.http.urlconnection.UrlConnectionFactory;

/// HTTP connections that another thread can close in the middle of an upload.
///
/// No timeout of a socket covers a write, so the S3 client ends an attempt that takes too long by closing its
/// connection. Closing a TLS socket waits for the write that is under way, and so for ever if the object store has
/// stopped reading. A socket whose linger time is zero does not wait.
final class AbortableConnections implements UrlConnectionFactory {
    private static final int CONNECT_MS = 10_000;

    private final int readMs;

    /// What the JVM's properties and the environment say, as the S3 client reads them.
    private final ProxyConfiguration proxy = ProxyConfiguration.builder().build();

    /// The JDK reuses a connection only for the same factory.
    private final SSLSocketFactory sockets = new WithoutLinger(defaultSockets());

    AbortableConnections(int readMs) {
        this.readMs = readMs;
    }

    private static SSLSocketFactory defaultSockets() {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, null, null);
            return context.getSocketFactory();
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException("the JVM's trusted certificates cannot be read: " + e.getMessage(), e);
        }
    }

    @Override
    public HttpURLConnection createConnection(URI uri) {
        try {
            HttpURLConnection connection = open(uri);
            if (connection instanceof HttpsURLConnection secure) secure.setSSLSocketFactory(sockets);
            connection.setConnectTimeout(CONNECT_MS);
            connection.setReadTimeout(readMs);
            return connection;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private HttpURLConnection open(URI uri) throws IOException {
        String host = uri.getHost().toLowerCase(Locale.ROOT);
        if (proxy.host() == null || proxy.nonProxyHosts().stream().anyMatch(host::matches)) {
            return (HttpURLConnection) uri.toURL().openConnection();
        }
        var connection = (HttpURLConnection) uri.toURL().openConnection(
                new Proxy(Proxy.Type.HTTP, InetSocketAddress.createUnresolved(proxy.host(), proxy.port())));
        if (proxy.username() != null && proxy.password() != null) {
            byte[] credentials = (proxy.username() + ":" + proxy.password()).getBytes(StandardCharsets.UTF_8);
            connection.addRequestProperty("Proxy-Authorization",
                    "Basic " + Base64.getEncoder().encodeToString(credentials));
        }
        return connection;
    }

    private static final class WithoutLinger extends SSLSocketFactory {
        private final SSLSocketFactory real;

        WithoutLinger(SSLSocketFactory real) {
            this.real = real;
        }

        private static Socket withoutLinger(Socket socket) throws IOException {
            socket.setSoLinger(true, 0);
            return socket;
        }

        @Override
        public Socket createSocket() throws IOException {
            return withoutLinger(real.createSocket());
        }

        @Override
        public Socket createSocket(Socket plain, String host, int port, boolean autoClose) throws IOException {
            return withoutLinger(real.createSocket(plain, host, port, autoClose));
        }

        @Override
        public Socket createSocket(String host, int port) throws IOException {
            return withoutLinger(real.createSocket(host, port));
        }

        @Override
        public Socket createSocket(String host, int port, InetAddress local, int localPort) throws IOException {
            return withoutLinger(real.createSocket(host, port, local, localPort));
        }

        @Override
        public Socket createSocket(InetAddress host, int port) throws IOException {
            return withoutLinger(real.createSocket(host, port));
        }

        @Override
        public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort) throws IOException {
            return withoutLinger(real.createSocket(host, port, local, localPort));
        }

        @Override
        public String[] getDefaultCipherSuites() {
            return real.getDefaultCipherSuites();
        }

        @Override
        public String[] getSupportedCipherSuites() {
            return real.getSupportedCipherSuites();
        }
    }
}
