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
import moldau.base.tls.Authority.Wish;

/// Waits for nodes that were given a token and gives each what it takes to belong to the cluster. A token is good
/// once; nobody listens before the first was made and after the last is used or old.
///
/// ```text
///   they   "moldau join 1", secret, their address, their public key      (all under TLS, as UTF strings)
///   we     true, Welcome    or    false, why not
/// ```
final class Invitations implements AutoCloseable {
    static final String GREETING = "moldau join 1";
    /// What a certificate can be for.
    static final String HOST = "[A-Za-z0-9.-]{1,253}";
    /// Who is slow must not keep others out.
    private static final Duration CALL_MAX = Duration.ofSeconds(10);
    private static final int CALLS_MAX = 16;
    private static final int TICK_MS = 200;
    private static final char[] NO_PASSWORD = new char[0];

    private final Clock clock;
    private final Authority authority;
    private final SSLServerSocket server;
    private final Semaphore calls = new Semaphore(CALLS_MAX);
    private final List<Ticket> tickets = new ArrayList<>();

    /// Makes the answer for a node: its addresses and its key are given.
    interface Host extends BiFunction<List<String>, PublicKey, Welcome> {}

    private static final class Ticket {
        final JoinToken token;
        /// Null until somebody came with it.
        String usedBy;

        Ticket(JoinToken token) {
            this.token = token;
        }
    }

    private static final class Refusal extends Exception {
        private static final long serialVersionUID = 1;

        Refusal(String why) {
            super(why, null, false, false);
        }
    }

    /// @throws IOException if nobody can listen there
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
        Issued own = authority.issue(Wish.of("CN=invitations", host));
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

    synchronized JoinToken invite(Duration life) {
        JoinToken token = JoinToken.random(clock.instant().plus(life), authority.certificate());
        tickets.add(new Ticket(token));
        return token;
    }

    private synchronized boolean isAnybodyExpected() {
        Instant now = clock.instant();
        return tickets.stream().anyMatch(each -> each.usedBy == null && now.isBefore(each.token.ends()));
    }

    /// Answers until every token is used or old.
    ///
    /// @param said gets a line for each who came, whether let in or not
    void serve(Host host, Consumer<String> said) throws IOException {
        // Who has a token is answered to the end.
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
                // Time to look at the clock.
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
                // It is gone, then.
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
                Welcome welcome = welcome(in, from, host);
                out.writeBoolean(true);
                welcome.write(out);
                said.accept(from + " has received its certificate");
            } catch (Refusal e) {
                out.writeBoolean(false);
                out.writeUTF(e.getMessage());
                said.accept(from + " is refused: " + e.getMessage());
            }
            out.flush();
            // Closed by them, else our end could overtake the answer.
            in.read();
        } catch (IOException e) {
            // Port scanners and people who gave up need no line each.
        }
    }

    private Welcome welcome(DataInputStream in, String from, Host host) throws IOException, Refusal {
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
        if (found.usedBy != null) throw new Refusal("the join token was already used by " + found.usedBy);
        if (!clock.instant().isBefore(found.token.ends())) {
            throw new Refusal("the join token expired at " + found.token.ends());
        }
        found.usedBy = from;
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
