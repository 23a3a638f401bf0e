package moldau.base.os;

import com.sun.security.auth.module.Krb5LoginModule;
import java.io.File;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Date;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import javax.security.auth.Subject;
import javax.security.auth.callback.Callback;
import javax.security.auth.kerberos.KerberosPrincipal;
import javax.security.auth.kerberos.KerberosTicket;
import javax.security.auth.kerberos.KeyTab;
import javax.security.auth.login.LoginException;
import javax.security.sasl.AuthorizeCallback;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;
import moldau.base.Kerberos;
import moldau.base.fault.Malformed;

/// Kerberos through the JDK, configured by `/etc/krb5.conf` or `-Djava.security.krb5.conf`.
///
/// The login module is instantiated directly, so no JAAS configuration can choose a class to load (T31).
final class OsKerberos implements Kerberos {
    static final Kerberos KERBEROS = new OsKerberos();

    private static final String GSSAPI = "GSSAPI";

    private OsKerberos() {}

    @Override
    public void check(String keytab, String principal) {
        key(keytab, principal(principal));
    }

    private static KerberosPrincipal principal(String name) {
        try {
            return new KerberosPrincipal(name);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("'" + name + "' is not a valid principal: " + e.getMessage()
                    + "; expected one such as kafka/host@REALM", e);
        }
    }

    private static KeyTab key(String keytab, KerberosPrincipal principal) {
        var file = new File(keytab.startsWith("file:") ? keytab.substring("file:".length()) : keytab);
        if (!file.exists()) throw new IllegalArgumentException("there is no keytab " + file);
        if (!file.isFile() || !file.canRead()) {
            throw new IllegalArgumentException("the keytab " + file + " cannot be read by the user "
                    + System.getProperty("user.name"));
        }
        KeyTab found = KeyTab.getInstance(principal, file);
        if (found.getKeys(principal).length > 0) return found;
        throw new IllegalArgumentException("the keytab " + file + " has no key for " + principal + ": `klist -k " + file
                + "` lists its keys");
    }

    /// The JDK reads the file again when it has changed, so keys may be exchanged while a node runs.
    @Override
    public Supplier<GssExchange> acceptor(String keytab, String principal) {
        KerberosPrincipal self = principal(principal);
        var subject = new Subject(false, Set.of(self), Set.of(), Set.of(key(keytab, self)));
        String service = self.getName().split("[/@]")[0];
        return () -> new Accepting(subject, service);
    }

    @Override
    public String realm() {
        try {
            return new KerberosPrincipal("nobody").getRealm();
        } catch (IllegalArgumentException none) {
            return "";
        }
    }

    @Override
    public Ticket logIn(Map<String, String> options) {
        var subject = new Subject();
        var module = new Krb5LoginModule();
        var own = new HashMap<>(options);
        // There is nobody to be asked for a password.
        own.put("doNotPrompt", "true");
        try {
            module.initialize(subject, null, new HashMap<>(), own);
            module.login();
            module.commit();
        } catch (LoginException e) {
            throw new Malformed("Kerberos issued no ticket" + (options.containsKey("principal")
                    ? " to " + options.get("principal") : "") + ": " + reason(e));
        }
        for (KerberosTicket each : subject.getPrivateCredentials(KerberosTicket.class)) {
            if (each.getServer().getName().startsWith("krbtgt/")) return new Held(subject, each);
        }
        throw new Malformed("Kerberos issued no ticket-granting ticket");
    }

    /// Returns the message of the root cause, which is where the JDK puts the real reason.
    private static String reason(Throwable e) {
        Throwable first = e;
        while (first.getCause() != null) first = first.getCause();
        return first.getMessage() == null ? e.toString() : first.getMessage();
    }

    /// @param subject also caches service tickets until they expire
    private record Held(Subject subject, KerberosTicket ticket) implements Ticket {
        @Override
        public long sinceMs() {
            Date since = ticket.getStartTime() == null ? ticket.getAuthTime() : ticket.getStartTime();
            return since.getTime();
        }

        @Override
        public long untilMs() {
            return ticket.getEndTime().getTime();
        }

        @Override
        public GssExchange talk(String service, String host) {
            return new Asking(subject, ticket.getClient().getName(), service, host);
        }
    }

    private static <T> T as(Subject subject, Callable<T> action) {
        try {
            return Subject.callAs(subject, action);
        } catch (CompletionException e) {
            throw new Malformed(reason(e));
        }
    }

    private static final class Asking implements GssExchange {
        private final Subject subject;
        private final SaslClient client;
        private final String service;

        Asking(Subject subject, String self, String service, String host) {
            this.subject = subject;
            this.service = service + "/" + host;
            this.client = as(subject, () ->
                    Sasl.createSaslClient(new String[] {GSSAPI}, self, service, name(host), Map.of(), null));
        }

        /// Resolves an IP address to a host name, which a service principal needs. A host name is returned unchanged.
        private static String name(String host) throws UnknownHostException {
            return InetAddress.getByName(host).getHostName();
        }

        @Override
        public byte[] answer(byte[] message) {
            byte[] answer = as(subject, () -> client.evaluateChallenge(message));
            return answer == null ? new byte[0] : answer;
        }

        @Override
        public boolean isOver() {
            return client.isComplete();
        }

        @Override
        public String peer() {
            return service;
        }
    }

    private static final class Accepting implements GssExchange {
        private final Subject subject;
        private final SaslServer server;
        private String peer = "";

        Accepting(Subject subject, String service) {
            this.subject = subject;
            // No server name is passed, because clients may know the node by other names. Only the key has to match.
            this.server = as(subject, () -> Sasl.createSaslServer(GSSAPI, service, null, Map.of(), this::authorize));
        }

        /// The authorization id is ignored, as in Apache Kafka: kafka-python and aiokafka send the broker's name there.
        private void authorize(Callback[] callbacks) throws SaslException {
            for (Callback each : callbacks) {
                if (!(each instanceof AuthorizeCallback asked)) throw new SaslException("asks for " + each);
                peer = asked.getAuthenticationID();
                asked.setAuthorized(true);
            }
        }

        @Override
        public byte[] answer(byte[] message) {
            byte[] answer = as(subject, () -> server.evaluateResponse(message));
            return answer == null ? new byte[0] : answer;
        }

        @Override
        public boolean isOver() {
            return server.isComplete();
        }

        @Override
        public String peer() {
            return peer;
        }
    }
}
