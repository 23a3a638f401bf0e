package moldau.trials.nodes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static moldau.trials.nodes.BrokerRemovalTest.moldau;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.sun.net.httpserver.HttpServer;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.base.failure.Exit;
import moldau.trials.kit.Await;
import moldau.trials.kit.FreePort;
import moldau.trials.kit.TestNode;
import moldau.wire.Errors;
import moldau.wire.WireWriter;
import moldau.wire.conversation.Correspondence;
import moldau.wire.message.CreateDelegationTokenRequest;
import moldau.wire.message.CreateDelegationTokenResponse;
import moldau.wire.message.CreateTopicsRequest;
import moldau.wire.message.CreateTopicsResponse;
import moldau.wire.message.FetchRequest;
import moldau.wire.message.FetchResponse;
import moldau.wire.message.MetadataRequest;
import moldau.wire.message.MetadataResponse;
import moldau.wire.message.Request;
import moldau.wire.message.Response;
import moldau.wire.message.SaslAuthenticateRequest;
import moldau.wire.message.SaslAuthenticateResponse;
import moldau.wire.message.SaslHandshakeRequest;
import moldau.wire.sasl.Bearer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreateDelegationTokenOptions;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The groups and the lifetime of a token, on a broker with single sign-on whose controller is another node.
@Tag("long")
class TokenGroupsTest {
    private static final String MODULE = "org.apache.kafka.common.security.";
    private static final long HOUR_MS = 3_600_000;

    @TempDir
    static Path home;

    private static ECKey key;
    private static HttpServer provider;
    private static String issuer;
    private static TestNode controller;
    private static TestNode broker;

    @BeforeAll
    static void start() throws Exception {
        key = new ECKeyGenerator(Curve.P_256).keyID("one").generate();
        provider = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        issuer = "http://127.0.0.1:" + provider.getAddress().getPort();
        serve("/keys", new JWKSet(key).toString());
        serve("/.well-known/openid-configuration",
                "{\"issuer\": \"%s\", \"jwks_uri\": \"%<s/keys\"}".formatted(issuer));
        provider.start();

        int port = FreePort.next();
        var settings = new HashMap<>(Map.of("super.users", "User:ANONYMOUS;User:admin",
                "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "delegation.token.secret.key", "key"));
        controller = TestNode.controller(100, port, home.resolve("controller"), settings);
        settings.putAll(Map.of("node.id", "1", "process.roles", "broker",
                "listeners", "IN://127.0.0.1:0,OUT://127.0.0.1:0", "inter.broker.listener.name", "IN",
                "listener.security.protocol.map", "IN:PLAINTEXT,OUT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT",
                "controller.listener.names", "CONTROLLER", "controller.quorum.voters", "100@127.0.0.1:" + port,
                "log.dirs", home.resolve("broker").toString()));
        // The skew lets a short-lived token in, however long the machine stalls.
        settings.putAll(Map.of("sasl.enabled.mechanisms", "OAUTHBEARER,SCRAM-SHA-256,PLAIN",
                "listener.name.out.plain.sasl.jaas.config", "PlainLoginModule required user_admin=\"secret\";",
                "moldau.oidc.issuer", issuer, "sasl.oauthbearer.expected.audience", "kafka",
                "sasl.oauthbearer.clock.skew.seconds", "600"));
        broker = TestNode.of(settings);

        acl(Exit.OK, "grant Group:billing read create topic invoices*");
        acl(Exit.OK, "grant carol read create topic invoices*");
        acl(Exit.OK, "grant carol describe topic open");
        acl(Exit.OK, "grant Group:interns all topic invoices* --deny");
        for (String topic : List.of("invoices", "salaries", "open")) {
            moldau(Exit.OK, broker.bootstrap("IN"), "topic", "create", topic);
        }
        // The broker applies the metadata log in order, so it has the ACLs once it has the last topic.
        try (var carol = new Connection("carol", "none")) {
            while (!carol.topics().contains("open")) Await.pause();
        }
    }

    @AfterAll
    static void stop() {
        if (broker != null) broker.close();
        if (controller != null) controller.close();
        provider.stop(0);
    }

    @Test
    void aMemberSeesOnlyTheTopicsOfHerGroup() throws Exception {
        try (var alice = new Connection("alice", "billing"); var bob = new Connection("bob", "sales")) {
            assertTrue(alice.topics().contains("invoices"));
            assertEquals(List.of(), alice.topics().stream().filter(name -> !name.startsWith("invoices")).toList());
            assertEquals(List.of(), bob.topics());
        }
    }

    @Test
    void theControllerKnowsTheGroupsOfAForwardedRequestAndADenyWins() throws Exception {
        try (var alice = new Connection("alice", "billing"); var intern = new Connection("carol", "billing", "interns");
                var unlisted = new Connection("carol"); var carol = new Connection("carol", "sales")) {
            assertEquals(Errors.NONE, alice.create("invoices-a"));
            assertEquals(Errors.TOPIC_AUTHORIZATION_FAILED, intern.create("invoices-b"));
            assertEquals(Errors.TOPIC_AUTHORIZATION_FAILED, unlisted.create("invoices-b"));
            assertEquals(Errors.NONE, carol.create("invoices-b"));
        }
    }

    @Test
    void aFetchSessionFollowsTheGroupsOfANewToken() throws Exception {
        try (var alice = new Connection("alice", "billing")) {
            FetchResponse first;
            do {
                first = alice.fetch(fetchOfInvoices().withSessionEpoch(0));
            } while (error(first) == Errors.NOT_LEADER_OR_FOLLOWER);
            assertEquals(Errors.NONE, error(first));

            assertEquals(Errors.NONE, alice.logIn(token("alice", HOUR_MS, "sales")).errorCode());

            assertEquals(Errors.TOPIC_AUTHORIZATION_FAILED,
                    error(alice.fetch(FetchRequest.DEFAULT.withSessionId(first.sessionId()).withSessionEpoch(1))));
        }
    }

    /// Each fetch asks to wait for longer than the socket's timeout.
    @Test
    void aWaitingFetchAndItsConnectionEndWithTheToken() throws Exception {
        try (var alice = new Connection("alice", "billing")) {
            assertEquals(Errors.NONE, alice.logIn(token("alice", 2_000, "billing")).errorCode());

            assertThrows(EOFException.class, () -> {
                while (true) alice.fetch(fetchOfInvoices().withMinBytes(1).withMaxWaitMs((int) HOUR_MS));
            });
        }
    }

    @Test
    void theFirstTokenWithTheProvidersNextKeyIsAccepted() throws Exception {
        ECKey last = key;
        key = new ECKeyGenerator(Curve.P_256).keyID("two").generate();
        provider.removeContext("/keys");
        serve("/keys", new JWKSet(List.of(last, key)).toString());

        try (var alice = new Connection("alice", "billing")) {
            assertTrue(alice.topics().contains("invoices"));
        }
    }

    @Test
    void aTokenNamedAdminIsRefused() throws Exception {
        try (var connection = new Connection()) {
            connection.logIn(token("admin", HOUR_MS));
            var refusal = (SaslAuthenticateResponse) connection.ask(new SaslAuthenticateRequest(new byte[] {1}), 1);

            assertEquals(Errors.SASL_AUTHENTICATION_FAILED, refusal.errorCode());
            assertTrue(refusal.errorMessage().contains("User:admin is a super user"), refusal.errorMessage());
        }
    }

    @Test
    void aDelegationTokenIsNoWayAroundTheLifetimeOrADeny() throws Exception {
        try (var carol = new Connection("carol", "interns")) {
            assertEquals(Errors.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED,
                    ((CreateDelegationTokenResponse) carol.ask(CreateDelegationTokenRequest.DEFAULT, 2)).errorCode());
        }
        try (Admin admin = admin("PLAIN", "plain.PlainLoginModule required username=\"admin\" password=\"secret\";")) {
            var made = admin.createDelegationToken(new CreateDelegationTokenOptions()
                    .owner(new KafkaPrincipal("User", "carol"))).delegationToken().get();
            while (admin.describeDelegationToken().delegationTokens().get().isEmpty()) Await.pause();
            String login = "scram.ScramLoginModule required tokenauth=\"true\" username=\"%s\" password=\"%s\";"
                    .formatted(made.tokenInfo().tokenId(), made.hmacAsBase64String());
            try (Admin delegate = admin("SCRAM-SHA-256", login)) {
                assertEquals(List.of("open"), List.copyOf(delegate.listTopics().names().get()));
            }
        }
    }

    @Test
    void explainNamesTheGroupThatDecides() {
        assertEquals("yes: Group:billing may read topic invoices*\n",
                acl(Exit.OK, "explain alice read topic invoices --member-of billing"));
        assertEquals("no: Group:interns may not all topic invoices*\n",
                acl(Exit.DENIED, "explain carol read topic invoices --member-of billing --member-of Group:interns"));
        String unsure = acl(Exit.OK, "explain carol read topic invoices");
        assertTrue(unsure.contains("has ACLs for Group:billing, Group:interns. Name the user's groups"), unsure);
    }

    @Test
    void whoPlansToSwitchToApacheKafkaIsToldOfTheGroups() {
        String report = moldau(Exit.OK, broker.bootstrap("IN"), "cluster", "extensions");

        assertTrue(report.contains("ACLs for groups\n  principal Group:billing\n  principal Group:interns\n"), report);
    }

    private static String acl(int exit, String words) {
        return moldau(exit, broker.bootstrap("IN"), ("acl " + words).split(" "));
    }

    private static Admin admin(String mechanism, String login) {
        return Admin.create(Map.of("bootstrap.servers", broker.bootstrap("OUT"), "security.protocol", "SASL_PLAINTEXT",
                "sasl.mechanism", mechanism, "sasl.jaas.config", MODULE + login));
    }

    private static void serve(String path, String text) {
        provider.createContext(path, exchange -> {
            byte[] bytes = text.getBytes(UTF_8);
            exchange.sendResponseHeaders(200, bytes.length);
            exchange.getResponseBody().write(bytes);
            exchange.close();
        });
    }

    /// @param groups without any, the token has no such claim
    private static String token(String user, long lifetimeMs, String... groups) throws JOSEException {
        var token = new SignedJWT(new JWSHeader.Builder(JWSAlgorithm.ES256).keyID(key.getKeyID()).build(),
                new JWTClaimsSet.Builder().subject(user).issuer(issuer).audience("kafka")
                        .expirationTime(new Date(System.currentTimeMillis() + lifetimeMs))
                        .claim("groups", groups.length == 0 ? null : List.of(groups)).build());
        token.sign(new ECDSASigner(key));
        return token.serialize();
    }

    private static FetchRequest fetchOfInvoices() {
        return FetchRequest.DEFAULT.withTopics(List.of(FetchRequest.Topic.DEFAULT.withTopic("invoices")
                .withPartitions(List.of(FetchRequest.Partition.DEFAULT.withPartitionMaxBytes(1_000)))));
    }

    private static short error(FetchResponse response) {
        return response.responses().getFirst().partitions().getFirst().errorCode();
    }

    /// One connection to the broker, which re-authenticates only when it is told to.
    private static final class Connection implements AutoCloseable {
        private final Correspondence correspondence = new Correspondence("groups", 1);
        private final Socket socket;

        Connection() throws IOException {
            socket = new Socket("127.0.0.1", Integer.parseInt(broker.bootstrap("OUT").split(":")[1]));
            socket.setSoTimeout(60_000);
        }

        Connection(String user, String... groups) throws IOException, JOSEException {
            this();
            assertTrue(logIn(token(user, HOUR_MS, groups)).sessionLifetimeMs() > 0);
        }

        SaslAuthenticateResponse logIn(String token) throws IOException {
            ask(new SaslHandshakeRequest("OAUTHBEARER"), 1);
            return (SaslAuthenticateResponse) ask(new SaslAuthenticateRequest(Bearer.message(token)), 1);
        }

        List<String> topics() throws IOException {
            return ((MetadataResponse) ask(MetadataRequest.DEFAULT.withTopics(null), 9)).topics().stream()
                    .map(MetadataResponse.Topic::name).toList();
        }

        short create(String name) throws IOException {
            var topic = CreateTopicsRequest.Topic.DEFAULT.withName(name).withNumPartitions(1)
                    .withReplicationFactor((short) 1);
            return ((CreateTopicsResponse) ask(CreateTopicsRequest.DEFAULT.withTopics(List.of(topic)), 7))
                    .topics().getFirst().errorCode();
        }

        FetchResponse fetch(FetchRequest request) throws IOException {
            return (FetchResponse) ask(request, 12);
        }

        Response ask(Request request, int version) throws IOException {
            var out = new WireWriter().begin();
            correspondence.ask(out, request.api(), version, request);
            socket.getOutputStream().write(out.toBytes());
            var in = new DataInputStream(socket.getInputStream());
            return correspondence.answer(ByteBuffer.wrap(in.readNBytes(in.readInt()))).response();
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }
}
