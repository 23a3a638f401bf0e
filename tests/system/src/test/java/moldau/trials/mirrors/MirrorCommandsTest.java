package moldau.trials.mirrors;

import static moldau.trials.mirrors.MirrorNodes.AUTHORIZER;
import static moldau.trials.mirrors.MirrorNodes.register;
import static moldau.trials.mirrors.MirrorSide.acl;
import static moldau.trials.mirrors.MirrorSide.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import moldau.base.settings.Secret;
import moldau.base.tls.Authority;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.ConfigOp;
import moldau.records.json.JsonFields;
import moldau.records.subject.SchemaDefinition;
import moldau.records.subject.SubjectVersion;
import moldau.registry.rest.RegistryClient;
import moldau.registry.rest.RemoteRegistry;
import moldau.registry.store.SchemaRecord;
import moldau.server.MetricsAccess;
import moldau.server.NodeServer;
import moldau.trials.kit.FreePort;
import moldau.wire.ScramMechanism;
import moldau.wire.message.CreateAclsRequest;
import moldau.wire.message.CreateAclsResponse;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/// `moldau mirror` between two nodes of Moldau in this process.
@Tag("long")
@Tag("services")
@Tag("moldau.broker.mirror")
class MirrorCommandsTest {
    private static final String PASSWORD = "never-shown-secret";
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final moldau.client.TopicPartition QUEUE = new moldau.client.TopicPartition("orders", 0);

    @TempDir
    Path home;
    private final MirrorNodes nodes = new MirrorNodes();
    private final Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
    private final StringBuffer logged = new StringBuffer();
    private final AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
            logged.append(event.getFormattedMessage()).append('\n');
        }
    };

    @AfterEach
    void stop() {
        root.detachAppender(appender);
        nodes.close();
    }

    private NodeServer start(String name, String moreListeners, Map<String, String> more) {
        return nodes.start(home.resolve(name), moreListeners, more);
    }

    /// Returns the page once it has `text`. On a busy machine the console may answer in part, or with an error.
    private static String awaitPage(NodeServer server, String path, String text) throws Exception {
        URI page = URI.create(server.consoleAddress().orElseThrow()).resolve(path);
        var last = new AtomicReference<String>();
        await(() -> text + " in " + last, () -> {
            try {
                URLConnection request = page.toURL().openConnection();
                if (path.equals("/metrics")) {
                    request.setRequestProperty("Authorization",
                            "Bearer " + MetricsAccess.tokenFile(server.node().settings()).read());
                }
                try (InputStream in = request.getInputStream()) {
                    last.set(new String(in.readAllBytes(), StandardCharsets.UTF_8));
                }
            } catch (IOException failed) {
                last.set(failed.toString());
            }
            return last.get().contains(text);
        });
        return last.get();
    }

    @Test
    void copiesOverTlsAndSaslWithAclsQuotasAndSchemas() throws Exception {
        var authority = new Authority("CN=source");
        int port = FreePort.next();
        var secure = new HashMap<>(AUTHORIZER);
        secure.putAll(Map.of("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,OUT:SASL_SSL",
                "sasl.enabled.mechanisms", "SCRAM-SHA-512", "ssl.keystore.type", "PEM", "ssl.keystore.location",
                "" + Files.writeString(home.resolve("key.pem"),
                        authority.issue(Authority.Spec.of("CN=broker", "127.0.0.1")).bothPem())));
        var source = new MirrorSide(start("source", ",OUT://127.0.0.1:" + port, secure).bootstrapServers());
        NodeServer copy = start("target", "", AUTHORIZER);
        var target = new MirrorSide(copy.bootstrapServers());
        NodeServer hosted = start("registry", "", Map.of());
        var schemas = new RegistryClient(new RemoteRegistry(hosted.consoleAddress().orElseThrow()));
        var schema = SchemaDefinition.of(new JsonFields(Map.of("schema", "\"string\"")));
        schemas.setMode("", "IMPORT", true);
        schemas.register("orders-value", schema, false, Map.of("id", 100_007, "version", 3));
        try (var admin = ClusterAdmin.open(Map.of("bootstrap.servers", source.address()))) {
            admin.users().set("mirror", ScramMechanism.SHA_512, ScramMechanism.ITERATIONS_MIN, new Secret(PASSWORD));
        }
        source.moldau("topic", "create", "orders", "other", "-p", "1", "--retention", "3d").orFail();
        source.moldau("quota", "set", "user", "alice", "--produce", "10MB").orFail();
        try (var admin = ClusterAdmin.open(Map.of("bootstrap.servers", source.address()))) {
            admin.links().askAny(new CreateAclsRequest(Stream.of("orders", "other").map(each ->
                    new CreateAclsRequest.Creation((byte) 2, each, (byte) 3, "User:alice", "*", (byte) 3, (byte) 3))
                    .toList()), CreateAclsResponse.class);
        }
        source.moldau("acl", "grant", "operator", "alter", "cluster").orFail();
        source.write("orders", 5, "before");

        appender.start();
        root.addAppender(appender);
        Path trust = Files.writeString(home.resolve("ca.pem"), authority.pem());
        String login = """
                security.protocol=SASL_SSL
                ssl.truststore.type=PEM
                ssl.truststore.location=%s
                sasl.mechanism=SCRAM-SHA-512
                sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required \
                username="mirror" password="%s";
                """;
        Path file = Files.writeString(home.resolve("source.properties"), login.formatted(trust, "wrong"));
        String[] create = {"mirror", "create", "old", "--from", "127.0.0.1:" + port, "--topics", "ord.*",
            "--command-config", file.toString(), "--schemas-from", hosted.consoleAddress().orElseThrow()};
        assertTrue(target.moldau(create).text().contains("cannot connect to the source"));
        Files.writeString(file, login.formatted(trust, PASSWORD));
        target.moldau(create).orFail();
        target.awaitStatus("orders-0 copying 0 5 5 0");
        String status = target.awaitStatus("ACLs on the cluster for");
        assertTrue(status.contains("Create them here: mirror") && !status.contains("other-0"), status);
        // A passing problem of the brokers' first rounds fails a comparison.
        await(() -> "verify to succeed",
                () -> target.moldau("mirror", "verify", "old", "--command-config", file.toString()).exit() == 0);

        var refused = assertThrows(ExecutionException.class, () -> target.write("orders", 1, "too early"));
        assertTrue(refused.getMessage().contains("mirror old copies it"), refused.getMessage());
        assertEquals(1, target.moldau("topic", "alter", "orders", "--unset", "moldau.mirror").exit());
        String shown = status + everythingShown(copy, target);
        assertTrue(shown.contains("259200000") && !shown.contains(PASSWORD), "retention is copied, the secret hidden");

        try (Admin admin = source.admin()) {
            admin.createPartitions(Map.of("orders", NewPartitions.increaseTo(2))).all().get();
            admin.deleteRecords(Map.of(ORDERS, RecordsToDelete.beforeOffset(2))).all().get();
        }
        target.awaitStatus("orders-0 copying 2 5");
        target.moldau("mirror", "promote", "old", "--still", "0s", "--leave-source-open").orFail();
        String acls = target.moldau("acl", "ls").orFail();
        assertTrue(acls.contains("orders") && !acls.contains("other"), acls);
        assertTrue(target.moldau("quota", "ls").orFail().contains("10 MB/s"));
        assertEquals(100_007, new RegistryClient(new RemoteRegistry(copy.consoleAddress().orElseThrow()))
                .version("orders-value", "3").id());
        target.write("orders", 1, "after");
        assertEquals(4, target.records("orders").size());
        assertTrue(target.moldau("mirror", "verify", "old", "--command-config", file.toString()).orFail()
                .contains("all 2 partitions"));
        target.moldau("mirror", "delete", "old").orFail();
        assertEquals(3, target.moldau("mirror", "status", "old").exit());
    }

    /// What the protocol, the console, the log, a backup and a dump of the metadata log say about the settings.
    private String everythingShown(NodeServer server, MirrorSide side) throws Exception {
        var shown = new StringBuilder(side.moldau("cluster", "extensions").text());
        try (var admin = ClusterAdmin.open(Map.of("bootstrap.servers", side.address()))) {
            shown.append(admin.configs().of(AdminConfigs.BROKER, "", null))
                    .append(admin.configs().of(AdminConfigs.BROKER, "1", null))
                    .append(admin.configs().of(AdminConfigs.TOPIC, "orders", null));
        }
        shown.append(awaitPage(server, "/metrics", "moldau_server_mirror_lag{"))
                .append(awaitPage(server, "/api/mirrors", "\"lag\":0"))
                .append(awaitPage(server, "/api/settings", "\"settings\":"));
        side.moldau("backup", home.resolve("backup").toString()).orFail();
        try (Stream<Path> manifests = Files.list(home.resolve("backup/backups"))) {
            shown.append(Files.readString(manifests.findFirst().orElseThrow()));
        }
        String dump = MirrorSide.run(List.of("kafka-dump-log", "--cluster-metadata-decoder", "--files",
                home.resolve("target/__cluster_metadata-0/00000000000000000000.log").toString())).orFail();
        assertTrue(dump.contains("client.sasl.jaas.config\",\"value\":\"[hidden]"), dump);
        return shown.append(dump).append(logged).toString();
    }

    @Test
    void aSecondMirrorLeavesAMovedApplicationAloneAndNamesTheSchemas() throws Exception {
        NodeServer old = start("source", "", AUTHORIZER);
        var source = new MirrorSide(old.bootstrapServers());
        NodeServer copy = start("target", "", AUTHORIZER);
        var target = new MirrorSide(copy.bootstrapServers());
        assertEquals(1, register(old, "string"));
        source.moldau("topic", "create", "shop.orders", "logs", "-p", "1").orFail();
        source.grant(acl(2, "shop.", 4, "shop", 3), acl(3, "shop", 3, "shop", 3), acl(2, "logs", 3, "intern", 3));
        target.moldau("mirror", "create", "shop", "--from", source.address(), "--topics", "shop.*|_schemas").orFail();
        target.moldau("mirror", "create", "logs", "--from", source.address(), "--topics", "logs").orFail();
        await(() -> "the ACLs", () -> target.moldau("acl", "ls").text().contains("intern"));
        target.moldau("mirror", "promote", "shop", "--still", "0s").orFail();
        int first = register(copy, "long");
        assertTrue(first > 1_000_000, "id " + first);
        assertEquals(List.of(2, first + 1), List.of(register(old, "int"), register(copy, "float")));

        try (Admin admin = source.admin()) {
            admin.deleteAcls(List.of(AclBindingFilter.ANY)).all().get();
        }
        source.grant(acl(2, "shop.", 4, "shop", 2), acl(3, "shop", 3, "shop", 2));
        target.awaitStatus("left out: the schemas. Both registries give out ids");
        assertEquals(1, target.moldau("mirror", "verify", "logs").exit());
        target.moldau("mirror", "promote", "logs", "--still", "0s", "--accept-left-out").orFail();

        try (Admin admin = target.admin()) {
            assertEquals(List.of("User:shop ALLOW", "User:shop ALLOW"),
                    admin.describeAcls(AclBindingFilter.ANY).values().get().stream()
                            .map(each -> each.entry().principal() + ' ' + each.entry().permissionType()).toList());
        }
    }

    @Test
    void aUserWhoMayOnlyReadIsPromotedOnlyWithTheOperatorsConsent() throws Exception {
        var source = new MirrorSide(start("source", "", Map.of("allow.everyone.if.no.acl.found", "true",
                "authorizer.class.name", AUTHORIZER.get("authorizer.class.name"))).bootstrapServers());
        var target = new MirrorSide(start("target", "", Map.of()).bootstrapServers());
        source.moldau("topic", "create", "orders", "-p", "1").orFail();
        source.write("orders", 2, "copied");
        source.grant(Stream.of(new byte[] {2, 3}, new byte[] {8, 2}).map(each -> new CreateAclsRequest.Creation(
                (byte) 4, "kafka-cluster", (byte) 3, "User:ANONYMOUS", "*", each[0], each[1]))
                .toArray(CreateAclsRequest.Creation[]::new));
        target.moldau("mirror", "create", "old", "--from", source.address()).orFail();
        target.awaitStatus("left out: the groups that the source does not list");
        target.awaitStatus("orders-0 copying 0 2 2");

        MirrorSide.Printed refused = target.moldau("mirror", "promote", "old", "--still", "0s", "--timeout", "3s");
        assertEquals(1, refused.exit(), refused.text());
        assertTrue(refused.text().contains("lacks the permission Describe on the cluster"), refused.text());
        assertEquals(1, target.moldau("mirror", "verify", "old").exit());
        String promoted = target.moldau("mirror", "promote", "old", "--still", "0s", "--accept-left-out").orFail();
        assertTrue(promoted.contains("left out: ACLs, which the source refuses"), promoted);

        target.moldau("mirror", "verify", "old", "--accept-left-out").orFail();
        source.moldau("topic", "create", "news", "-p", "1").orFail();
        try (var admin = ClusterAdmin.open(Map.of("bootstrap.servers", source.address()))) {
            admin.groupOffsets().commit("late", Map.of(QUEUE, 1L));
        }
        String verified = target.moldau("mirror", "verify", "old").text();
        assertTrue(verified.contains("topic news matches") && verified.contains("group late is at offset 1"), verified);
    }

    @Test
    void importedSchemasKeepTheirGuidsAndLeaveTheNextIdsToTheSource() throws Exception {
        var guid = UUID.fromString("11111111-2222-3333-4444-555555555555");
        NodeServer old = start("source", "", Map.of());
        var source = new MirrorSide(old.bootstrapServers());
        var hosted = new RegistryClient(new RemoteRegistry(old.consoleAddress().orElseThrow()));
        var schema = SchemaDefinition.of(new JsonFields(Map.of("schema", "\"string\"")));
        int id = hosted.register("orders-value", schema, false, Map.of()).id();
        NodeServer copy = start("target", "", Map.of());
        var target = new MirrorSide(copy.bootstrapServers());
        target.moldau("mirror", "create", "old", "--from", source.address(),
                "--schemas-from", old.consoleAddress().orElseThrow()).orFail();
        awaitPage(copy, "/subjects", "orders-value");

        // The copy now has the version under another GUID than the source, as after an import by release 0.4.0.
        var record = SchemaRecord.of(new SubjectVersion("orders-value", 1, id, schema, false, guid, 0));
        try (var producer = source.producer()) {
            producer.send(new ProducerRecord<>("_schemas", record.key(), record.value())).get();
        }
        awaitPage(old, "/schemas/guids/" + guid, "string");
        target.moldau("mirror", "promote", "old", "--still", "0s").orFail();

        assertEquals(schema.text(),
                new RegistryClient(new RemoteRegistry(copy.consoleAddress().orElseThrow())).byGuid(guid).text());
        assertTrue(register(copy, "long") > 1_000_000);
    }

    @Test
    void aTopicThatIsUndeletedAfterItsMirrorBecomesWritable() throws Exception {
        var source = new MirrorSide(start("source", "", Map.of()).bootstrapServers());
        var target = new MirrorSide(start("target", "", Map.of("moldau.topic.undelete.hours", "1",
                "moldau.topic.undelete.min.free.percent", "0")).bootstrapServers());
        source.moldau("topic", "create", "orders", "-p", "1").orFail();
        source.write("orders", 2, "copied");
        target.moldau("mirror", "create", "old", "--from", source.address()).orFail();
        target.awaitStatus("orders-0 copying 0 2 2");
        target.moldau("mirror", "delete", "old", "--with-topics", "--yes").orFail();

        target.moldau("topic", "undelete", "orders").orFail();

        // This producer has the same id as the source's.
        target.write("orders", 1, "new");
        assertEquals(List.of("copied", "copied", "new"),
                target.records("orders").stream().map(each -> each.value()).toList());
    }

    @Test
    void theConsoleFailsOver() throws Exception {
        NodeServer server = start("target", "", Map.of());
        var target = new MirrorSide(server.bootstrapServers());
        // A paused mirror connects to nothing.
        try (var admin = ClusterAdmin.open(Map.of("bootstrap.servers", target.address()))) {
            admin.configs().alter(AdminConfigs.BROKER, "", List.of(
                    new ConfigOp("moldau.mirror.dr.source", ConfigOp.SET, target.address()),
                    new ConfigOp("moldau.mirror.dr.state", ConfigOp.SET, "1 paused")));
        }
        target.awaitStatus("is paused");
        URI change = URI.create(server.consoleAddress().orElseThrow()).resolve("/api/mirrors/change");
        HttpRequest.Builder request = HttpRequest.newBuilder(change).header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString("{\"name\":\"dr\",\"action\":\"failover\"}"));

        try (var http = HttpClient.newHttpClient()) {
            String token = http.send(HttpRequest.newBuilder(change.resolve("/api/token")).build(),
                    HttpResponse.BodyHandlers.ofString()).body();
            HttpResponse<String> answer = http.send(request.header("X-Moldau-Token", token).build(),
                    HttpResponse.BodyHandlers.ofString());
            assertEquals(200, answer.statusCode(), answer.body());
        }

        target.awaitStatus("is promoted");
    }

    @Test
    void failsOverAndBack() throws Exception {
        var west = new MirrorSide(start("west", "", Map.of()).bootstrapServers());
        var east = new MirrorSide(start("east", "", Map.of()).bootstrapServers());
        west.moldau("topic", "create", "orders", "-p", "1").orFail();
        west.write("orders", 3, "copied");
        try (var open = west.producer("transactional.id", "open")) {
            open.initTransactions();
            open.beginTransaction();
            open.send(new ProducerRecord<>("orders", "k", "torn")).get();
            east.moldau("mirror", "create", "dr", "--from", west.address()).orFail();
            east.awaitStatus("orders-0 copying 0 4 4");
            assertEquals(1, east.moldau("mirror", "delete", "dr").exit());
            String risks = east.moldau("mirror", "failover", "dr", "--yes").orFail();
            assertTrue(risks.matches("(?s).*torn: the transaction of producer \\d+ from offset 3 .*"), risks);
            open.commitTransaction();
        }
        west.write("orders", 2, "never copied");
        startWorkersAt(west, 6);
        east.write("orders", 2, "since");
        assertTrue(east.moldau("mirror", "verify", "dr").text().contains("of the source were not copied"));

        assertTrue(west.moldau("mirror", "create", "back", "--from", east.address(), "--failback", "--dry-run").orFail()
                .contains("would make topic orders read-only"));
        west.moldau("mirror", "create", "back", "--from", east.address(), "--failback").orFail();
        west.awaitStatus("Offsets 4 to 6 hold records that the source does not have");
        assertEquals(1, west.moldau("mirror", "resume", "back").exit());
        assertTrue(west.moldau("mirror", "resume", "back", "--truncate", "unused", "--dry-run").orFail()
                .contains("would save and remove offsets 4 to 6 of orders-0"));
        west.moldau("mirror", "resume", "back", "--truncate", home.resolve("saved").toString()).orFail();
        assertTrue(new String(Files.readAllBytes(home.resolve("saved/orders-0/00000000000000000004.log")),
                StandardCharsets.ISO_8859_1).contains("never copied"));
        west.moldau("mirror", "promote", "back", "--still", "0s").orFail();
        assertEquals(east.lines("orders"), west.lines("orders"));
        assertEquals(4, workersStart(west), "a share group goes back to the truncation");
        west.write("orders", 1, "home");
        assertEquals(List.of("copied", "copied", "copied", "since", "since", "home"),
                west.records("orders").stream().map(each -> each.value()).toList());

        east.moldau("mirror", "delete", "dr").orFail();
        east.moldau("mirror", "create", "dr", "--from", west.address()).orFail();
        east.awaitStatus("left out: topic orders, which was promoted here before");
        assertEquals(1, east.moldau("mirror", "verify", "dr").exit());
        east.moldau("mirror", "alter", "dr", "--failback").orFail();
        await(() -> "the standby to catch up", () -> east.lines("orders").equals(west.lines("orders")));
    }

    @Test
    void copiesFromRemoteStorageIntoRemoteStorageUnderAThrottle() throws Exception {
        var source = new MirrorSide(start("source", "", tiered("source")).bootstrapServers());
        var target = new MirrorSide(start("target", "", tiered("target")).bootstrapServers());
        try (Admin admin = source.admin()) {
            admin.createTopics(List.of(new NewTopic("orders", 1, (short) 1).configs(Map.of("segment.bytes", "1048576",
                    "remote.storage.enable", "true", "local.retention.bytes", "1")))).all().get();
            source.write("orders", 12, "x".repeat(300_000));
            admin.deleteRecords(Map.of(ORDERS, RecordsToDelete.beforeOffset(1))).all().get();
        }
        awaitRemote(source);
        startWorkersAt(source, 9);
        target.moldau("mirror", "create", "old", "--from", source.address(), "--throttle", "1kB").orFail();
        // The first batch takes five minutes to pay off.
        target.awaitStatus("orders-0 copying 1 2 12 10");
        await(() -> "an offset within what is copied", () -> workersStart(target) == 2);
        startWorkersAt(source, 1);
        target.moldau("mirror", "alter", "old", "--throttle", "none").orFail();
        awaitRemote(target);
        target.moldau("mirror", "promote", "old", "--still", "0s").orFail();
        target.moldau("mirror", "verify", "old").orFail();
        target.write("orders", 1, "after");
        assertEquals(source.lines("orders"), target.lines("orders").subList(0, 11));
        assertEquals(12, target.records("orders").size());
        assertEquals(1, workersStart(target), "a share group follows its source, also backwards");
    }

    private static void startWorkersAt(MirrorSide side, long offset) {
        try (var admin = ClusterAdmin.open(Map.of("bootstrap.servers", side.address()))) {
            assertEquals(Map.of(), admin.shareOffsets().alter("workers", Map.of(QUEUE, offset)));
        }
    }

    /// @return -1 if the share group has no offset
    private static long workersStart(MirrorSide side) {
        try (var admin = ClusterAdmin.open(Map.of("bootstrap.servers", side.address()))) {
            var start = admin.shareOffsets().starts("workers").get(QUEUE);
            return start == null ? -1 : start.offset();
        }
    }

    private Map<String, String> tiered(String name) throws IOException {
        return Map.of("remote.log.storage.system.enable", "true", "remote.log.manager.task.interval.ms", "100",
                "rsm.config.storage.root", Files.createDirectory(home.resolve(name + "-store")).toString(),
                "log.initial.task.delay.ms", "100", "log.retention.check.interval.ms", "100");
    }

    private static void awaitRemote(MirrorSide side) throws Exception {
        try (Admin admin = side.admin()) {
            await(() -> "records that are only in remote storage", () -> admin.listOffsets(
                    Map.of(ORDERS, OffsetSpec.earliestLocal())).all().get().get(ORDERS).offset() > 6);
        }
    }
}
