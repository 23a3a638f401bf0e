package moldau.cli.doctor;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509KeyManager;
import javax.net.ssl.X509TrustManager;
import moldau.base.fault.Malformed;
import moldau.wire.Errors;
import moldau.wire.WireWriter;
import moldau.wire.conversation.Correspondence;
import moldau.wire.message.Api;
import moldau.wire.message.ApiVersionsRequest;
import moldau.wire.message.ApiVersionsResponse;
import moldau.wire.message.Request;
import moldau.wire.message.Response;
import moldau.wire.message.SaslHandshakeRequest;
import moldau.wire.message.SaslHandshakeResponse;

/// Finds out what listens at an address, whatever the client's settings say. The probe accepts any certificate, so it
/// sends no credentials and presents no certificate of its own. Blocks.
final class ListenerProbe {
    private static final int RESPONSE_BYTES_MAX = 64 << 10;
    /// The first bytes of a TLS alert.
    private static final int TLS_ALERT = 0x1503;
    /// No broker has this mechanism, so a listener with SASL responds with those that it has.
    private static final String NO_MECHANISM = "MOLDAU-DOCTOR";

    enum Service { BROKER, CONTROLLER, HTTP, SILENT, CLOSING, OTHER }

    private final InetSocketAddress address;
    private final int timeoutMs;
    private Service service = Service.CLOSING;
    private boolean usesTls;
    private X509Certificate certificate;
    private boolean asksForCertificate;
    private List<String> mechanisms;

    private ListenerProbe(InetSocketAddress address, int timeoutMs) {
        this.address = address;
        this.timeoutMs = timeoutMs;
    }

    /// @param address resolved, and with the host name by which clients connect
    static ListenerProbe of(InetSocketAddress address, int timeoutMs) {
        var probe = new ListenerProbe(address, timeoutMs);
        probe.connect(false);
        if (probe.service == Service.CLOSING || probe.service == Service.SILENT) probe.connect(true);
        return probe;
    }

    Service service() {
        return service;
    }

    boolean usesTls() {
        return usesTls;
    }

    /// Returns the listener's certificate, or null if the listener showed none.
    X509Certificate certificate() {
        return certificate;
    }

    /// Whether the listener asked for a client certificate, and did not go on without one.
    boolean requiresCertificate() {
        return asksForCertificate && service == Service.CLOSING;
    }

    /// Returns the listener's SASL mechanisms: none if it does not use SASL, and null if that is not known.
    List<String> mechanisms() {
        return mechanisms;
    }

    private void connect(boolean withTls) {
        try (var plain = new Socket()) {
            plain.connect(address, timeoutMs);
            plain.setSoTimeout(timeoutMs);
            talk(withTls ? handshake(plain) : plain);
        } catch (SocketTimeoutException _) {
            if (service == Service.CLOSING && (!withTls || usesTls)) service = Service.SILENT;
        } catch (SSLException e) {
            usesTls |= String.valueOf(e.getMessage()).contains("Received fatal alert");
        } catch (IOException _) {
            // The listener closed the connection. The findings so far remain valid.
        } catch (Malformed _) {
            if (service != Service.BROKER && service != Service.CONTROLLER) service = Service.OTHER;
        }
    }

    private Socket handshake(Socket plain) throws IOException {
        try {
            var witness = new HandshakeWitness();
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(new KeyManager[] {witness}, new TrustManager[] {witness}, null);
            var secure = (SSLSocket) context.getSocketFactory()
                    .createSocket(plain, address.getHostString(), address.getPort(), true);
            secure.startHandshake();
            return secure;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has TLS", e);
        }
    }

    private void talk(Socket socket) throws IOException {
        var correspondence = new Correspondence("moldau-doctor", 1);
        if (!(ask(socket, correspondence, 0, ApiVersionsRequest.DEFAULT) instanceof ApiVersionsResponse apis)) return;
        boolean hasMetadata = apis.apiKeys().stream().anyMatch(each -> each.apiKey() == Api.METADATA.key());
        service = hasMetadata ? Service.BROKER : Service.CONTROLLER;
        if (ask(socket, correspondence, 1, new SaslHandshakeRequest(NO_MECHANISM))
                instanceof SaslHandshakeResponse offer) {
            mechanisms = offer.errorCode() == Errors.UNSUPPORTED_SASL_MECHANISM ? offer.mechanisms() : List.of();
        }
    }

    /// @return null if the listener closed the connection, or responded in another protocol
    private Response ask(Socket socket, Correspondence correspondence, int version, Request request)
            throws IOException {
        var out = new WireWriter().begin();
        correspondence.ask(out, request.api(), version, request);
        socket.getOutputStream().write(out.toBytes());
        byte[] head = socket.getInputStream().readNBytes(Integer.BYTES);
        if (head.length < Integer.BYTES) return null;
        int size = ByteBuffer.wrap(head).getInt();
        if (size >>> Short.SIZE == TLS_ALERT) {
            usesTls = true;
            return null;
        }
        if (new String(head, StandardCharsets.US_ASCII).equals("HTTP")) {
            service = Service.HTTP;
            return null;
        }
        if (size < 0 || size > RESPONSE_BYTES_MAX) throw new Malformed("a response of " + size + " bytes");
        return correspondence.answer(ByteBuffer.wrap(socket.getInputStream().readNBytes(size))).response();
    }

    /// Records the listener's certificate, and whether the listener requests a client certificate.
    private final class HandshakeWitness implements X509TrustManager, X509KeyManager {
        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) {
            usesTls = true;
            certificate = chain[0];
        }

        @Override
        public String chooseClientAlias(String[] types, Principal[] issuers, Socket socket) {
            asksForCertificate = true;
            return null;
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) {
            throw new UnsupportedOperationException("the probe accepts no connections");
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }

        @Override
        public String[] getClientAliases(String type, Principal[] issuers) {
            return null;
        }

        @Override
        public String[] getServerAliases(String type, Principal[] issuers) {
            return null;
        }

        @Override
        public String chooseServerAlias(String type, Principal[] issuers, Socket socket) {
            return null;
        }

        @Override
        public X509Certificate[] getCertificateChain(String alias) {
            return null;
        }

        @Override
        public PrivateKey getPrivateKey(String alias) {
            return null;
        }
    }
}
