package moldau.cli.server;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.MessageDigest;
import java.security.PublicKey;
import java.security.cert.Certificate;
import java.security.spec.X509EncodedKeySpec;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import moldau.base.tls.Authority;
import moldau.base.tls.Authority.Issued;
import moldau.base.tls.Authority.Spec;

/// Serves joining nodes: in exchange for a token, each gets a certificate and the shared settings. The port
/// is open only until the last token is used or has expired.
///
/// ```text
///   request    "moldau join 2", secret, address, public key      (all under TLS, as UTF strings)
///   response   true, JoinResponse    or    false, the reason
/// ```
final class Invitations implements AutoCloseable {
    static final String GREETING = "moldau join 2";
    /// Matches the host names and IPv4 addresses for which a certificate can be issued.
    static final String HOST = "[A-Za-z0-9.-]{1,253}";
    /// The time limit per connection, so that slow clients cannot occupy all connection slots.
    private static final Duration CALL_MAX = Duration.ofSeconds(10);
    private static final int CALLS_MAX = 16;
    private static final int TICK_MS = 200;
    private static final char[] NO_PASSWORD = new char[0];

    private final Clock clock;
    private final Authority authority;
    private final SSLServerSocket server;
    private final Semaphore calls = new Semaphore(CALLS_MAX);
    private final List<Ticket> tickets = new ArrayList<>();

    /// Builds the response to a joining node from that node's addresses and public key.
    interface Host extends BiFunction<List<String>, PublicKey, JoinResponse> {}

    private static final class Ticket {
        final JoinToken token;
        final int nodes;
        /// The addresses of the nodes that have redeemed the token.
        final List<String> usedBy = new ArrayList<>();

        Ticket(JoinToken token, int nodes) {
            this.token = token;
            this.nodes = nodes;
        }

        boolean isUsedUp() {
            return usedBy.size() == nodes;
        }
    }

    private static final class Refusal extends Exception {
        private static final long serialVersionUID = 1;

        Refusal(String why) {
            super(why, null, false, false);
        }
    }

    /// @throws IOException if the address cannot be bound
    Invitations(Clock clock, Authority authority, String host, int port) throws IOException {
        this.clock = clock;
        this.authority = authority;
        try {
            this.server = (SSLServerSocket) context(host).getServerSocketFactory()
                    .createServerSocket(port, CALLS_MAX, InetAddress.getByName(host));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
        server.setSoTimeout(TICK_MS);
    }

    private SSLContext context(String host) throws GeneralSecurityException, IOException {
        Issued own = authority.issue(Spec.of("CN=invitations", host));
        KeyStore keys = KeyStore.getInstance("PKCS12");
        keys.load(null, null);
        keys.setKeyEntry("key", own.keys().getPrivate(), NO_PASSWORD,
                new Certificate[] {own.certificate(), authority.certificate()});
        var managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        managers.init(keys, NO_PASSWORD);
        SSLContext context = SSLContext.getInstance("TLSv1.3");
        context.init(managers.getKeyManagers(), null, null);
        return context;
    }

    int port() {
        return server.getLocalPort();
    }

    /// @param nodes how many may join with the token
    synchronized JoinToken invite(Duration life, int nodes) {
        JoinToken token = JoinToken.random(clock.instant().plus(life), authority.certificate());
        tickets.add(new Ticket(token, nodes));
        return token;
    }

    private synchronized boolean isAnybodyExpected() {
        Instant now = clock.instant();
        return tickets.stream().anyMatch(each -> !each.isUsedUp() && now.isBefore(each.token.ends()));
    }

    /// Serves join requests until every token is used or has expired.
    ///
    /// @param said receives one message for each accepted or refused request
    void serve(Host host, Consumer<String> said) throws IOException {
        // Keep running until the requests in progress have finished, even after the last token is used.
        while (isAnybodyExpected() || calls.availablePermits() < CALLS_MAX) {
            try {
                var socket = (SSLSocket) server.accept();
                if (!calls.tryAcquire()) {
                    socket.close();
                    continue;
                }
                Thread call = Thread.ofVirtual().start(() -> answer(socket, host, said));
                Thread.ofVirtual().start(() -> limit(call, socket));
            } catch (SocketTimeoutException e) {
                // The accept timeout lets the loop check whether the tokens have expired.
            }
        }
    }

    private void limit(Thread call, SSLSocket socket) {
        try {
            call.join(CALL_MAX);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            try {
                socket.close();
            } catch (IOException e) {
                // The connection is being discarded, so a failure to close it does not matter.
            }
            calls.release();
        }
    }

    private void answer(SSLSocket socket, Host host, Consumer<String> said) {
        String from = ((InetSocketAddress) socket.getRemoteSocketAddress()).getAddress().getHostAddress();
        try {
            socket.setSoTimeout((int) CALL_MAX.toMillis());
            var in = new DataInputStream(socket.getInputStream());
            var out = new DataOutputStream(socket.getOutputStream());
            try {
                JoinResponse welcome = welcome(in, from, host);
                out.writeBoolean(true);
                welcome.write(out);
                said.accept(from + " has received its certificate");
            } catch (Refusal e) {
                out.writeBoolean(false);
                out.writeUTF(e.getMessage());
                said.accept(from + " is refused: " + e.getMessage());
            }
            out.flush();
            // Wait for the client to close first, because closing now could cut off the response.
            in.read();
        } catch (IOException e) {
            // Port scans and abandoned connections are not worth reporting.
        }
    }

    private JoinResponse welcome(DataInputStream in, String from, Host host) throws IOException, Refusal {
        if (!in.readUTF().equals(GREETING)) throw new Refusal("the two nodes run incompatible versions");
        var secret = new byte[in.readUnsignedByte()];
        in.readFully(secret);
        String address = in.readUTF();
        var key = new byte[in.readUnsignedShort()];
        in.readFully(key);
        if (!address.matches(HOST)) throw new Refusal("the address that the new node gave is not a valid host name");
        PublicKey theirs;
        try {
            theirs = KeyFactory.getInstance("EC").generatePublic(new X509EncodedKeySpec(key));
        } catch (GeneralSecurityException e) {
            throw new Refusal("the public key is invalid");
        }
        use(secret, from);
        return host.apply(List.of(address, from), theirs);
    }

    private synchronized void use(byte[] secret, String from) throws Refusal {
        Ticket found = null;
        for (Ticket each : tickets) if (MessageDigest.isEqual(each.token.secret(), secret)) found = each;
        if (found == null) throw new Refusal("the join token was not created on this node");
        if (found.isUsedUp()) {
            throw new Refusal("the join token was already used by " + String.join(" and ", found.usedBy));
        }
        if (!clock.instant().isBefore(found.token.ends())) {
            throw new Refusal("the join token expired at " + found.token.ends());
        }
        found.usedBy.add(from);
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
