package moldau.trials.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import moldau.base.tls.Authority.Spec;
import moldau.client.Refused;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.trials.kit.FreePort;
import moldau.trials.kit.NodeProcess;
import moldau.wire.WireWriter;
import moldau.wire.conversation.Correspondence;
import moldau.wire.message.Api;
import moldau.wire.message.SaslHandshakeRequest;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Who does not belong is refused, is told why, and costs nobody anything: each row with the answer expected. Tokens of
/// an issuer are in `TokensTest`.
@Tag("long")
class BadCallersTest {
    private static final String MODULE = "org.apache.kafka.common.security.";
    private static final String SECRET = "canary-of-bad-callers";
    private static final Canary CANARY = new Canary(SECRET, "canary-of-tokens", "canary-of-nodes");
    /// The node waits for half a minute.
    private static final int SILENT_MS_MAX = 60_000;

    @TempDir
    static Path home;

    private static Pems ours;
    private static Pems strangers;
    private static NodeProcess node;
    private static final Map<String, String> AT = new HashMap<>();
    private static final List<Silent> SILENT = new ArrayList<>();

    /// Who comes with a certificate to a listener that wants one, and what the node's log says of it.
    private enum Certified {
        WITHOUT("it presented no certificate from a CA in the local truststore"),
        EXPIRED("its certificate has expired"),
        FOREIGN("it presented no certificate from a CA in the local truststore"),
        SELF_SIGNED("it presented no certificate from a CA in the local truststore");

        private final String told;

        Certified(String told) {
            this.told = told;
        }

        private Map<String, String> identity() {
            Map<String, String> own = switch (this) {
                case WITHOUT -> Map.of();
                case EXPIRED -> ours.identity(Spec.of("CN=late").expired());
                case FOREIGN -> strangers.identity(Spec.of("CN=node", "127.0.0.1"));
                case SELF_SIGNED -> selfSigned("CN=self");
            };
            var settings = new HashMap<>(own);
            settings.putAll(ours.trust());
            return settings;
        }
    }

    /// A listener whose certificate is not to be believed, and what our client says of it.
    private enum Pretending {
        LATE("its certificate has expired"),
        ELSEWHERE("No subject alternative names matching IP address 127.0.0.1 found"),
        ALONE("its certificate was not issued by a CA in the local truststore");

        private final String told;

        Pretending(String told) {
            this.told = told;
        }
    }

    private record Silent(String what, Socket socket) {}

    @BeforeAll
    static void start() throws Exception {
        ours = Pems.in(home, "Bad callers CA");
        strangers = Pems.in(home, "Stranger");
        int controllers = FreePort.next();
        var listeners = new ArrayList<String>();
        var lines = new ArrayList<String>();
        for (String each : List.of("IN", "CERTIFIED", "USERS", "LATE", "ELSEWHERE", "ALONE")) {
            AT.put(each, "127.0.0.1:" + FreePort.next());
            listeners.add(each + "://" + AT.get(each));
        }
        lines.addAll(List.of("listeners=" + String.join(",", listeners) + ",CONTROLLER://127.0.0.1:" + controllers,
                "controller.quorum.bootstrap.servers=127.0.0.1:" + controllers,
                "listener.security.protocol.map=IN:PLAINTEXT,CONTROLLER:PLAINTEXT,CERTIFIED:SSL,USERS:SASL_PLAINTEXT,"
                        + "LATE:SSL,ELSEWHERE:SSL,ALONE:SSL",
                "inter.broker.listener.name=IN", "listener.name.certified.ssl.client.auth=required",
                "sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-256", "connection.failed.authentication.delay.ms=10",
                "delegation.token.secret.key=canary-of-tokens",
                "listener.name.users.plain.sasl.jaas.config=" + MODULE
                        + "plain.PlainLoginModule required username=\"node\" password=\"canary-of-nodes\" user_bob=\""
                        + SECRET + "\";"));
        lines.addAll(Pems.lines(ours.identity(Spec.of("CN=node", "127.0.0.1"))));
        key(lines, "late", ours.identity(Spec.of("CN=old", "127.0.0.1").expired()));
        key(lines, "elsewhere", ours.identity(Spec.of("CN=elsewhere", "10.1.2.3")));
        key(lines, "alone", selfSigned("CN=alone"));
        node = NodeProcess.in(home).start(lines.toArray(String[]::new));
        stayHalfWay();
    }

    private static void key(List<String> lines, String listener, Map<String, String> identity) {
        lines.add("listener.name." + listener + ".ssl.keystore.location=" + identity.get("ssl.keystore.location"));
    }

    /// Its own authority, which nobody else knows.
    private static Map<String, String> selfSigned(String subject) {
        var alone = new moldau.base.tls.Authority(Spec.of(subject, "127.0.0.1"));
        try {
            Path file = Files.writeString(home.resolve(subject.replace("=", "_") + "-alone.pem"),
                    alone.keyPem() + alone.pem());
            return Map.of("ssl.keystore.type", "PEM", "ssl.keystore.location", file.toString());
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    /// They begin at once, so that all wait at the same time.
    private static void stayHalfWay() throws IOException {
        silent("nothing under TLS", "CERTIFIED", new byte[0]);
        silent("half a greeting of TLS", "CERTIFIED", new byte[] {22, 3, 1, 2, 0, 1, 0});
        silent("nothing before a log-in", "USERS", new byte[0]);
        silent("half a request before a log-in", "USERS", new byte[] {0, 0, 0, 40, 0, 17});
        var out = new WireWriter().begin();
        new Correspondence("half", 1).ask(out, Api.SASL_HANDSHAKE, 1, new SaslHandshakeRequest("PLAIN"));
        silent("a mechanism without a proof", "USERS", out.toBytes());
    }

    private static void silent(String what, String listener, byte[] said) throws IOException {
        String at = AT.get(listener);
        var socket = new Socket("127.0.0.1", Integer.parseInt(at.substring(at.indexOf(':') + 1)));
        socket.getOutputStream().write(said);
        SILENT.add(new Silent(what, socket));
    }

    @AfterAll
    static void stop() throws IOException {
        CANARY.hear(node.text());
        node.close();
        // Written by this test, as an administrator would protect them.
        CANARY.isNowhereIn(home, Set.of("server.properties"));
    }

    @ParameterizedTest
    @EnumSource(Certified.class)
    void aCertificateThatDoesNotCountIsRefused(Certified row) throws Exception {
        Map<String, String> settings = row.identity();
        settings.put("security.protocol", "SSL");
        settings.put("bootstrap.servers", AT.get("CERTIFIED"));
        int before = node.text().length();

        assertInstanceOf(SslAuthenticationException.class, refusedByTheirs(settings));
        refusedByOurs(settings, "it rejected the local certificate, or requires one");

        // The node may write its log after it has sent the alert.
        node.awaitLine(before, "on listener CERTIFIED failed: " + row.told);
    }

    @ParameterizedTest
    @EnumSource(Pretending.class)
    void aNodeThatIsNotWhoItSaysIsNotSpokenTo(Pretending row) throws Exception {
        var settings = new HashMap<>(ours.trust());
        settings.put("security.protocol", "SSL");
        settings.put("bootstrap.servers", AT.get(row.name()));

        assertInstanceOf(SslAuthenticationException.class, refusedByTheirs(settings));
        refusedByOurs(settings, row.told);
    }

    @Test
    void passwordsAndTokensThatAreWrongAreRefused() throws Exception {
        for (var each : List.of(user("PLAIN", "bob", "wrong" + SECRET), user("PLAIN", "nobody", SECRET),
                user("PLAIN", "node", "x"), user("SCRAM-SHA-256", "bob", SECRET),
                token("no-such-token", "c2VjcmV0"))) {
            assertInstanceOf(SaslAuthenticationException.class, refusedByTheirs(each));
            refusedByOurs(each, "Authentication failed");
        }
    }

    @Test
    void whoIsSilentIsSentAway() throws Exception {
        for (Silent each : SILENT) {
            each.socket.setSoTimeout(SILENT_MS_MAX);
            var in = each.socket.getInputStream();
            // An answer may come before the end.
            while (in.read() >= 0) assertTrue(each.socket.isConnected(), each.what);
            each.socket.close();
        }
        // Meanwhile others were served.
        try (var admin = ClusterAdmin.open(user("PLAIN", "bob", SECRET))) {
            assertEquals(List.of(), admin.topics().list());
        }
    }

    @Test
    void secretsAreNotAmongTheSettingsThatANodeTells() throws Exception {
        try (Admin admin = Admin.create(new HashMap<String, Object>(user("PLAIN", "bob", SECRET)))) {
            var broker = new ConfigResource(ConfigResource.Type.BROKER, "1");
            var told = admin.describeConfigs(List.of(broker), new DescribeConfigsOptions().includeSynonyms(true)
                    .includeDocumentation(true)).all().get().get(broker);

            assertTrue(told.get("delegation.token.secret.key").isSensitive());
            told.entries().forEach(each -> CANARY.hear(each.toString() + each.value() + each.synonyms()));
        }
    }

    private static AuthenticationException refusedByTheirs(Map<String, String> settings) {
        try (Admin admin = Admin.create(new HashMap<String, Object>(settings))) {
            var failed = assertThrows(ExecutionException.class, () -> admin.describeCluster().nodes().get());
            CANARY.hear(failed);
            return assertInstanceOf(AuthenticationException.class, failed.getCause());
        }
    }

    private static void refusedByOurs(Map<String, String> settings, String why) {
        try (var admin = ClusterAdmin.open(settings)) {
            var refused = assertThrows(Refused.class, admin.topics()::list);
            CANARY.hear(refused);
            assertTrue(refused.getMessage().contains(why), refused.getMessage());
        }
    }

    private static Map<String, String> token(String id, String proof) {
        Map<String, String> settings = user("SCRAM-SHA-256", id, proof);
        settings.computeIfPresent("sasl.jaas.config", (_, entry) -> entry.replace(";", " tokenauth=\"true\";"));
        return settings;
    }

    private static Map<String, String> user(String mechanism, String user, String password) {
        String module = mechanism.equals("PLAIN") ? "plain.PlainLoginModule" : "scram.ScramLoginModule";
        return new HashMap<>(Map.of("bootstrap.servers", AT.get("USERS"), "security.protocol", "SASL_PLAINTEXT",
                "sasl.mechanism", mechanism, "sasl.jaas.config", MODULE + module + " required username=\"" + user
                        + "\" password=\"" + password + "\";"));
    }
}
