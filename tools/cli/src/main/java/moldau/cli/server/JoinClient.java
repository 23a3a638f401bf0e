package moldau.cli.server;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.MessageDigest;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;

/// The client side of [Invitations]: redeems a join token for a certificate of a secure cluster.
final class JoinClient {
    private static final int WAIT_MS_MAX = 10_000;
    private static final String REFUSED = "M-2027 NOT_INVITED";
    private static final String ANOTHER = "moldau server invite";

    private final String host;
    private final int port;

    /// @param at the `host:port` of an invitation; without a port, the first one of a node with the usual ports
    JoinClient(String at) {
        Matcher address = Pattern.compile("(" + Invitations.HOST + ")(?::([0-9]{1,5}))?").matcher(at);
        if (!address.matches() || address.group(2) != null && Integer.parseInt(address.group(2)) > 65_535) {
            throw Failure.usage("a secure node joins at the address of an invitation, not at '" + at + "'")
                    .hint("on the first node", ANOTHER).hint("if the cluster has no TLS", "add --plaintext");
        }
        this.host = address.group(1);
        this.port = address.group(2) == null ? Securing.PORT + Inviter.PORTS_AFTER_CLIENTS
                : Integer.parseInt(address.group(2));
    }

    /// The result of redeeming a join token.
    ///
    /// @param address this machine's address, for which the certificate was issued
    record Accepted(JoinResponse welcome, String address) {}

    /// Sends the token and the public key to the inviting node, and returns its response.
    ///
    /// @param listen the host on which this node will listen; empty for the local address of this connection
    /// @param checkAddress gets this node's address, and may throw while the token is still unused
    Accepted redeem(JoinToken token, String listen, KeyPair keys, Consumer<String> checkAddress) {
        if (!Instant.now().isBefore(token.ends())) {
            throw refused("the join token expired at " + token.ends());
        }
        try (var plain = new Socket()) {
            plain.connect(new InetSocketAddress(host, port), WAIT_MS_MAX);
            plain.setSoTimeout(WAIT_MS_MAX);
            String address = listen.isEmpty() ? plain.getLocalAddress().getHostAddress() : listen;
            checkAddress.accept(address);
            try (var socket = (SSLSocket) context(token).getSocketFactory().createSocket(plain, host, port, true)) {
                socket.startHandshake();
                return new Accepted(ask(socket, token, address, keys), address);
            }
        } catch (SSLException e) {
            throw refused("the node at " + host + ":" + port
                    + " does not belong to the cluster that the join token is for, or that is not the invitation's"
                    + " port");
        } catch (IOException e) {
            throw Failure.of(Exit.NOT_REACHABLE, "M-2011 NOT_REACHABLE", "no invitation is open at " + host + ":" + port
                    + ": it may have expired or been used").hint("another", ANOTHER);
        }
    }

    private static JoinResponse ask(SSLSocket socket, JoinToken token, String address, KeyPair keys)
            throws IOException {
        var out = new DataOutputStream(socket.getOutputStream());
        out.writeUTF(Invitations.GREETING);
        out.writeByte(token.secret().length);
        out.write(token.secret());
        out.writeUTF(address);
        byte[] key = keys.getPublic().getEncoded();
        out.writeShort(key.length);
        out.write(key);
        out.flush();
        var in = new DataInputStream(socket.getInputStream());
        if (!in.readBoolean()) throw refused(in.readUTF());
        return JoinResponse.read(in);
    }

    private static Failure refused(String why) {
        return Failure.of(Exit.DENIED, REFUSED, why).hint("create another", ANOTHER);
    }

    private static SSLContext context(JoinToken token) {
        try {
            SSLContext context = SSLContext.getInstance("TLSv1.3");
            context.init(null, new TrustManager[] {new PinnedCa(token.authority())}, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /// Trusts only the CA whose certificate has this fingerprint.
    private record PinnedCa(byte[] print) implements X509TrustManager {
        @Override
        public void checkServerTrusted(X509Certificate[] chain, String kind) throws CertificateException {
            X509Certificate authority = chain[chain.length - 1];
            if (chain.length != 2 || !MessageDigest.isEqual(JoinToken.print(authority), print)) {
                throw new CertificateException("the certificate is from another CA");
            }
            try {
                chain[0].verify(authority.getPublicKey());
                chain[0].checkValidity();
            } catch (GeneralSecurityException e) {
                throw new CertificateException(e);
            }
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String kind) throws CertificateException {
            throw new CertificateException("client certificates are not accepted");
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
