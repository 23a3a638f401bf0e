package moldau.plugins;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import moldau.base.Endpoint;
import moldau.base.metrics.Reading;
import moldau.broker.config.NodeSettings;
import moldau.broker.config.SettingsRefused;
import moldau.broker.metadata.Format;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.net.Links;
import moldau.server.NodeServer;
import moldau.server.NodeStorage;
import moldau.wire.Errors;
import moldau.wire.message.StreamsGroupHeartbeatRequest;
import moldau.wire.message.StreamsGroupHeartbeatResponse;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.ThrottlingQuotaExceededException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownServerException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Two nodes with a plug-in of each kind. The second is a broker alone, so that principals go between nodes. Plug-ins
/// and test meet in the system's properties, which is all that they share.
@Timeout(120)
@Tag("long")
class PluginsTest {
    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";
    private static final Socket HELD = new Socket();

    @TempDir
    static Path dir;

    private static Path folder;
    private static String controller;
    private static NodeServer first;
    private static NodeServer second;

    @BeforeAll
    static void start() throws IOException {
        folder = PluginJars.make(dir);
        // The system gives a bound port to nobody else who wants a free one, yet lets the node listen there.
        HELD.setReuseAddress(true);
        HELD.bind(null);
        controller = "127.0.0.1:" + HELD.getLocalPort();
        Map<String, String> both = settings("first", "controller.quorum.bootstrap.servers", controller);
        both.putAll(Map.of(
                "authorizer.class.name", "acme.teams.Teams$Rules",
                "principal.builder.class", "acme.teams.Teams$Builder",
                "client.quota.callback.class", "acme.teams.Teams$Shares",
                "create.topic.policy.class.name", "acme.house.House$Topics",
                "alter.config.policy.class.name", "acme.house.House$Configs",
                "replica.selector.class", "acme.house.House$Followers",
                "metric.reporters", "org.apache.kafka.common.metrics.JmxReporter,acme.house.House$Reporter",
                "acme.partitions.max", "3"));
        String listeners = "PLAINTEXT://127.0.0.1:0,SASL_PLAINTEXT://127.0.0.1:0";
        both.putAll(Map.of("listeners", listeners + ",CONTROLLER://" + controller, "sasl.enabled.mechanisms", "PLAIN",
                "listener.security.protocol.map",
                        "PLAINTEXT:PLAINTEXT,SASL_PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT",
                "listener.name.sasl_plaintext.plain.sasl.jaas.config", PLAIN + "user_red-alice=pw user_blue-bob=pw"
                        + " user_green-gus=pw user_green-gil=pw user_nodes-root=pw user_teamless=pw;"));
        first = NodeServer.startDevelopment(both);
        assertEquals("yes", System.getProperty("acme.started.1"), "a node is not ready before its authorizer");
        both.putAll(Map.of("node.id", "2", "process.roles", "broker", "listeners", listeners,
                "log.dirs", dir.resolve("second").toString()));
        NodeSettings alone = ((NodeSettings.Read.Good) NodeSettings.development(both)).node();
        new NodeStorage(alone).format(first.node().clusterId(), Format.Quorum.None.ELSEWHERE, List.of(), false);
        second = NodeServer.start(alone);
    }

    @AfterAll
    static void stop() throws IOException {
        HELD.close();
        if (second != null) second.close();
        first.close();
        assertEquals("yes", System.getProperty("acme.closed.1"));
    }

    private static Map<String, String> settings(String name, String... more) {
        var all = new HashMap<>(Map.of("moldau.plugins", folder.toString(), "log.dirs", dir.resolve(name).toString(),
                "listeners", "PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:0", "moldau.http.listeners", "",
                "moldau.durability", "replicated", "broker.session.timeout.ms", "60000"));
        for (int i = 0; i < more.length; i += 2) all.put(more[i], more[i + 1]);
        return all;
    }

    private static Endpoint listener(NodeServer server, String name) {
        return server.node().listeners().stream().filter(each -> each.name().equals(name)).findFirst().orElseThrow()
                .bound();
    }

    private static Map<String, Object> as(String user) {
        String address = listener(second, "SASL_PLAINTEXT").toString();
        return new HashMap<>(Map.of("bootstrap.servers", address, "security.protocol", "SASL_PLAINTEXT",
                "sasl.mechanism", "PLAIN", "sasl.jaas.config", PLAIN + "username=\"" + user + "\" password=\"pw\";"));
    }

    private static Future<Void> create(Admin admin, String topic, int partitions) {
        return admin.createTopics(List.of(new NewTopic(topic, partitions, (short) 1)),
                new CreateTopicsOptions().retryOnQuotaViolation(false)).all();
    }

    private static String refused(Class<? extends Exception> how, Future<?> call) {
        return assertInstanceOf(how, assertThrows(ExecutionException.class, call::get).getCause()).getMessage();
    }

    private static void await(Callable<Boolean> holds) throws Exception {
        while (!holds.call()) Thread.sleep(50);
    }

    /// Of both nodes and all series that have this tag.
    private static double counted(String name, String tag) {
        double sum = 0;
        for (NodeServer each : List.of(first, second)) {
            for (var metric : each.node().vitals().readings().all().entrySet()) {
                for (var series : metric.getValue().entrySet()) {
                    if (!metric.getKey().name().equals(name) || !series.getKey().contains(tag)) continue;
                    sum += ((Reading.Value) series.getValue()).value();
                }
            }
        }
        return sum;
    }

    private static CompletableFuture<Void> gate(String name) {
        var gate = new CompletableFuture<Void>();
        System.getProperties().put(name, gate);
        return gate;
    }

    @Test
    void aTeamHasItsOwnTopicsAndReadsWhereTheSelectorSendsIt() throws Exception {
        try (Admin alice = Admin.create(as("red-alice")); Admin bob = Admin.create(as("blue-bob"))) {
            alice.createTopics(List.of(new NewTopic("red-orders", Map.of(0, List.of(1, 2))))).all().get();
            refused(TopicAuthorizationException.class, create(bob, "red-other", 1));
            assertEquals(Set.of(), bob.listTopics().names().get());
        }
        Map<String, Object> writing = as("red-alice");
        // An idempotent producer needs a rule that allows some topic, and her rights come from none.
        writing.put("enable.idempotence", false);
        try (var producer = new KafkaProducer<>(writing, new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>("red-orders", "one")).get();
            refused(TopicAuthorizationException.class, producer.send(new ProducerRecord<>("blue-orders", "no")));
        }
        assertEquals("one", read("red-alice"));
        assertEquals("red-orders-0 User:alice SASL_PLAINTEXT", System.getProperty("acme.selected"));
        assertTrue(second.node().vitals().readings().all().entrySet().stream().anyMatch(each ->
                each.getKey().name().equals("BytesOutPerSec") && each.getValue().entrySet().stream().anyMatch(it ->
                        it.getKey().contains("red-orders") && ((Reading.Count) it.getValue()).count() > 0)));
        assertThrows(TopicAuthorizationException.class, () -> read("blue-bob"));
        assertTrue(counted("refusals", "Rules") > 0);
    }

    private static String read(String user) {
        try (var consumer = new KafkaConsumer<>(as(user), new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(new TopicPartition("red-orders", 0)));
            consumer.seek(new TopicPartition("red-orders", 0), 0);
            while (true) {
                for (var each : consumer.poll(Duration.ofMillis(100))) return each.value();
            }
        }
    }

    @Test
    void rulesAreThoseOfThePlugIn() throws Exception {
        var pattern = new ResourcePattern(ResourceType.TOPIC, "shared", PatternType.LITERAL);
        var allows = new AclBinding(pattern,
                new AccessControlEntry("User:x", "*", AclOperation.READ, AclPermissionType.ALLOW));
        var denies = new AclBinding(pattern,
                new AccessControlEntry("User:x", "*", AclOperation.READ, AclPermissionType.DENY));
        // One node, for this authorizer keeps its rules in memory.
        try (var lone = NodeServer.startDevelopment(settings("lone", "authorizer.class.name", "acme.teams.Teams$Rules",
                "principal.builder.class", "acme.teams.Teams$Builder", "node.id", "3"));
                Admin admin = Admin.create(Map.of("bootstrap.servers", lone.bootstrapServers()))) {
            var made = admin.createAcls(List.of(denies, allows)).values();
            made.get(allows).get();
            assertTrue(refused(InvalidRequestException.class, made.get(denies)).contains("only rules that allow"));
            assertEquals(List.of(allows), List.copyOf(admin.describeAcls(AclBindingFilter.ANY).values().get()));
            assertEquals(List.of(allows), List.copyOf(admin.deleteAcls(List.of(AclBindingFilter.ANY)).all().get()));
            assertEquals(List.of(), List.copyOf(admin.describeAcls(AclBindingFilter.ANY).values().get()));
        }
    }

    /// It is a quorum by itself.
    private static NodeServer launchController(int id) {
        var read = NodeSettings.development(settings("controller-" + id, "node.id", "" + id,
                "process.roles", "controller", "listeners", "CONTROLLER://127.0.0.1:0",
                "controller.quorum.bootstrap.servers", "127.0.0.1:0",
                "authorizer.class.name", "acme.teams.Teams$Rules",
                "principal.builder.class", "acme.teams.Teams$Builder"));
        NodeSettings alone = ((NodeSettings.Read.Good) read).node();
        var storage = new NodeStorage(alone);
        storage.format(first.node().clusterId(), storage.standalone(), List.of(), false);
        return NodeServer.launch(alone, "");
    }

    @Test
    void aControllerServesNobodyBeforeItsAuthorizerIsReady() throws Exception {
        CompletableFuture<Void> stage = gate("acme.stage.4");
        try (NodeServer alone = launchController(4); var client = new Socket()) {
            Endpoint at = alone.node().listeners().getFirst().bound();
            client.connect(new InetSocketAddress(at.host(), at.port()));
            // ApiVersions, in its first version and without a client id.
            client.getOutputStream().write(HexFormat.of().parseHex("0000000a" + "0012" + "0000" + "00000001" + "ffff"));
            client.setSoTimeout(200);
            assertThrows(SocketTimeoutException.class, client.getInputStream()::read);
            assertFalse(alone.node().ready().isDone());
            stage.complete(null);
            client.setSoTimeout(60_000);
            assertEquals(0, client.getInputStream().read());
            alone.awaitReady();
        }
    }

    @Test
    void anAuthorizerThatCannotStartEndsTheStartOfAController() {
        gate("acme.stage.5").completeExceptionally(new IOException("no rules today"));
        try (NodeServer alone = launchController(5)) {
            String said = assertThrows(SettingsRefused.class, alone::awaitReady).getMessage();
            assertTrue(said.contains("start failed: java.io.IOException: no rules today"), said);
        }
    }

    @Test
    void policiesRefuseInTheirOwnWordsAndSeeNothingOfTheNode() throws Exception {
        try (Admin alice = Admin.create(as("red-alice"))) {
            assertTrue(refused(PolicyViolationException.class, create(alice, "red-wide", 4))
                    .contains("4 partitions are too many"));
            assertTrue(refused(UnknownServerException.class,
                    create(alice, "red-bug", 1)).contains("The policy failed"));
            assertTrue(refused(PolicyViolationException.class, create(alice, "red-spy", 1))
                    .endsWith("sees [House, Logger, Admin]"));
            create(alice, "red-wide", 3).get();
            var change = new AlterConfigOp(new ConfigEntry("retention.ms", "-1"), AlterConfigOp.OpType.SET);
            assertTrue(refused(PolicyViolationException.class, alice.incrementalAlterConfigs(
                    Map.of(new ConfigResource(ConfigResource.Type.TOPIC, "red-wide"), List.of(change))).all())
                    .contains("TOPIC red-wide must end"));
        }
    }

    @Test
    void aPolicyThatWaitsHoldsUpNoOtherChange() throws Exception {
        CompletableFuture<Void> entered = gate("acme.entered");
        CompletableFuture<Void> release = gate("acme.release");
        try (Admin alice = Admin.create(as("red-alice"));
                Admin direct = Admin.create(Map.of("bootstrap.controllers", controller))) {
            create(alice, "red-short", 1).get();
            Future<Void> waiting = create(alice, "red-waits", 1);
            entered.get();
            var change = new AlterConfigOp(new ConfigEntry("retention.ms", "5000"), AlterConfigOp.OpType.SET);
            direct.incrementalAlterConfigs(
                    Map.of(new ConfigResource(ConfigResource.Type.TOPIC, "red-short"), List.of(change))).all().get();
            release.complete(null);
            waiting.get();
        } finally {
            release.complete(null);
        }
    }

    @Test
    void whatAPlugInThrowsIsANoAndIsCounted() throws Exception {
        try (Admin alice = Admin.create(as("red-alice")); Admin nobody = Admin.create(as("teamless"))) {
            refused(TopicAuthorizationException.class, alice.describeTopics(List.of("red-throws")).allTopicNames());
            assertTrue(refused(SaslAuthenticationException.class, nobody.listTopics().names())
                    .contains("principal.builder.class"));
            create(alice, "red-after", 1).get();
        }
        assertTrue(counted("failures-total", "authorizer.class.name") > 0);
    }

    @Test
    void aPlugInThatHangsMakesItsNodeUnhealthy() throws Exception {
        CompletableFuture<Void> release = gate("acme.release");
        try (Admin alice = Admin.create(as("red-alice"))) {
            alice.describeTopics(List.of("red-hangs"));
            try {
                await(() -> List.of(first, second).stream().flatMap(each -> each.node().vitals().ailments().stream())
                        .anyMatch(each -> each.contains("(authorizer.class.name) has not returned from authorize")));
            } finally {
                release.complete(null);
            }
        }
        await(() -> first.node().vitals().ailments().isEmpty() && second.node().vitals().ailments().isEmpty());
    }

    @Test
    void aTeamSharesItsQuota() throws Exception {
        try (Admin root = Admin.create(as("nodes-root")); Admin gus = Admin.create(as("green-gus"));
                Admin gil = Admin.create(as("green-gil"))) {
            root.alterClientQuotas(List.of(new ClientQuotaAlteration(new ClientQuotaEntity(Map.of("user", "green")),
                    List.of(new ClientQuotaAlteration.Op("controller_mutation_rate", 0.001))))).all().get();
            // The plug-in hears of a quota a moment later; the first topic after that passes, and makes the debt.
            for (int i = 0; counted("tokens", "green") >= 0; i++) create(gus, "green-" + i, 1).get();
            refused(ThrottlingQuotaExceededException.class, create(gil, "green-more", 1));
        }
    }

    @Test
    void reportersGetTheMetricsOfTheirNode() throws Exception {
        await(() -> System.getProperty("acme.reported.2") != null);
        assertEquals("KafkaServer true", System.getProperty("acme.reported.2"));
    }

    @Test
    void aPlugInMayBringApachesInsides() throws Exception {
        try (var lone = NodeServer.startDevelopment(settings("heir", "principal.builder.class", "acme.heir.Heir",
                "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "super.users", "User:heir-of-ANONYMOUS"));
                Admin admin = Admin.create(Map.of("bootstrap.servers", lone.bootstrapServers()))) {
            create(admin, "mine", 1).get();
        }
    }

    @Test
    void aSlowAuthorizerGetsKafkasContextAndBlocksNoEventLoop() throws Exception {
        CompletableFuture<Void> entered = gate("acme.entered");
        CompletableFuture<Void> release = gate("acme.release");
        try (var lone = NodeServer.startDevelopment(settings("agent", "authorizer.class.name", "acme.heir.Agent",
                "moldau.loops", "1"));
                Admin waiting = Admin.create(Map.of("bootstrap.servers", lone.bootstrapServers(), "client.id", "me"));
                Admin other = Admin.create(Map.of("bootstrap.servers", lone.bootstrapServers()))) {
            Future<Void> slow = waiting.deleteTopics(List.of("slow")).all();
            try {
                entered.get();
                assertEquals("/127.0.0.1 me DELETE_TOPICS PLAINTEXT moldau-java User:ANONYMOUS",
                        System.getProperty("acme.context"));
                create(other, "quick", 1).get();
                create(other, "hidden", 1).get();
                System.setProperty("acme.denied", "hidden");
                assertEquals(Set.of("quick"), other.listTopics().names().get());
                writeAndReadUntilDenied(Map.of("bootstrap.servers", lone.bootstrapServers(), "batch.size", 100));
                assertFalse(slow.isDone());
            } finally {
                release.complete(null);
            }
            refused(UnknownTopicOrPartitionException.class, slow);
            assertNull(System.getProperty("acme.blocked"));
        }
    }

    @Test
    void aShareSessionIsAuthorizedOffTheEventLoops() throws Exception {
        try (var lone = NodeServer.startDevelopment(settings("queue", "authorizer.class.name", "acme.heir.Agent",
                "auto.create.topics.enable", "true"))) {
            Map<String, Object> client = Map.of("bootstrap.servers", lone.bootstrapServers(), "group.id", "workers");
            try (var producer = new KafkaProducer<>(client, new StringSerializer(), new StringSerializer());
                    var worker = new KafkaShareConsumer<>(client, new StringDeserializer(), new StringDeserializer())) {
                producer.send(new ProducerRecord<>("jobs", "job")).get();
                worker.subscribe(List.of("jobs"));
                for (int done = 0; done < 30; worker.commitSync()) {
                    producer.send(new ProducerRecord<>("jobs", "job")).get();
                    done += worker.poll(Duration.ofMillis(100)).count();
                }
            }
            assertNull(System.getProperty("acme.blocked"));
        }
    }

    @Test
    void theInternalTopicsOfAStreamsGroupAreAuthorizedOffTheEventLoops() throws Exception {
        var counts = StreamsGroupHeartbeatRequest.Subtopology.DEFAULT.withSubtopologyId("0")
                .withSourceTopics(List.of("clicks"))
                .withStateChangelogTopics(List.of(StreamsGroupHeartbeatRequest.TopicInfo.DEFAULT.withName("counts")));
        var beat = StreamsGroupHeartbeatRequest.DEFAULT.withGroupId("counter").withMemberId("member");
        var join = beat.withTopology(new StreamsGroupHeartbeatRequest.Topology(0, List.of(counts)))
                .withRebalanceTimeoutMs(1_000).withActiveTasks(List.of()).withStandbyTasks(List.of())
                .withWarmupTasks(List.of());
        try (var lone = NodeServer.startDevelopment(settings("streams", "authorizer.class.name", "acme.heir.Agent"));
                Admin admin = Admin.create(Map.of("bootstrap.servers", lone.bootstrapServers()));
                var member = new Links(List.of(listener(lone, "PLAINTEXT")), "member", 60_000)) {
            create(admin, "clicks", 1).get();
            new ClusterAdmin(member).groups().coordinator("counter");
            System.setProperty("acme.frozen", "true");
            StreamsGroupHeartbeatResponse answer = heartbeat(member, join);
            assertTrue(answer.status().toString().contains("is not authorized to create counts"), answer.toString());
            assertEquals(Set.of("clicks"), admin.listTopics().names().get());

            // Later heartbeats have no topology, so the connection must remember which topics are missing.
            System.clearProperty("acme.frozen");
            while (!admin.listTopics().names().get().contains("counts")) {
                answer = heartbeat(member, beat.withMemberEpoch(answer.memberEpoch()));
                assertEquals(Errors.NONE, answer.errorCode());
            }
            assertNull(System.getProperty("acme.blocked"));
        } finally {
            System.clearProperty("acme.frozen");
        }
    }

    private static StreamsGroupHeartbeatResponse heartbeat(Links member, StreamsGroupHeartbeatRequest request) {
        while (true) {
            var found = new ClusterAdmin(member).groups().coordinator(request.groupId());
            var coordinator = new Endpoint(found.host(), found.port());
            var answer = (StreamsGroupHeartbeatResponse) member.await(member.ask(coordinator, request));
            if (!Errors.retriable(answer.errorCode())) return answer;
            member.pause();
        }
    }

    /// Pipelined requests keep their order, and a fetch session is authorized again for each request.
    private static void writeAndReadUntilDenied(Map<String, Object> settings) {
        List<String> written = IntStream.range(0, 200).mapToObj(Integer::toString).toList();
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            written.forEach(each -> producer.send(new ProducerRecord<>("quick", each)));
        }
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(new TopicPartition("quick", 0)));
            consumer.seek(new TopicPartition("quick", 0), 0);
            var read = new ArrayList<String>();
            while (read.size() < written.size()) {
                consumer.poll(Duration.ofMillis(100)).forEach(each -> read.add(each.value()));
            }
            assertEquals(written, read);
            System.setProperty("acme.denied", "quick");
            assertThrows(TopicAuthorizationException.class, () -> consumer.poll(Duration.ofMinutes(1)));
        }
    }

    private static void assertNoStart(String words, String... settings) {
        String said = assertThrows(SettingsRefused.class,
                () -> NodeServer.startDevelopment(settings("never", settings)).close())
                .getMessage();
        assertTrue(said.contains(words), said);
    }

    @Test
    void whatCannotBeHadStopsTheStartInPlainWords() throws IOException {
        String policy = "create.topic.policy.class.name";
        assertNoStart(policy + " names acme.Nowhere, but no plug-in in " + folder
                + " has this class. The plug-ins are: heir, house.jar, teams.", policy, "acme.Nowhere");
        assertNoStart("no plug-in in", policy, "java.lang.String");
        assertNoStart("does not implement org.apache.kafka.server.policy.CreateTopicPolicy", policy,
                "acme.house.House$Configs");
        assertNoStart("configure failed: java.lang.NumberFormatException", policy, "acme.house.House$Topics");
        assertNoStart("it needs the class acme.teams.Teams", policy, "acme.house.House$Needy");
        assertNoStart("no plug-in in", "listener.name.plaintext.principal.builder.class", "acme.Nowhere");
        assertNoStart("which is not a directory", "moldau.plugins", dir.resolve("nowhere").toString());
        assertNoStart("loads plug-ins only if moldau.plugins", "moldau.plugins", "", "authorizer.class.name",
                "acme.teams.Teams$Rules");

        Path other = Files.createDirectory(dir.resolve("other"));
        Files.copy(folder.resolve("house.jar"), other.resolve("house-1.jar"));
        Files.copy(folder.resolve("house.jar"), other.resolve("house-2.jar"));
        assertNoStart("has this class: house-1.jar, house-2.jar. Keep one.", "moldau.plugins", other.toString(),
                policy, "acme.house.House$Topics");
        Files.writeString(other.resolve("house-2.jar"), "<html>404</html>");
        assertNoStart("house-2.jar cannot be read as a jar", "moldau.plugins", other.toString());
    }
}
