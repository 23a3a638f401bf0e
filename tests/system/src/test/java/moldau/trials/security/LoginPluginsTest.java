package moldau.trials.security;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import moldau.base.failure.Exit;
import moldau.broker.config.AccessSettings;
import moldau.broker.metadata.Format;
import moldau.cli.Main;
import moldau.cli.terminal.Terminal;
import moldau.trials.kit.Await;
import moldau.trials.kit.FreePort;
import moldau.trials.kit.JavaCommand;
import moldau.trials.kit.NodeProcess;
import moldau.trials.kit.NodeProcess.Make;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallbackHandler;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// One `server.properties` with login plug-ins lets the same clients in on Apache Kafka and on Moldau.
@Tag("long")
@Tag("mixed")
@Timeout(300)
class LoginPluginsTest {
    private static final Path LIB = Path.of("../../tools/cli/target/dist/lib").toAbsolutePath();
    private static final Path STRIMZI_JARS = Path.of("target/strimzi").toAbsolutePath();
    private static final String STRIMZI = "io.strimzi.kafka.oauth.";
    private static final String LOGIN_HANDLER = STRIMZI + "client.JaasClientOauthLoginCallbackHandler";
    private static final String OF_TOKENS = "listener.name.client.oauthbearer.";
    private static final String OF_PLAIN = "listener.name.client.plain.";
    private static final String OF_SCRAM = "listener.name.client.scram-sha-256.";
    private static final String HANDLER = "sasl.server.callback.handler.class";
    private static final String JAAS = "sasl.jaas.config";

    @TempDir
    static Path shared;
    private static VendorMock provider;
    private static VendorMock stranger;

    @TempDir
    Path dir;

    @BeforeAll
    static void install() throws Exception {
        assumeTrue(Files.isDirectory(LIB.resolve("adapter")), "the adapter for plug-ins is not packaged");
        provider = new VendorMock(Vendor.KEYCLOAK, shared);
        stranger = new VendorMock(Vendor.KEYCLOAK, Files.createDirectory(shared.resolve("stranger")));
        Path strimzi = withLibraries("strimzi", "kafka-clients|nimbus-jose-jwt|json-smart|accessors-smart");
        try (Stream<Path> jars = Files.list(STRIMZI_JARS)) {
            for (Path each : jars.toList()) Files.copy(each, strimzi.resolve(each.getFileName()));
        }
        Path company = withLibraries("company", "kafka-clients|jose4j");
        for (Class<?> each : CompanyPlugins.class.getNestMembers()) {
            String name = each.getName().replace('.', '/') + ".class";
            Files.createDirectories(company.resolve(name).getParent());
            try (InputStream bytes = each.getClassLoader().getResourceAsStream(name)) {
                Files.copy(bytes, company.resolve(name));
            }
        }
    }

    /// Makes a plug-in's directory with Jackson and these jars of the tests' class path.
    private static Path withLibraries(String plugin, String names) throws IOException {
        Path home = Files.createDirectories(shared.resolve("plugins").resolve(plugin));
        for (String each : JavaCommand.classPath().split(File.pathSeparator)) {
            Path jar = Path.of(each);
            if (jar.getFileName().toString().matches("(jackson-(core|databind|annotations)|" + names + ")-.*\\.jar")) {
                Files.createSymbolicLink(home.resolve(jar.getFileName()), jar);
            }
        }
        return home;
    }

    @AfterAll
    static void stopProviders() {
        Stream.of(provider, stranger).filter(Objects::nonNull).forEach(VendorMock::close);
    }

    private static NodeProcess runBy(NodeProcess node, Make make) {
        return node.with("moldau.plugins", shared.resolve("plugins").toString()).with("moldau.http.listeners", "")
                .withJvmOption("-Dorg.apache.kafka.sasl.oauthbearer.allowed.urls=" + provider.origin + "/keys")
                .onClassPath(make == Make.MOLDAU ? LIB + "/*"
                        : JavaCommand.classPath() + File.pathSeparator + STRIMZI_JARS + "/*");
    }

    /// Its controller is on `port`. The user `alice` is a super user, and `bob` is not.
    private NodeProcess node(Make make, int port, Map<String, String> settings) {
        int[] ports = {FreePort.next(), port};
        return guarded(NodeProcess.both(make, 1, ports, dir.resolve("1"), Format.Quorum.None.FIXED, settings), make)
                .with("listeners", "CLIENT://127.0.0.1:" + ports[0] + ",CONTROLLER://127.0.0.1:" + port)
                .with("controller.quorum.voters", "1@127.0.0.1:" + port);
    }

    private static NodeProcess guarded(NodeProcess node, Make make) {
        return runBy(node, make).with("listener.security.protocol.map", "CLIENT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT")
                .with("inter.broker.listener.name", "CLIENT").with("super.users", "User:ANONYMOUS;User:alice")
                .with("authorizer.class.name", AccessSettings.STANDARD_AUTHORIZER)
                .with("offsets.topic.replication.factor", "1");
    }

    private static String strimziOptions() {
        return String.join(" ", "oauth.jwks.endpoint.uri='%1$s/keys' oauth.valid.issuer.uri='%1$s/realms/shop'",
                "oauth.token.endpoint.uri='%1$s/token' oauth.client.id=moldau oauth.client.secret='%3$s'",
                "oauth.ssl.truststore.type=PEM oauth.ssl.truststore.location='%2$s' oauth.check.audience=true",
                "oauth.username.claim=preferred_username",
                "oauth.custom.claim.check=\"@.preferred_username != 'fired'\";")
                .formatted(provider.origin, provider.ca, VendorMock.SECRET);
    }

    private static Map<String, String> strimzi() {
        return Map.of("sasl.enabled.mechanisms", "OAUTHBEARER,PLAIN",
                "sasl.mechanism.inter.broker.protocol", "OAUTHBEARER",
                "principal.builder.class", STRIMZI + "server.OAuthKafkaPrincipalBuilder",
                OF_TOKENS + JAAS, KafkaLogin.OAUTH + strimziOptions(),
                OF_TOKENS + HANDLER, STRIMZI + "server.JaasServerOauthValidatorCallbackHandler",
                OF_TOKENS + "sasl.login.callback.handler.class", LOGIN_HANDLER,
                OF_PLAIN + JAAS, KafkaLogin.PLAIN + strimziOptions(),
                OF_PLAIN + HANDLER, STRIMZI + "server.plain.JaasServerOauthOverPlainValidatorCallbackHandler");
    }

    private Map<String, String> company() {
        String directory = "suffix='-pw' gate='" + dir.resolve("gate") + "'";
        var settings = new HashMap<>(Map.of("sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-256,OAUTHBEARER",
                "sasl.mechanism.inter.broker.protocol", "PLAIN", "moldau.loops", "1",
                OF_PLAIN + JAAS, KafkaLogin.PLAIN + directory + " username=alice password='alice-pw' user_old=listed;",
                OF_PLAIN + HANDLER, CompanyPlugins.Directory.class.getName(),
                OF_SCRAM + JAAS, KafkaLogin.SCRAM + directory + ";",
                OF_SCRAM + HANDLER, CompanyPlugins.Directory.class.getName()));
        settings.putAll(Map.of(OF_TOKENS + JAAS, KafkaLogin.OAUTH + "unsecuredLoginStringClaim_sub=unused"
                        + " ssl.truststore.type=PEM ssl.truststore.location='" + provider.ca + "';",
                OF_TOKENS + HANDLER, OAuthBearerValidatorCallbackHandler.class.getName(),
                "sasl.oauthbearer.jwt.validator.class", CompanyPlugins.StaffOnly.class.getName(),
                "sasl.oauthbearer.jwks.endpoint.url", provider.origin + "/keys",
                "sasl.oauthbearer.expected.issuer", provider.origin + "/realms/shop",
                "sasl.oauthbearer.expected.audience", "moldau",
                "sasl.oauthbearer.sub.claim.name", "preferred_username"));
        return settings;
    }

    private static String tokenOf(String user) {
        return provider.accessToken(600, Map.of("preferred_username", user));
    }

    private static void checkTokens(String at) {
        Stream<String> tokens = Stream.of(tokenOf("alice"), tokenOf("bob"), tokenOf("fired"), "opaque",
                provider.accessToken(-600, Map.of()), provider.accessToken(600, Map.of("aud", "mail")),
                provider.accessToken(600, Map.of("iss", stranger.origin)),
                stranger.accessToken(600, Map.of("iss", provider.origin + "/realms/shop")));
        assertEquals(List.of("admin", "in", "out", "out", "out", "out", "out", "out"),
                tokens.map(each -> KafkaLogin.withToken(at, each, "test")).toList());
    }

    @ParameterizedTest
    @EnumSource
    void strimzisOauth(Make make) {
        try (NodeProcess node = node(make, FreePort.next(), strimzi())) {
            String at = node.start().bootstrap();
            checkTokens(at);
            // The provider calls this client alice, which only Strimzi's principal builder knows.
            assertEquals("admin", KafkaLogin.withPassword(at, "PLAIN", "app", VendorMock.SECRET));
            assertEquals("out", KafkaLogin.withPassword(at, "PLAIN", "app", "wrong"));
            assertEquals("in", KafkaLogin.withPassword(at, "PLAIN", "bob", "$accessToken:" + tokenOf("bob")));
            assertEquals("out", KafkaLogin.withPassword(at, "PLAIN", "alice", "$accessToken:" + tokenOf("bob")));
        }
    }

    @ParameterizedTest
    @EnumSource
    void aCompanysHandlerAndValidator(Make make) throws IOException {
        try (NodeProcess node = node(make, FreePort.next(), company())) {
            String at = node.start().bootstrap();
            for (String mechanism : List.of("PLAIN", "SCRAM-SHA-256")) {
                assertEquals(List.of("admin", "in", "out", "out", "out"),
                        Stream.of("alice alice-pw", "bob bob-pw", "alice bob-pw", "old listed", "broken broken-pw")
                                .map(each -> each.split(" "))
                                .map(it -> KafkaLogin.withPassword(at, mechanism, it[0], it[1])).toList(), mechanism);
            }
            checkTokens(at);
            assertTrue(acceptsBare(at, "\0bob\0bob-pw"));
            assertFalse(acceptsBare(at, "\0bob\0wrong"));
            if (make == Make.MOLDAU) checkThatASlowHandlerHoldsUpNobodyElse(at);
        }
    }

    /// After version 0 of SaslHandshake, the proof comes without a request header.
    private static boolean acceptsBare(String at, String proof) throws IOException {
        try (var socket = new Socket("127.0.0.1", Integer.parseInt(at.split(":")[1]))) {
            var out = new DataOutputStream(socket.getOutputStream());
            var in = new DataInputStream(socket.getInputStream());
            out.write(HexFormat.of().parseHex("00000011" + "0011" + "0000" + "00000001" + "0000"));
            out.writeUTF("PLAIN");
            in.skipNBytes(in.readInt());
            out.writeInt(proof.length());
            out.writeBytes(proof);
            return in.read() == 0;
        }
    }

    /// The node has one event loop.
    private void checkThatASlowHandlerHoldsUpNobodyElse(String at) throws IOException {
        var slow = CompletableFuture.supplyAsync(
                () -> KafkaLogin.withPassword(at, "PLAIN", "slow", "slow-pw"), Thread::startVirtualThread);
        while (!Files.exists(dir.resolve("gate"))) Await.pause();
        assertEquals("admin", KafkaLogin.withPassword(at, "PLAIN", "alice", "alice-pw"));
        assertFalse(slow.isDone());
        for (; !slow.isDone(); Await.pause()) Files.deleteIfExists(dir.resolve("gate"));
        assertEquals("in", slow.join());
    }

    @Test
    void brokersAndAMirrorLogInWithALoginHandler() throws IOException {
        int port = FreePort.next();
        int[] ports = {FreePort.next(), FreePort.next()};
        var second = new HashMap<>(strimzi());
        second.put("listeners", "CLIENT://127.0.0.1:" + FreePort.next());
        try (NodeProcess source = node(Make.MOLDAU, port, strimzi());
                NodeProcess follower = guarded(
                        NodeProcess.broker(Make.MOLDAU, 2, "1@127.0.0.1:" + port, dir.resolve("2"), second),
                                Make.MOLDAU);
                NodeProcess target = runBy(NodeProcess.both(Make.MOLDAU, 1, ports, dir.resolve("3"),
                        Format.Quorum.None.FIXED,
                        Map.of("controller.quorum.voters", "1@127.0.0.1:" + ports[1],
                                "moldau.mirrors.credentials.dir", dir.toString())), Make.MOLDAU)) {
            List.of(source, follower, target.inCluster("bG9naW4tcGx1Z2lucy10MQ")).forEach(NodeProcess::launch);
            List.of(source, follower, target).forEach(NodeProcess::awaitStarted);
            String asApp = " -b " + source.bootstrap() + " --command-config " + client("app", source, "PLAIN",
                    JAAS + "=" + KafkaLogin.PLAIN + "username=app password='" + VendorMock.SECRET + "';");
            while (!moldau("broker ls" + asApp).contains(follower.bootstrap().split(":")[1])) Await.pause();
            moldau("topic create orders --replicas 2 --set min.insync.replicas=2" + asApp);
            moldau("produce orders" + asApp);

            client("source", source, "OAUTHBEARER", JAAS + "=" + KafkaLogin.OAUTH + strimziOptions()
                    + "\nsasl.login.callback.handler.class=" + LOGIN_HANDLER);
            String here = " -b " + target.bootstrap();
            moldau("mirror create old --copy none --credentials-file source --from " + source.bootstrap() + here);
            while (!moldau("topics" + here).contains("orders")) Await.pause();
            assertTrue(moldau("consume orders --from-beginning -n 1" + here).contains("tea"));
        }
    }

    private Path client(String name, NodeProcess cluster, String mechanism, String more) throws IOException {
        return Files.write(dir.resolve(name), List.of("bootstrap.servers=" + cluster.bootstrap(),
                "security.protocol=SASL_PLAINTEXT", "sasl.mechanism=" + mechanism, more));
    }

    private static String moldau(String command) {
        var said = new ByteArrayOutputStream();
        var out = new PrintStream(said, true);
        var in = new ByteArrayInputStream("tea\n".getBytes(UTF_8));
        assertEquals(Exit.OK, Main.run(new Terminal(in, out, out, Map.of(), false, false, false),
                List.of(command.split(" "))), said::toString);
        return said.toString();
    }
}
