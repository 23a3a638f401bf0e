package moldau.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import moldau.base.Endpoint;
import moldau.base.settings.Secret;
import moldau.broker.config.NodeSettings;
import moldau.broker.connection.Principal;
import moldau.broker.metadata.Format;
import moldau.client.Consumer;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.Refused;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.ConfigOp;
import moldau.client.engine.admin.TopicSpec;
import moldau.server.audit.AuditLine;
import moldau.state.cluster.Bootstrap;
import moldau.state.cluster.Features;
import moldau.wire.Errors;
import moldau.wire.ScramMechanism;
import moldau.wire.WireWriter;
import moldau.wire.acl.AclOperation;
import moldau.wire.acl.AclPermission;
import moldau.wire.acl.PatternType;
import moldau.wire.acl.ResourceType;
import moldau.wire.message.Api;
import moldau.wire.message.CreateAclsRequest;
import moldau.wire.message.CreateAclsResponse;
import moldau.wire.message.CreateDelegationTokenRequest;
import moldau.wire.message.CreateDelegationTokenResponse;
import moldau.wire.message.CreateTopicsRequest;
import moldau.wire.message.DeleteTopicsRequest;
import moldau.wire.message.DeleteTopicsResponse;
import moldau.wire.message.DescribeAclsRequest;
import moldau.wire.message.DescribeAclsResponse;
import moldau.wire.message.DescribeDelegationTokenRequest;
import moldau.wire.message.DescribeDelegationTokenResponse;
import moldau.wire.message.DescribeShareGroupOffsetsRequest;
import moldau.wire.message.DescribeShareGroupOffsetsResponse;
import moldau.wire.message.DescribeUserScramCredentialsRequest;
import moldau.wire.message.DescribeUserScramCredentialsResponse;
import moldau.wire.message.EnvelopeRequest;
import moldau.wire.message.RequestHeader;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/// The audit logs of a controller and a broker in two nodes, with SASL and ACLs.
@Tag("long")
@Tag("services")
@Tag("moldau.broker.audit")
@Timeout(180)
class AuditTrailTest {
    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";
    private static final String PASSWORD = "open-sesame";
    private static final Socket HELD = new Socket();

    @TempDir
    static Path dir;

    private static NodeServer controller;
    private static NodeServer broker;
    private static ClusterAdmin admin;
    private static AuditProbe log;

    @BeforeAll
    @Timeout(180)
    static void start() throws Exception {
        // The system gives a bound port to nobody else who wants a free one, yet lets the node listen there.
        HELD.setReuseAddress(true);
        HELD.bind(null);
        String quorum = "127.0.0.1:" + HELD.getLocalPort();
        String users = PLAIN + "username=node password=? user_node=? user_admin=? user_bob=? user_eve=?;"
                .replace("?", '"' + PASSWORD + '"');
        var settings = new HashMap<>(Map.of("log.dirs", dir.resolve("1").toString(), "process.roles", "controller",
                "listeners", "CONTROLLER://" + quorum, "controller.quorum.bootstrap.servers", quorum,
                "listener.security.protocol.map", "CLIENTS:SASL_PLAINTEXT,CONTROLLER:SASL_PLAINTEXT",
                "sasl.enabled.mechanisms", "PLAIN", "sasl.mechanism.inter.broker.protocol", "PLAIN",
                "sasl.mechanism.controller.protocol", "PLAIN", "listener.name.clients.plain.sasl.jaas.config", users,
                "listener.name.controller.plain.sasl.jaas.config", users));
        settings.putAll(Map.of("moldau.http.listeners", "", "super.users", "User:admin;User:node",
                "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "moldau.durability", "replicated", "broker.session.timeout.ms", "60000",
                "offsets.topic.num.partitions", "1", "moldau.audit.dir", dir.resolve("audit").toString(),
                "moldau.topic.undelete.hours", "1", "auto.create.topics.enable", "true",
                "delegation.token.secret.key", PASSWORD));
        NodeSettings first = ((NodeSettings.Read.Good) NodeSettings.development(settings)).node();
        var storage = new NodeStorage(first);
        storage.format("audited", storage.standalone(), Bootstrap.atFormat(Features.METADATA_LATEST), false);
        controller = NodeServer.start(first);
        settings.putAll(Map.of("node.id", "2", "process.roles", "broker", "log.dirs", dir.resolve("2").toString(),
                "listeners", "CLIENTS://127.0.0.1:0", "inter.broker.listener.name", "CLIENTS",
                "moldau.backup.to", dir.resolve("backups").toString(), "moldau.backup.topics", "none"));
        NodeSettings second = ((NodeSettings.Read.Good) NodeSettings.development(settings)).node();
        new NodeStorage(second).format(controller.node().clusterId(), Format.Quorum.None.ELSEWHERE, List.of(), false);
        broker = NodeServer.start(second);
        admin = ClusterAdmin.open(as("admin", PASSWORD, "ops"));
        log = new AuditProbe(dir.resolve("audit"), List.of(controller, broker));
    }

    @AfterAll
    static void stop() throws IOException {
        HELD.close();
        if (admin != null) admin.close();
        if (broker != null) broker.close();
        controller.close();
        List<AuditLine> all = log.read();
        assertEquals(2, all.stream().filter(each -> each.operation().equals("Stop")).count());
        for (AuditLine each : all) assertFalse(each.text().contains("sesame"), each.text());
    }

    private static Map<String, String> as(String user, String password, String client) {
        return new HashMap<>(Map.of("bootstrap.servers", broker.bootstrapServers(), "sasl.mechanism", "PLAIN",
                "security.protocol", "SASL_PLAINTEXT", "client.id", client,
                "sasl.jaas.config", PLAIN + "username=" + user + " password=\"" + password + "\";"));
    }

    private static void create(ClusterAdmin by, String topic) {
        by.topics().create(new TopicSpec(topic, 1, (short) 1, Map.of("retention.ms", "1000000")), false);
    }

    @Test
    void aForwardedChangeAppearsOnceWithItsClientAndItsOutcome() throws Exception {
        admin.topics().create(new TopicSpec("orders", 1, (short) 1, Map.of()), true);
        create(admin, "orders");
        assertThrows(Refused.class, () -> create(admin, "orders"));
        try (ClusterAdmin bob = ClusterAdmin.open(as("bob", PASSWORD, "shop"))) {
            assertThrows(Refused.class, () -> bob.topics().delete("orders"));
            assertThrows(Refused.class, () -> bob.configs().of(AdminConfigs.TOPIC, "orders", null));
        }

        assertEquals(List.of("User:admin CreateTopics success partitions=1 replicas=1 retention.ms=1000000",
                "User:admin CreateTopics failure TOPIC_ALREADY_EXISTS partitions=1 replicas=1 retention.ms=1000000",
                "User:bob DeleteTopics denied TOPIC_AUTHORIZATION_FAILED",
                "User:bob DescribeConfigs denied permission=DESCRIBE_CONFIGS (not authorized)"), log.about("orders"));
        AuditLine first = log.await(it -> it.get("resources", "name").equals("orders"));
        assertEquals(List.of("127.0.0.1", "ops", "node-2", "CLIENTS"), List.of(first.from(),
                first.get("actor", "app_name"), first.get("dst_endpoint", "name"),
                first.get("dst_endpoint", "svc_name")));
    }

    /// Apache Kafka's brokers have no audit log, and give their id as the client id.
    @Test
    void theControllerRecordsWhatAnApacheBrokerForwards() throws Exception {
        var out = new WireWriter().begin();
        new RequestHeader(Api.CREATE_TOPICS.key(), (short) 7, 0, "shop").write(out, 2);
        CreateTopicsRequest.DEFAULT.withTopics(List.of(CreateTopicsRequest.Topic.DEFAULT.withName("enclosed")))
                .write(out, 7);
        var envelope = EnvelopeRequest.DEFAULT.withRequestData(ByteBuffer.wrap(out.toBytes()))
                .withRequestPrincipal(new Principal("User", "bob", false).toBytes())
                .withClientHostAddress(new byte[] {10, 0, 0, 7});

        try (ClusterAdmin apache = ClusterAdmin.open(as("node", PASSWORD, "3"))) {
            apache.links().ask(new Endpoint("127.0.0.1", HELD.getLocalPort()), envelope).get();
        }

        assertEquals(1, log.about("enclosed").size());
        AuditLine entry = log.await(it -> it.get("resources", "name").equals("enclosed"));
        assertEquals(List.of("User:bob", "10.0.0.7", "denied"), List.of(entry.user(), entry.from(), entry.outcome()));
    }

    @Test
    void aConnectionHasOneEntryForItsWritesAndOneForItsReadsAndNoneOfARecord() throws Exception {
        try (Producer producer = Producer.open(as("admin", PASSWORD, "writer"))) {
            for (int i = 0; i < 3; i++) producer.send(Event.of("clicks", null, "sesame".getBytes())).get();
        }
        Map<String, String> reading = as("admin", PASSWORD, "reader");
        reading.put("auto.offset.reset", "earliest");
        try (Consumer consumer = Consumer.open(reading)) {
            consumer.assign(consumer.partitions("clicks"));
            for (int count = 0; count < 3;) count += consumer.poll(Duration.ofMillis(100)).size();
        }

        AuditLine created = log.await(it -> it.get("resources", "name").equals("clicks") && it.isChange());
        assertEquals(List.of("User:admin", "writer"), List.of(created.user(), created.get("actor", "app_name")));
        assertEquals(List.of("User:admin Produce success", "User:admin Fetch success"),
                log.about("clicks").stream().filter(each -> !each.contains("CreateTopics")).toList());
    }

    @Test
    void loginsAreRecordedWithTheNameThatWasClaimed() throws Exception {
        try (ClusterAdmin wrong = ClusterAdmin.open(as("bob", "wrong-sesame", "guess"))) {
            assertThrows(Refused.class, wrong.nodes()::describe);
        }
        admin.nodes().describe();

        AuditLine refused = log.await(it -> it.operation().equals("Logon") && !it.isSuccess());
        assertEquals("User:bob Logon denied PLAIN (Authentication failed: Invalid username or password)",
                AuditProbe.summary(refused));
        assertEquals("User:admin Logon success PLAIN",
                AuditProbe.summary(log.await(it -> it.user().equals("User:admin"))));
    }

    @Test
    void secretsAreHiddenEvenWhereTheChangeFails() throws Exception {
        admin.users().set("carol", ScramMechanism.SHA_512, 4096, new Secret("sesame"));
        var settings = Map.of("listener.name.clients.ssl.key.password", "sesame", "vendor.token", "sesame",
                "moldau.mirror.old.client.sasl.jaas.config", "sesame", "moldau.mirror.old.topics", "a.*",
                "sasl.oauthbearer.jwks.endpoint.url", "https://me:sesame@localhost/keys");
        assertThrows(Refused.class, () -> admin.configs().alter(AdminConfigs.BROKER, "", settings.entrySet().stream()
                .map(it -> new ConfigOp(it.getKey(), ConfigOp.SET, it.getValue())).toList()));

        assertEquals(List.of("User:admin AlterUserScramCredentials success mechanism=SCRAM-SHA-512"),
                log.about("carol"));
        assertTrue(log.about("old").getFirst().endsWith("client.sasl.jaas.config=[hidden] topics=a.*"));
        assertEquals(3, log.about("<default>").getFirst().split("\\[hidden]", -1).length - 1);
    }

    @Test
    void eachDelegationTokenThatIsHandedOutHasAnEntryWithoutItsSecret() throws Exception {
        var token = admin.links().askAny(CreateDelegationTokenRequest.DEFAULT.withMaxLifetimeMs(-1),
                CreateDelegationTokenResponse.class);
        var all = DescribeDelegationTokenRequest.DEFAULT;
        // The broker learns of the token after the controller has responded.
        while (admin.links().askAny(all, DescribeDelegationTokenResponse.class).tokens().isEmpty()) Thread.sleep(5);
        try (ClusterAdmin bob = ClusterAdmin.open(as("bob", PASSWORD, "shop"))) {
            assertEquals(List.of(), bob.links().askAny(all, DescribeDelegationTokenResponse.class).tokens());
        }

        assertEquals(List.of("User:admin DescribeDelegationToken success owner=User:admin"),
                log.about(token.tokenId()).stream().filter(each -> !each.contains("Create")).toList());
    }

    @Test
    void onlyAUserWithThePermissionsOfABackupCanReportOne() throws Exception {
        var report = DescribeUserScramCredentialsRequest.DEFAULT.withIncludeKeys(true)
                .withBackup(new DescribeUserScramCredentialsRequest.Backup("s3://me:sesame@bucket", true, "mine", 3));
        admin.users().set("dave", ScramMechanism.SHA_512, 4096, new Secret("sesame"));
        try (ClusterAdmin eve = ClusterAdmin.open(as("eve", PASSWORD, "moldau-backup"))) {
            for (var each : List.of(AclOperation.DESCRIBE_CONFIGS, AclOperation.DESCRIBE, AclOperation.ALTER)) {
                assertEquals(Errors.CLUSTER_AUTHORIZATION_FAILED,
                        eve.links().askAny(report, DescribeUserScramCredentialsResponse.class).errorCode());
                grant("User:eve", each, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME);
            }
            assertEquals(List.of(), eve.links().askAny(report, DescribeUserScramCredentialsResponse.class).results());
        }

        String denied = "User:eve ReportBackup denied CLUSTER_AUTHORIZATION_FAILED";
        assertEquals(List.of(denied, denied, denied,
                "User:eve Backup success topics=3 location=[hidden] reported_by=client"), log.all().stream()
                .filter(it -> it.user().equals("User:eve") && !it.operation().equals("Logon"))
                .map(AuditProbe::summary).toList());
    }

    /// Returns when the broker knows the ACL.
    @Test
    void aDeniedTopicInARequestForAQueuesOffsetsIsRecorded() throws Exception {
        grant("User:bob", AclOperation.DESCRIBE, ResourceType.GROUP, "workers");
        var request = new DescribeShareGroupOffsetsRequest(List.of(new DescribeShareGroupOffsetsRequest.Group(
                "workers", List.of(new DescribeShareGroupOffsetsRequest.Topic("salaries", List.of(0))))));

        try (ClusterAdmin bob = ClusterAdmin.open(as("bob", PASSWORD, "shop"))) {
            bob.links().askAny(request, DescribeShareGroupOffsetsResponse.class);
        }

        assertEquals(List.of("User:bob DescribeShareGroupOffsets denied permission=DESCRIBE (not authorized)"),
                log.about("salaries"));
    }

    private static void grant(String principal, AclOperation operation, ResourceType type, String name)
            throws InterruptedException {
        var acl = new CreateAclsRequest.Creation(type.code(), name,
                PatternType.LITERAL.code(), principal, "*", operation.code(), AclPermission.ALLOW.code());
        admin.links().askAny(new CreateAclsRequest(List.of(acl)), CreateAclsResponse.class);
        var same = new DescribeAclsRequest(acl.resourceType(), acl.resourceName(), acl.resourcePatternType(),
                principal, acl.host(), acl.operation(), acl.permissionType());
        while (admin.links().askAny(same, DescribeAclsResponse.class).resources().isEmpty()) Thread.sleep(5);
    }

    @Test
    void whatNodesDoByThemselvesIsRecordedOnce() throws Exception {
        admin.groups().coordinator("billing");
        var id = admin.topics().create(new TopicSpec("gone", 1, (short) 1, Map.of()), false).topicId();
        var deletion = DeleteTopicsRequest.DEFAULT.withTopics(List.of(new DeleteTopicsRequest.Topic(null, id)))
                .withTimeoutMs(60_000);
        admin.links().askAny(deletion, DeleteTopicsResponse.class);
        admin.links().askAny(deletion.withPurge(true), DeleteTopicsResponse.class);
        // The controller may respond before it has recorded this.
        log.await(it -> it.operation().equals("PurgeTopic"));

        assertEquals(Set.of("User:admin CreateTopics success partitions=1 replicas=1",
                "User:admin DeleteTopics success id=" + id, "User:admin DeleteTopics success id=" + id + " purge=true",
                "node PurgeTopic success id=" + id), Set.copyOf(log.about("gone")));
        log.await(it -> it.get("resources", "name").equals("__consumer_offsets") && it.isSuccess());
        assertEquals(1, log.about("__consumer_offsets").stream()
                .filter(each -> each.startsWith("User:node CreateTopics success")).count());
        assertEquals("node", log.await(it -> it.operation().equals("Backup") && !it.details().contains("reported_by"))
                .user());
        assertEquals("2", log.await(it -> it.operation().equals("BrokerRegistration")).get("resources", "name"));
    }

    @Test
    void theAuthorizersLoggerSaysWhatIsAllowedAtDebugAlsoOfASuperUser() {
        Set<String> lines = ConcurrentHashMap.newKeySet();
        var appender = new AppenderBase<ILoggingEvent>() {
            @Override
            protected void append(ILoggingEvent event) {
                lines.add(event.getLevel() + " " + event.getFormattedMessage());
            }
        };
        appender.start();
        var logger = (Logger) LoggerFactory.getLogger("kafka.authorizer.logger");
        logger.addAppender(appender);
        logger.setLevel(Level.DEBUG);
        try (ClusterAdmin bob = ClusterAdmin.open(as("bob", PASSWORD, "shop"))) {
            create(admin, "logged");
            assertThrows(Refused.class, () -> create(bob, "other"));
        } finally {
            logger.setLevel(null);
            logger.detachAppender(appender);
        }

        assertTrue(lines.containsAll(List.of("DEBUG Principal = User:admin is Allowed operation = CREATE from host ="
                + " 127.0.0.1 on resource = Cluster:LITERAL:kafka-cluster for request = CreateTopics with"
                + " resourceRefCount = 1 based on rule SuperUser", "INFO Principal = User:bob is Denied operation ="
                + " CREATE from host = 127.0.0.1 on resource = Topic:LITERAL:other for request = CreateTopics with"
                + " resourceRefCount = 1 based on rule DefaultDeny")), lines::toString);
        assertFalse(lines.stream().anyMatch(each -> each.contains("Denied") && each.contains("Cluster:")));
    }
}
