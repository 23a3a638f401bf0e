package moldau.trials.security;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import moldau.base.settings.Secret;
import moldau.base.tls.Authority;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.UserAccount;
import moldau.trials.kit.Await;
import moldau.trials.kit.FreePort;
import moldau.trials.kit.NodeProcess;
import moldau.wire.message.WriteTxnMarkersRequest;
import moldau.wire.message.WriteTxnMarkersResponse;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.token.delegation.DelegationToken;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// What somebody has opened ends with their credential, and nothing ends for a password that is only stored again.
@Timeout(300)
@Tag("long")
@Tag("services")
class AccessEndsTest {
    private static final String SCRAM = "SCRAM-SHA-512";
    private static final String OF_NODE = KafkaLogin.PLAIN + "username=\"node\" password=\"n\" user_node=\"n\"";
    private static final String DISMISSED = "was stored anew";
    private static final Duration POLL = Duration.ofMillis(50);

    private static final Authority AUTHORITY = new Authority("CN=Test CA");

    private static NodeProcess node;
    private static String brokers;
    private static String controllers;
    private static String pages;
    private static String proxy;
    private static String byCertificate;
    private static Admin admin;
    private static KafkaProducer<String, String> writer;

    @BeforeAll
    static void start(@TempDir Path home) throws IOException {
        byCertificate = "127.0.0.1:" + FreePort.next();
        Path keys = Files.writeString(home.resolve("node.pem"),
                AUTHORITY.issue(Authority.Spec.of("CN=node", "127.0.0.1")).bothPem());
        brokers = "127.0.0.1:" + FreePort.next();
        controllers = "127.0.0.1:" + FreePort.next();
        pages = "http://127.0.0.1:" + FreePort.next();
        proxy = "http://127.0.0.1:" + FreePort.next();
        node = NodeProcess.in(home).start(
                "listeners=SASL_PLAINTEXT://" + brokers + ",CONTROLLER://" + controllers + ",SSL://" + byCertificate,
                "ssl.keystore.type=PEM", "ssl.keystore.location=" + keys, "ssl.truststore.type=PEM",
                "ssl.truststore.location=" + Files.writeString(home.resolve("ca.pem"), AUTHORITY.pem()),
                "listener.name.ssl.ssl.client.auth=required",
                "controller.quorum.bootstrap.servers=" + controllers,
                "listener.security.protocol.map=CONTROLLER:SASL_PLAINTEXT,SASL_PLAINTEXT:SASL_PLAINTEXT,SSL:SSL",
                "security.inter.broker.protocol=SASL_PLAINTEXT", "sasl.enabled.mechanisms=PLAIN," + SCRAM,
                "sasl.mechanism.inter.broker.protocol=PLAIN", "sasl.mechanism.controller.protocol=PLAIN",
                "listener.name.controller.plain.sasl.jaas.config=" + OF_NODE + ";",
                "listener.name.sasl_plaintext.plain.sasl.jaas.config=" + OF_NODE + ";",
                "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "super.users=User:node;User:root", "delegation.token.secret.key=secret",
                "connection.failed.authentication.delay.ms=10", "group.initial.rebalance.delay.ms=0",
                "offsets.topic.num.partitions=1", "share.coordinator.state.topic.num.partitions=1",
                "group.share.min.heartbeat.interval.ms=10",
                "moldau.http.listeners=" + pages, "moldau.rest.listeners=" + proxy,
                // The node's own registry stands in for another, which it asks with a login that may read everything.
                "moldau.console.registry.url=" + pages.replace("://", "://node:n@"));
        admin = Admin.create(login("PLAIN", "node", "n"));
        writer = new KafkaProducer<>(login("PLAIN", "node", "n"), new StringSerializer(), new StringSerializer());
    }

    @AfterAll
    static void stop() {
        try (var _ = node; var _ = admin; var _ = writer) {
            assertEquals(List.of(), node.latestErrors());
        }
    }

    @Test
    void theSamePasswordWithANewSaltCostsNoRecordAndNoMembership() throws Exception {
        Memberships it = storePasswordAgainUnderLoad("sam", Map.of());

        assertEquals(it.before().memberId(), it.after().memberId());
    }

    /// By default Apache Kafka's consumer forgets its metadata when its only broker closes a connection, and then asks
    /// for a rebalance itself. Without that, any rebalance would be the broker's.
    @Test
    void theBrokerStartsNoRebalanceForANewSalt() throws Exception {
        Memberships it = storePasswordAgainUnderLoad("sue", Map.of("metadata.recovery.strategy", "none"));

        assertEquals(it.before(), it.after());
    }

    private record Memberships(ConsumerGroupMetadata before, ConsumerGroupMetadata after) {}

    /// Asserts that each record is written once and read once, and that the console's login goes on. The producer is
    /// not idempotent, as librdkafka's is not, so a response that is lost shows as a duplicate.
    private static Memberships storePasswordAgainUnderLoad(String user, Map<String, Object> ofConsumer)
            throws Exception {
        addReader(user);
        acl(user, AclPermissionType.ALLOW, AclOperation.WRITE, ResourceType.TOPIC, user);
        var values = new ArrayList<String>();
        var sent = new ArrayList<Future<?>>();
        var settings = with(login(SCRAM, user, "first"), "group.id", user);
        settings.putAll(ofConsumer);
        try (var producer = new KafkaProducer<>(with(login(SCRAM, user, "first"), "enable.idempotence", "false"),
                        new StringSerializer(), new StringSerializer());
                var consumer = consumer(settings); var browser = new Visitor(user, "first")) {
            consumer.subscribe(List.of(user));
            Runnable work = () -> {
                for (int i = 0; i < 20; i++) sent.add(producer.send(new ProducerRecord<>(user, "" + sent.size())));
                consumer.poll(POLL).forEach(each -> values.add(each.value()));
                consumer.commitSync();
            };
            while (values.isEmpty()) work.run();
            ConsumerGroupMetadata before = consumer.groupMetadata();

            setPassword(user, "first");
            // The producer has a connection, and the consumer has two.
            while (dismissed(user) < 3) work.run();
            for (int read = values.size(); values.size() < read + 200; ) work.run();

            for (Future<?> each : sent) each.get();
            var partition = new TopicPartition(user, 0);
            long end = consumer.endOffsets(List.of(partition)).get(partition);
            assertEquals(sent.size(), end);
            while (values.size() < end) consumer.poll(POLL).forEach(each -> values.add(each.value()));
            assertEquals(IntStream.range(0, sent.size()).boxed().toList(),
                    values.stream().map(Integer::valueOf).sorted().toList());
            assertEquals(200, browser.get("/api/topics").statusCode());
            return new Memberships(before, consumer.groupMetadata());
        }
    }

    @Test
    void aProducerWithoutAcksLosesNothingToANewSalt() throws Exception {
        addReader("zoe");
        acl("zoe", AclPermissionType.ALLOW, AclOperation.WRITE, ResourceType.TOPIC, "zoe");
        try (var producer = new KafkaProducer<>(with(with(login(SCRAM, "zoe", "first"), "acks", "0"), "linger.ms", "0"),
                new StringSerializer(), new StringSerializer())) {
            var sent = new AtomicLong();
            Runnable send = () -> {
                producer.send(new ProducerRecord<>("zoe", "x"), (_, failure) -> {
                    if (failure == null) sent.incrementAndGet();
                });
                producer.flush();
            };
            send.run();
            setPassword("zoe", "first");
            while (dismissed("zoe") == 0) for (int i = 0; i < 20; i++) send.run();
            for (int i = 0; i < 200; i++) send.run();

            var partition = new TopicPartition("zoe", 0);
            Await.equal(sent.get(), () -> admin.listOffsets(Map.of(partition, OffsetSpec.latest()))
                    .partitionResult(partition).get().offset());
        }
    }

    @Test
    void aSuperUserKeepsNoConnectionByActingAsANode() throws Exception {
        setPassword("root", "first");
        Await.equal("admin", () -> KafkaLogin.withPassword(brokers, SCRAM, "root", "first"));
        var settings = new HashMap<String, String>();
        login(SCRAM, "root", "first").forEach((key, value) -> settings.put(key, (String) value));
        try (var root = ClusterAdmin.open(settings)) {
            Runnable asNode = () -> root.links().askAny(WriteTxnMarkersRequest.DEFAULT, WriteTxnMarkersResponse.class);
            asNode.run();

            setPassword("root", "second");

            var refusal = assertThrows(RuntimeException.class, () -> Await.until("the end of the access", () -> {
                asNode.run();
                return false;
            }));
            assertTrue(refusal.toString().toLowerCase(Locale.ROOT).contains("authenticat"), refusal.toString());
        }
    }

    @Test
    void aConnectionEndsWithItsCertificate() throws Exception {
        admin.createTopics(List.of(new NewTopic("carl", 1, (short) 1))).all().get();
        acl("CN=carl", AclPermissionType.ALLOW, AclOperation.READ, ResourceType.TOPIC, "carl");
        write("carl", "before");
        Instant now = Instant.now();
        var issued =
                AUTHORITY.issue(new Authority.Spec("CN=carl", List.of(), now.minusSeconds(60), now.plusSeconds(8)));
        try (var consumer = reader(Map.of("bootstrap.servers", byCertificate, "security.protocol", "SSL",
                "ssl.keystore.type", "PEM", "ssl.keystore.key", issued.keyPem(),
                "ssl.keystore.certificate.chain", issued.certificatePem(),
                "ssl.truststore.type", "PEM", "ssl.truststore.certificates", AUTHORITY.pem()), "carl")) {
            Await.until("the end of the connection", () -> consumer.poll(POLL).isEmpty() && dismissed("CN=carl") > 0);
            write("carl", "after");

            // The client resumes its TLS session, for which no certificate is checked.
            Await.until("the refusal of the next connection", () -> {
                try {
                    assertTrue(consumer.poll(POLL).isEmpty());
                    return node.text().contains("User:CN=carl is no longer valid");
                } catch (SslAuthenticationException _) {
                    return true;
                }
            });
        }
    }

    /// With such frequent heartbeats, one fails when the coordinator's connection ends. The worker then looks for its
    /// coordinator over the only connection that it has left, which is that of its job.
    @Test
    void aWorkerFinishesItsJobBeforeItLogsInAgain() throws Exception {
        addReader("will");
        var group = new ConfigResource(ConfigResource.Type.GROUP, "will");
        var heartbeats = new ConfigEntry("share.heartbeat.interval.ms", "10");
        admin.incrementalAlterConfigs(Map.of(group, List.of(new AlterConfigOp(heartbeats, AlterConfigOp.OpType.SET))))
                .all().get();
        write("will", "long job");
        try (var worker = worker(login(SCRAM, "will", "first"), "will")) {
            while (worker.poll(POLL).isEmpty()) Await.pause();
            double logins = logins(worker);
            setPassword("will", "first");
            Await.until("the worker's new connection to its coordinator", () -> logins(worker) > logins);

            assertEquals(List.of(), worker.commitSync().values().stream().flatMap(each -> each.stream()).toList());
            write("will", "next job");
            var jobs = new ArrayList<String>();
            while (jobs.isEmpty()) worker.poll(POLL).forEach(each -> jobs.add(each.value()));
            assertEquals(List.of("next job"), jobs);
        }
    }

    @Test
    void ourOwnToolsStoreOnlyAnotherPassword() throws Exception {
        setPassword("otto", "first");
        var settings = new HashMap<String, String>();
        login("PLAIN", "node", "n").forEach((key, value) -> settings.put(key, (String) value));
        try (var ours = ClusterAdmin.open(settings)) {
            Await.until("the user", () -> new UserAccount(ours, "otto").exists());
            String salt = salt(ours, "otto");

            new UserAccount(ours, "otto").setPassword(new Secret("first"), true);
            assertEquals(salt, salt(ours, "otto"));
            new UserAccount(ours, "otto").setPassword(new Secret("second"), true);
            Await.equal("in", () -> KafkaLogin.withPassword(brokers, SCRAM, "otto", "second"));
        }
    }

    @Test
    void tokensOutliveTheSameKeysAndAnotherMechanism() throws Exception {
        var same = List.<UserScramCredentialAlteration>of(new UserScramCredentialUpsertion("tina",
                new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4096), "first".getBytes(UTF_8), new byte[] {1}));
        admin.alterUserScramCredentials(same).all().get();
        Await.equal("in", () -> KafkaLogin.withPassword(brokers, SCRAM, "tina", "first"));
        token("tina");

        admin.alterUserScramCredentials(same).all().get();
        admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                "tina", new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096), "first"))).all().get();

        Await.equal(2, () -> admin.describeUserScramCredentials(List.of("tina")).description("tina").get()
                .credentialInfos().size());
        try (Admin tina = Admin.create(login(SCRAM, "tina", "first"))) {
            assertEquals(1, tina.describeDelegationToken().delegationTokens().get().size());
        }
    }

    @Test
    void aNewPasswordEndsWhatTheOldOneHasOpened() throws Exception {
        addReader("nina");
        write("nina", "before");
        try (var consumer = reader(login(SCRAM, "nina", "first"), "nina"); var browser = new Visitor("nina", "first");
                var byToken = reader(token("nina"), "nina");
                Admin thief = Admin.create(login(SCRAM, "nina", "first"))) {
            thief.createDelegationToken().delegationToken().get();
            var events = browser.events("nina");
            String instance = "/consumers/nina/instances/mine";
            assertEquals(200, browser.call("first", "POST", proxy + "/consumers/nina", "{\"name\":\"mine\"}"));

            setPassword("nina", "second");

            Await.equal("out", () -> KafkaLogin.withPassword(brokers, SCRAM, "nina", "first"));
            assertFails(SaslAuthenticationException.class, thief.createDelegationToken().delegationToken());
            assertRefused(byToken);
            assertRefused(consumer);
            assertEquals(401, browser.get("/api/topics").statusCode());
            List<String> sent = events.body().toList();
            assertTrue(sent.stream().anyMatch(each -> each.contains("no longer valid")), sent::toString);
            assertEquals(401, browser.call("first", "GET", proxy + instance + "/subscription", ""));
            assertEquals(404, browser.call("second", "GET", proxy + instance + "/subscription", ""));
        }
    }

    @Test
    void aRemovedUserLosesEverythingAndLeavesNothingToANamesake() throws Exception {
        AclBinding left = addReader("bob");
        write("bob", "before");
        var atController = with(login(SCRAM, "bob", "first"), "bootstrap.controllers", controllers);
        atController.remove("bootstrap.servers");
        acl("bob", AclPermissionType.ALLOW, AclOperation.ALTER, ResourceType.CLUSTER, "kafka-cluster");
        try (var consumer = reader(login(SCRAM, "bob", "first"), "bob"); var byToken = reader(token("bob"), "bob");
                var browser = new Visitor("bob", "first"); Admin direct = Admin.create(atController)) {
            direct.describeMetadataQuorum().quorumInfo().get();

            admin.alterUserScramCredentials(List.of(
                    new UserScramCredentialDeletion("bob", ScramMechanism.SCRAM_SHA_512))).all().get();

            assertRefused(consumer);
            assertRefused(byToken);
            assertEquals(401, browser.post("/api/users", "{\"name\":\"bob2\",\"password\":\"x\"}").statusCode());
            assertEquals(303, browser.get("/topics").statusCode());
            assertEquals(401, browser.call("first", "GET", pages + "/subjects", ""));
            assertFails(SaslAuthenticationException.class, direct.describeMetadataQuorum().quorumInfo());
        }
        var failure = assertThrows(ExecutionException.class, () -> setPassword("bob", "another"));
        assertInstanceOf(PolicyViolationException.class, failure.getCause());
        assertEquals(List.of(left), List.copyOf(admin.describeAcls(left.toFilter()).values().get()));
    }

    @Test
    void aTokenThatIsExpiredEndsItsConnections() throws Exception {
        addReader("tom");
        write("tom", "before");
        try (var byToken = reader(token("tom"), "tom"); Admin owner = Admin.create(login(SCRAM, "tom", "first"))) {
            DelegationToken token = owner.describeDelegationToken().delegationTokens().get().getFirst();
            owner.expireDelegationToken(token.hmac()).expiryTimestamp().get();
            assertRefused(byToken);
        }
    }

    @Test
    void aLaterAclShowsNoDeadLetterOfADeniedTopic() throws Exception {
        admin.createTopics(List.of(new NewTopic("wages", 1, (short) 1))).all().get();
        write("wages", "secret");
        var settings = with(login("PLAIN", "node", "n"), "share.acknowledgement.mode", "explicit");
        try (var worker = worker(settings, "wages")) {
            for (boolean isRejected = false; !isRejected; worker.commitSync()) {
                for (var each : worker.poll(POLL)) {
                    worker.acknowledge(each, AcknowledgeType.REJECT);
                    isRejected = true;
                }
            }
        }
        Await.until("the dead-letter topic", () -> admin.listTopics().names().get().contains("dlq.wages"));
        reader(login("PLAIN", "node", "n"), "dlq.wages").close();
        setPassword("dora", "first");
        AclBinding denial = acl("dora", AclPermissionType.DENY, AclOperation.READ, ResourceType.TOPIC, "wages");
        acl("dora", AclPermissionType.ALLOW, AclOperation.ALL, ResourceType.TOPIC, "*");

        assertThrows(TopicAuthorizationException.class, () -> reader(login(SCRAM, "dora", "first"), "dlq.wages"));
        try (Admin dora = Admin.create(login(SCRAM, "dora", "first"))) {
            var unset = new AlterConfigOp(new ConfigEntry("moldau.dead.letter.sources", null),
                    AlterConfigOp.OpType.DELETE);
            assertFails(TopicAuthorizationException.class, dora.incrementalAlterConfigs(
                    Map.of(new ConfigResource(ConfigResource.Type.TOPIC, "dlq.wages"), List.of(unset))).all());
        }
        admin.deleteAcls(List.of(denial.toFilter())).all().get();
        Await.until("the end of the denial", () -> admin.describeAcls(denial.toFilter()).values().get().isEmpty());
        try (var consumer = reader(login(SCRAM, "dora", "first"), "dlq.wages")) {
            consumer.seekToBeginning(consumer.assignment());
            assertEquals("secret", consumer.poll(Duration.ofMinutes(1)).iterator().next().value());
        }
    }

    @Test
    void anExternalRegistryShowsOnlyTheSchemasOfOnesTopics() throws Exception {
        addReader("rita");
        String schema = """
                {"schema":"{\\"type\\":\\"enum\\",\\"name\\":\\"%s\\",\\"symbols\\":[\\"A\\"]}"}""";
        try (var root = new Visitor("node", "n"); var rita = new Visitor("rita", "first")) {
            for (String each : List.of("shared", "hidden")) {
                assertEquals(200, root.call("n", "POST", pages + "/subjects/" + each + "-value/versions",
                        schema.formatted(each)));
            }
            assertEquals(200, root.call("n", "POST", pages + "/subjects/rita-value/versions", """
                    {"schema":"{\\"type\\":\\"array\\",\\"items\\":\\"shared\\"}",
                     "references":[{"name":"shared","subject":"shared-value","version":1}]}"""));

            assertTrue(root.get("/api/subjects").body().contains("hidden-value"));
            String listed = rita.get("/api/subjects").body();
            assertTrue(listed.contains("rita-value") && listed.contains("shared-value"), listed);
            assertFalse(listed.contains("hidden"), listed);
            assertEquals(200, rita.get("/api/subject?name=rita-value").statusCode());
            assertEquals(200, rita.get("/api/subject?name=shared-value").statusCode());
            assertEquals(403, rita.get("/api/subject?name=hidden-value").statusCode());

            // These records have the schema ids 2 and 3, which are those of hidden-value and rita-value.
            write("rita", "\0\0\0\0\2\0");
            write("rita", "\0\0\0\0\3\2\0\0");
            String records = rita.get("/api/topics/rita/records").body().replace("\\", "");
            assertEquals(1, records.split("\\[\"A\"]", -1).length - 1, records);
            assertFalse(records.contains("hidden"), records);
        }
    }

    /// Somebody with a console login, who also calls the registry and the REST proxy.
    private static final class Visitor implements AutoCloseable {
        private final HttpClient http = HttpClient.newBuilder().cookieHandler(new CookieManager()).build();
        private final String user;
        private final String password;

        Visitor(String user, String password) throws Exception {
            this.user = user;
            this.password = password;
            String body = "{\"user\":\"%s\",\"password\":\"%s\"}".formatted(user, password);
            assertEquals(200, post("/api/login", body).statusCode());
        }

        HttpResponse<String> get(String path) throws IOException, InterruptedException {
            return http.send(HttpRequest.newBuilder(URI.create(pages + path)).build(), BodyHandlers.ofString());
        }

        HttpResponse<String> post(String path, String body) throws IOException, InterruptedException {
            return http.send(HttpRequest.newBuilder(URI.create(pages + path)).header("Content-Type", "application/json")
                    .header("X-Moldau-Token", get("/api/token").body()).POST(BodyPublishers.ofString(body)).build(),
                    BodyHandlers.ofString());
        }

        int call(String secret, String method, String url, String body) throws IOException, InterruptedException {
            return http.send(basic(secret, url).header("Content-Type", "application/json")
                    .method(method, BodyPublishers.ofString(body)).build(), BodyHandlers.discarding()).statusCode();
        }

        HttpResponse<Stream<String>> events(String topic) throws IOException, InterruptedException {
            return http.send(basic(password, proxy + "/topics/" + topic + "/events").build(), BodyHandlers.ofLines());
        }

        private HttpRequest.Builder basic(String secret, String url) {
            return HttpRequest.newBuilder(URI.create(url)).header("Authorization",
                    "Basic " + Base64.getEncoder().encodeToString((user + ":" + secret).getBytes(UTF_8)));
        }

        @Override
        public void close() {
            http.shutdownNow();
        }
    }

    /// Adds a user with the password `first`, who may read the topic and the group of that name.
    ///
    /// @return the ACL for the topic
    private static AclBinding addReader(String name) throws Exception {
        admin.createTopics(List.of(new NewTopic(name, 1, (short) 1))).all().get();
        setPassword(name, "first");
        acl(name, AclPermissionType.ALLOW, AclOperation.READ, ResourceType.GROUP, name);
        return acl(name, AclPermissionType.ALLOW, AclOperation.READ, ResourceType.TOPIC, name);
    }

    /// Apache Kafka's client takes a new salt each time.
    private static void setPassword(String user, String password) throws Exception {
        admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                user, new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4096), password))).all().get();
    }

    private static AclBinding acl(String user, AclPermissionType permission, AclOperation operation, ResourceType type,
            String name) throws Exception {
        var acl = new AclBinding(new ResourcePattern(type, name, PatternType.LITERAL),
                new AccessControlEntry("User:" + user, "*", operation, permission));
        admin.createAcls(Set.of(acl)).all().get();
        Await.until("the ACL", () -> !admin.describeAcls(acl.toFilter()).values().get().isEmpty());
        return acl;
    }

    private static String salt(ClusterAdmin ours, String user) {
        return ours.users().withKeys().stream().filter(each -> each.user().equals(user))
                .map(each -> Base64.getEncoder().encodeToString(each.credentialInfos().getFirst().salt()))
                .findFirst().orElseThrow();
    }

    private static long dismissed(String user) {
        return node.text().lines().filter(each -> each.contains("User:" + user + " " + DISMISSED)).count();
    }

    private static double logins(KafkaShareConsumer<?, ?> worker) {
        return worker.metrics().entrySet().stream()
                .filter(each -> each.getKey().name().equals("successful-authentication-total"))
                .mapToDouble(each -> (Double) each.getValue().metricValue()).sum();
    }

    private static void write(String topic, String value) throws Exception {
        writer.send(new ProducerRecord<>(topic, value)).get();
    }

    /// Returns a consumer that has read a record of the topic.
    private static KafkaConsumer<String, String> reader(Map<String, Object> login, String topic) {
        var consumer = consumer(login);
        try {
            consumer.assign(List.of(new TopicPartition(topic, 0)));
            while (consumer.poll(POLL).isEmpty()) Await.pause();
            return consumer;
        } catch (RuntimeException e) {
            consumer.close();
            throw e;
        }
    }

    private static void assertRefused(KafkaConsumer<String, String> consumer) {
        assertThrows(SaslAuthenticationException.class,
                () -> Await.until("the end of the consumer's access", () -> !consumer.poll(POLL).isEmpty()));
        try {
            consumer.close(CloseOptions.timeout(Duration.ZERO));
        } catch (KafkaException refusedAgain) {
            assertInstanceOf(SaslAuthenticationException.class, refusedAgain.getCause());
        }
    }

    private static void assertFails(Class<? extends Exception> type, Future<?> call) {
        assertInstanceOf(type, assertThrows(ExecutionException.class, call::get).getCause());
    }

    private static KafkaConsumer<String, String> consumer(Map<String, Object> login) {
        return new KafkaConsumer<>(with(login, "auto.offset.reset", "earliest"),
                new StringDeserializer(), new StringDeserializer());
    }

    private static KafkaShareConsumer<String, String> worker(Map<String, Object> login, String name) {
        var worker = new KafkaShareConsumer<>(with(login, "group.id", name),
                new StringDeserializer(), new StringDeserializer());
        worker.subscribe(List.of(name));
        return worker;
    }

    private static Map<String, Object> token(String owner) throws Exception {
        try (Admin its = Admin.create(login(SCRAM, owner, "first"))) {
            DelegationToken token = its.createDelegationToken().delegationToken().get();
            Await.until("the token", () -> !its.describeDelegationToken().delegationTokens().get().isEmpty());
            return with(login(SCRAM, "", ""), "sasl.jaas.config", KafkaLogin.SCRAM
                    + "username='%s' password='%s' tokenauth='true';"
                            .formatted(token.tokenInfo().tokenId(), token.hmacAsBase64String()));
        }
    }

    private static Map<String, Object> login(String mechanism, String user, String password) {
        return Map.of("bootstrap.servers", brokers, "security.protocol", "SASL_PLAINTEXT", "sasl.mechanism", mechanism,
                "sasl.jaas.config", (mechanism.equals(SCRAM) ? KafkaLogin.SCRAM : KafkaLogin.PLAIN)
                        + "username='%s' password='%s';".formatted(user, password));
    }

    private static Map<String, Object> with(Map<String, Object> settings, String key, String value) {
        var all = new HashMap<>(settings);
        all.put(key, value);
        return all;
    }
}
