package moldau.cli.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import moldau.base.failure.Exit;
import moldau.base.tls.Authority;
import moldau.cli.Said;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.server.NodeServer;
import moldau.wire.Errors;
import moldau.wire.message.DescribeClusterRequest;
import moldau.wire.message.DescribeClusterResponse;
import moldau.wire.sasl.Jaas;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// `moldau apply` against a node in this process, whose default retention is two days.
@Tag("long")
@Tag("services")
@Timeout(180)
class ApplyTest {
    private static final String NO_CHANGES = "no changes\n";
    private static final String ENABLED = "errors.deadletterqueue.group.enable: true";
    private static final String SHOP = "users: {shop: {password: {env: SHOP_PASSWORD}}}\n";
    private static final String ACTING = "acls: [{principal: %s, allow: cluster-action, cluster: kafka-cluster}]";
    private static final String LOSS = "--allow-data-loss";

    private final Map<String, String> variables = new HashMap<>(Map.of("SHOP_PASSWORD", "pä\"ss word"));
    private final Map<String, String> moreSettings = new HashMap<>();
    @TempDir
    Path directory;
    private NodeServer server;

    @BeforeEach
    void start() throws IOException {
        var settings = new HashMap<>(Map.of(
                "listeners", "PLAINTEXT://127.0.0.1:0,SASL_PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:0",
                "listener.security.protocol.map",
                "PLAINTEXT:PLAINTEXT,SASL_PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT",
                "sasl.enabled.mechanisms", "SCRAM-SHA-512", "moldau.http.listeners", "http://127.0.0.1:0",
                "log.dirs", Files.createTempDirectory(directory, "data").toString(), "moldau.durability", "replicated",
                "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "super.users", "User:ANONYMOUS", "offsets.topic.num.partitions", "1", "log.retention.hours", "48"));
        settings.putAll(moreSettings);
        server = NodeServer.startDevelopment(settings);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private Said moldau(String input, String line) {
        return Said.of(input, List.of((line + " -b " + server.bootstrapServers()).split(" +")), variables);
    }

    private Said apply(String file, String... options) {
        return moldau(file, "apply - " + String.join(" ", options));
    }

    private String saslAddress() {
        return server.node().listeners().stream().filter(each -> each.name().startsWith("SASL")).findFirst()
                .orElseThrow().bound().toString();
    }

    private String loginOfShop() {
        return new Jaas.Entry("org.apache.kafka.common.security.scram.ScramLoginModule",
                Map.of("username", "shop", "password", variables.get("SHOP_PASSWORD"))).text();
    }

    private Said applyAsShop(String file, String... options) {
        var words = new ArrayList<>(List.of("apply", "-", "-b", saslAddress(), "-X", "security.protocol=SASL_PLAINTEXT",
                "-X", "sasl.mechanism=SCRAM-SHA-512", "-X", "sasl.jaas.config=" + loginOfShop()));
        words.addAll(List.of(options));
        return Said.of(file, words, variables);
    }

    private static String ok(Said said) {
        assertEquals(Exit.OK, said.exit(), said.toString());
        return said.out();
    }

    private String export() {
        return ok(moldau("", "apply --export"));
    }

    private void assertRefused(String message, Supplier<Said> run) {
        String before = export();
        Said said = run.get();
        assertTrue(said.exit() != Exit.OK && said.err().contains(message), message + " in " + said);
        assertEquals(before, export());
    }

    private static String ofGuide(String language) throws IOException {
        return Files.readString(Path.of("../../docs/operate/apply.md")).split("```" + language + "\n")[1]
                .split("```")[0];
    }

    @Test
    void theGuidesFileIsAppliedOnce() throws IOException {
        String file = ofGuide("yaml");
        String empty = export();
        assertEquals(ofGuide("text").replace("made", "planned, none made"), ok(apply(file, "--dry-run")));
        assertEquals(empty, export());
        assertEquals(ofGuide("text"), ok(apply(file)));
        assertEquals(NO_CHANGES, ok(apply(file)));
        assertEquals(NO_CHANGES, ok(apply(export(), "--prune")));

        variables.put("SHOP_PASSWORD", "another");
        assertEquals("~ user shop: SCRAM-SHA-512 password\n1 change made\n", ok(apply(file)));
        assertEquals(NO_CHANGES, ok(applyAsShop("topics: {}")));

        Files.writeString(directory.resolve("secret"), "\uFEFFanother\r\n");
        Path saved = Files.writeString(directory.resolve("windows.yaml"),
                file.replace("env: SHOP_PASSWORD", "file: secret").replace("\n", "\r\n"), StandardCharsets.UTF_16);
        assertEquals(NO_CHANGES, ok(moldau("", "apply " + saved)));
        assertRefused("already exists", () -> moldau("", "apply --export " + saved));
        Files.writeString(directory.resolve("secret"), "Zoë\n", StandardCharsets.ISO_8859_1);
        assertRefused("secret cannot be read: line 1 is not valid UTF-8", () -> moldau("", "apply " + saved));
        Files.writeString(saved, "# für Köln\ntopics: {}", StandardCharsets.ISO_8859_1);
        assertRefused("windows.yaml cannot be read: it is not valid UTF-8", () -> moldau("", "apply " + saved));
    }

    @Test
    void runsOfOneFileCanOverlap() throws Exception {
        String first = ofGuide("yaml");
        for (String file : List.of(first, first.replace("partitions: 6", "partitions: 9"))) {
            try (var pool = Executors.newCachedThreadPool()) {
                Callable<Said> run = () -> apply(file);
                for (Future<Said> each : pool.invokeAll(Collections.nCopies(4, run))) ok(each.get());
            }
            assertEquals(NO_CHANGES, ok(apply(file)));
        }
    }

    @Test
    void aFileThatTheClusterWouldRefuseChangesNothing() {
        ok(apply("topics: {old: {partitions: 2}}"));
        Map.of("topics: {b: {replicas: 3}}", "", "topics: {old: {partitions: 1}}", "topic old has 2 partitions",
                "topics: {old: {replicas: 2}}", "topic old has a replication factor of 1",
                "topics: {b: {settings: {retension.ms: 1}}}", "topics have no setting",
                "topics: {old: {settings: {remote.storage.enable: true}}}", "",
                "users: {bob: }", "user bob gets a new credential",
                "quotas: [{ip: 10.0.0.1, producer_byte_rate: 5}]", "",
                "acls: [{principal: 'user:a', deny: all, topic: a}]", "this ACL matches no client",
                "schemas: {subjects: {a: {versions: [schema: '\"nothing\"']}}}", "invalid AVRO",
                "schemas: {subjects: {a: {versions: [schema: '\"int\"', schema: '\"string\"']}}}", "the schema is inc")
                .forEach((wrong, message) -> assertRefused("line 2: " + message,
                        () -> apply("groups: {g: {settings: {share.auto.offset.reset: earliest}}}\n" + wrong)));
        assertRefused("line 4: ", () -> apply("groups:\n g:\n  settings:\n   share.session.timeout.ms: 999999999"));
    }

    @Test
    void aNameThatOnlyLooksLikeAPatternGetsAWarning() {
        String acl = "acls: [{principal: a, deny: read, %s}]";

        for (String each : List.of("topic: '*.pii'", "topic: 'a, b'", "topic: 'hr*', pattern: literal",
                "topic: '*', pattern: prefixed", "topic: 'a*b*'", "group: 'team-*-audit'")) {
            Said said = apply(acl.formatted(each), "--dry-run");
            assertTrue(said.exit() == Exit.OK && said.err().contains("line 1: this ACL matches"), said.toString());
        }
        for (String each : List.of("topic: '*'", "topic: 'hr.*'", "group: 'my group'", "user: 'User:CN=a,O=b'")) {
            Said said = apply(acl.formatted(each), "--dry-run");
            assertFalse(said.err().contains("this ACL matches"), said.toString());
        }
    }

    @Test
    void aSettingThatCanDeleteDataNeedsTheFlag() {
        List<String> rows = """
                topics | retention.ms: 3d | retention.ms: 1d | loss
                topics | retention.ms: forever | retention.ms: 999d | loss
                topics | retention.ms: 3d | | loss
                topics | retention.ms: 1d | | safe
                topics | | retention.ms: 1d | loss
                topics | | retention.ms: 3d | safe
                topics | | retention.bytes: 1000000 | loss
                topics | retention.bytes: 1000000 | | safe
                topics | | cleanup.policy: [compact, delete] | loss
                topics | cleanup.policy: compact | | loss
                topics | cleanup.policy: [] | | loss
                topics | cleanup.policy: 'compact, delete' | cleanup.policy: compact | safe
                topics | cleanup.policy: compact, min.compaction.lag.ms: 1h | cleanup.policy: compact | loss
                topics | | unclean.leader.election.enable: True | loss
                topics | moldau.durability: fsync | min.cleanable.dirty.ratio: 0.50 | safe
                groups | moldau.share.order.by.key: true | moldau.share.ttl.ms: 1h | loss
                groups | moldau.share.ttl.ms: 1h | | safe
                groups | share.delivery.count.limit: 9 | | loss
                groups | errors.deadletterqueue.topic.name: dlq.a | | safe
                groups | errors.deadletterqueue.topic.name: dlq.a | errors.deadletterqueue.topic.name: '' | loss
                """.lines().toList();
        for (int i = 0; i < rows.size(); i++) {
            String[] row = rows.get(i).split("\\|");
            String form = row[0] + ": {n" + i + ": {settings: {%s}}}";
            String after = form.formatted(row[2]);
            ok(apply(form.formatted(row[1])));
            boolean isLoss = row[3].contains("loss");
            if (isLoss) assertRefused("WOULD_DELETE_DATA", () -> apply(after));
            assertNotEquals(NO_CHANGES, ok(apply(after, isLoss ? LOSS : "")), after);
            assertEquals(NO_CHANGES, ok(apply(after)), after);
        }
    }

    @Test
    void onlyPruningDeletesAndOnlyInTheSectionsOfTheFile() throws IOException {
        String empty = export();
        ok(apply(ofGuide("yaml")));
        assertEquals(NO_CHANGES, ok(apply(empty, LOSS)));
        assertEquals(NO_CHANGES, ok(apply("topics:\nacls:\nschemas: {subjects: }", "--prune", LOSS)));
        assertRefused("topic orders is not listed", () -> apply(empty, "--prune"));
        assertEquals("- quota of user shop: producer_byte_rate\n1 change made\n", ok(apply("quotas: []", "--prune")));
        ok(apply(empty, "--prune", LOSS));
        assertEquals(empty, export());
        assertTrue(ok(moldau("", "schema get --id 1")).contains("Order"));
        ok(apply(ofGuide("yaml")));
    }

    @Test
    void pruningSparesTheTopicsOfStreamsConnectAndWarnings() throws IOException {
        stop();
        moreSettings.put("moldau.warnings.topic", "alerts");
        start();
        ok(apply("topics: {alerts: , shop-totals-changelog: , shop-by-day-repartition: , etl-configs: , etl-offsets: ,"
                + " etl-statuses: , order-status: }"));
        Said pruned = apply("topics: {etl-offsets: }", "--prune", LOSS);
        assertEquals("- topic order-status\n1 change made\n", ok(pruned));
        assertTrue(pruned.err().contains("shop-totals-changelog is not pruned"), pruned.err());
    }

    @Test
    void aDeadLetterTopicWithoutTheBrokersPrefixIsSetWithAWarning() throws IOException {
        String file = "groups: {workers: {settings: {errors.deadletterqueue.topic.name: jobs-dlq}}}";
        Said said = apply(file);
        assertTrue(ok(said).contains("1 change made") && said.err().contains("not begin with 'dlq.'"), said.toString());
        stop();
        moreSettings.put("errors.deadletterqueue.topic.name.prefix", "jobs-");
        start();
        assertEquals("", apply(file + "\ntopics: {jobs-dlq: {settings: {" + ENABLED + "}}}").err());
    }

    @Test
    void aFileTouchesOnlyWhatItOwns() {
        String owns = "owns: {prefixes: TEAM., principals: [TEAM-*]}\n";
        List<String> sections = """
                topics: {TEAM.orders: }
                groups: {TEAM.workers: {settings: {share.auto.offset.reset: earliest}}}
                schemas: {subjects: {TEAM.orders-value: {versions: [schema: '"int"']}}}
                users: {TEAM-app: {password: {env: SHOP_PASSWORD}}}
                quotas: [{user: TEAM-app, producer_byte_rate: 1MB}, {client-id: TEAM.web, producer_byte_rate: 1MB}]
                acls: [{principal: bob, allow: read, topic: TEAM.*}, {principal: shop-app, allow: read, topic: TEAM.a}]
                """.lines().toList();
        String file = owns + String.join("\n", sections);
        ok(apply(file.replace("TEAM", "billing")));
        String ofBilling = export();
        ok(apply(file.replace("TEAM", "shop"), "--prune"));
        String ofShop = owns.replace("TEAM", "shop");
        for (String each : sections) assertRefused("outside of", () -> apply(ofShop + each.replace("TEAM", "billing")));
        assertRefused("outside of", () -> apply(ofShop + "schemas: {compatibility: none}"));
        for (String each : List.of("", "{prefixes: []}", "{prefixes: ''}", "{principals: '*'}")) {
            assertRefused("line 1", () -> apply("owns: " + each + "\nacls: []", "--prune"));
        }
        assertTrue(apply("acls: []", "--prune", "--dry-run").err().contains("give each the section owns"));

        ok(apply(ofShop + "topics: {}\ngroups: {}\nschemas: {subjects: {}}\nusers: {}\nquotas: []\nacls: []",
                "--prune", LOSS));
        assertEquals(ofBilling, export());
    }

    @Test
    void aTopicThatIsOnlyNamedKeepsItsSettingsIfTheFileSaysWhatItOwns() {
        ok(apply("topics: {orders: {settings: {max.message.bytes: 5000}}}"));
        assertEquals(NO_CHANGES, ok(apply("owns: {prefixes: orders}\ntopics: {orders: }")));
        Said reset = apply("topics: {orders: }");
        assertTrue(ok(reset).endsWith("1 change made\n") && reset.err().contains("loses its settings"), reset.err());
    }

    @Test
    void pruningSparesMirrorMakerJournalsAndTheSchemasOfSparedTopics() {
        ok(apply("""
                topics: {east.checkpoints.internal: , mm2-offset-syncs.west.internal: , east.heartbeats: ,
                  shop.replays: , _replays: {settings: {cleanup.policy: compact}}, app-sums-changelog: }
                schemas:
                  subjects:
                    old-value: {versions: [schema: '"int"']}
                    part: {versions: [schema: '{"type": "fixed", "name": "Part", "size": 1}']}
                    app-sums-changelog-value:
                      versions: [{schema: '["Part"]', references: [{name: Part, subject: part, version: 1}]}]
                """));
        assertEquals("- subject old-value\n1 change made\n",
                ok(apply("topics: {}\nschemas: {subjects: {}}", "--prune", LOSS)));
        assertRefused("compact", () -> apply("topics: {_replays: }"));
    }

    @Test
    void thePlanIsCheckedAsAWhole() {
        String file = "groups: {workers: {settings: {errors.deadletterqueue.topic.name: %s}}}\n"
                + "topics: {dlq.jobs: {settings: {%s}}}";
        assertTrue(apply(file.formatted("dlq.jobs", ""), "--dry-run").err().contains("cannot become dead letters"));
        assertEquals("", apply(file.formatted("dlq.jobs", ENABLED)).err());
        assertRefused("does not begin with 'dlq.'", () -> apply(file.formatted("dql.jobs", ENABLED)));
        assertEquals("", apply(file.formatted("dlq.created", ENABLED), "--dry-run").err());
        assertRefused("workers writes its dead letters to dlq.jobs", () -> apply("topics: {}", "--prune"));
        assertTrue(apply("topics: {a: {settings: {min.insync.replicas: 2}}}").err().contains("cannot be met"));
    }

    @Test
    void theLastAdministratorKeepsTheAcl() {
        String acl = "acls: [{principal: %s, allow: %s, cluster: kafka-cluster}]";
        ok(apply(SHOP + acl.formatted("shop", "alter")));
        assertRefused("leave anybody Alter", () -> applyAsShop("acls: []", "--prune"));
        assertRefused("leave anybody Alter", () -> applyAsShop(acl.replace("allow", "deny").formatted("'*'", "all")));
        ok(applyAsShop(acl.formatted("successor", "all"), "--prune"));
        ok(apply(acl.formatted("ANONYMOUS", "cluster-action"), "--prune"));
        // The nodes need no ACL, because they are super users.
        ok(apply("acls: []", "--prune"));
    }

    @Test
    void anAdministratorMayLeaveIfASuperUserStays() throws IOException {
        restartAsUserNode("User:ANONYMOUS;User:node;User:root");
        ok(apply(SHOP + "acls: [{principal: shop, allow: all, cluster: kafka-cluster}]"));
        ok(applyAsShop("acls: []", "--prune"));
    }

    @Test
    void onlyTheNodesKeepClusterAction() throws IOException {
        restartAsUserNode("User:ANONYMOUS");
        ok(apply(ACTING.formatted("former")));
        ok(apply(ACTING.formatted("node"), "--prune"));
        assertRefused("User:node would lose ClusterAction", () -> apply("acls: []", "--prune"));
        ok(apply(ACTING.formatted("'*'"), "--prune"));
        assertRefused("User:node would lose", () -> apply(ACTING.replace("allow", "deny").formatted("node")));
    }

    @Test
    void nodesAreRecognizedByTheirCertificates() throws IOException {
        var authority = new Authority("CN=ca");
        Path keys = Files.writeString(directory.resolve("node.pem"),
                authority.issue(Authority.Spec.of("CN=Node", "127.0.0.1")).bothPem());
        stop();
        moreSettings.putAll(Map.of("listeners", "PLAINTEXT://127.0.0.1:0,SSL://127.0.0.1:0,CONTROLLER://127.0.0.1:0",
                "listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,SSL:SSL,CONTROLLER:PLAINTEXT",
                "inter.broker.listener.name", "SSL", "ssl.client.auth", "required",
                "ssl.keystore.type", "PEM", "ssl.keystore.location", keys.toString(),
                "ssl.truststore.type", "PEM", "ssl.truststore.certificates", authority.pem(),
                "ssl.principal.mapping.rules", "RULE:^CN=(.+)$/$1/L"));
        start();
        ok(apply(ACTING.formatted("former")));
        ok(apply(ACTING.formatted("node"), "--prune"));
        assertRefused("User:node would lose ClusterAction", () -> apply("acls: []", "--prune"));
    }

    @Test
    void theNodesUsersAreNamedOnlyToAdministrators() {
        ok(apply(SHOP + "acls: [{principal: shop, allow: [describe, describe-configs], cluster: kafka-cluster}]"));
        try (ClusterAdmin shop =
                ClusterAdmin.open(Map.of("bootstrap.servers", saslAddress(), "security.protocol", "SASL_PLAINTEXT",
                "sasl.mechanism", "SCRAM-SHA-512", "sasl.jaas.config", loginOfShop()))) {
            var response = shop.links().askAny(
                    DescribeClusterRequest.DEFAULT.withIncludeOwnAccess(true), DescribeClusterResponse.class);
            assertEquals(DescribeClusterResponse.DEFAULT.withErrorCode(Errors.CLUSTER_AUTHORIZATION_FAILED), response);
        }
        ok(apply(ACTING.formatted("ANONYMOUS")));
        Said review = applyAsShop("acls: []", "--prune", "--dry-run");
        assertTrue(ok(review).contains("planned") && review.err().contains("if that is their principal"), review.err());
    }

    private void restartAsUserNode(String superUsers) throws IOException {
        stop();
        moreSettings.putAll(Map.of("inter.broker.listener.name", "SASL_PLAINTEXT",
                "sasl.mechanism.inter.broker.protocol", "SCRAM-SHA-512", "super.users", superUsers,
                "listener.name.sasl_plaintext.scram-sha-512.sasl.jaas.config",
                "org.apache.kafka.common.security.scram.ScramLoginModule required username=node password=secret;"));
        start();
    }

    @Test
    void theUserOfTheNodesIsNotPruned() throws IOException {
        restartAsUserNode("User:ANONYMOUS;User:node");
        variables.put("SHOP_PASSWORD", "secret");
        ok(apply(SHOP.replace("shop", "node")));
        // By their ACLs, the node looks like an application, and the application like a super user.
        ok(apply(SHOP + "acls: [{principal: node, allow: read, topic: a}]"));
        assertRefused("the nodes log in", () -> apply(SHOP, "--prune", LOSS));
        assertEquals("- user shop: SCRAM-SHA-512\n1 change made\n", ok(apply("users: {node: }", "--prune", LOSS)));
    }

    @Test
    void settingsOfAnOldClusterAreIgnoredOrReplaced() {
        String file = "topics: {old: {settings: {message.format.version: 2.8-IV1, message.downconversion.enable: false,"
                + " message.timestamp.difference.max.ms: 5000}}}";
        Said said = apply(file);
        assertEquals("+ topic old: message.timestamp.after.max.ms 5000, message.timestamp.before.max.ms 5000\n"
                + "1 change made\n", ok(said));
        assertEquals(3, said.err().lines().count(), said.err());
        assertEquals(NO_CHANGES, ok(apply(file)));
    }

    @Test
    void aMissingPermissionIsFoundBeforeTheFirstChange() {
        String user = "users: {shop: {password: {env: SHOP_PASSWORD}}}\n";
        ok(apply(user + "acls: [{principal: shop, allow: all, topic: '*'},"
                + " {principal: shop, allow: describe, cluster: kafka-cluster}]"));
        assertRefused("Alter on the cluster",
                () -> applyAsShop("topics: {a: }\nacls: [{principal: b, allow: all, topic: a}]"));
        assertRefused("logs in with it", () -> applyAsShop("users: {}", "--prune", LOSS));
        assertEquals(NO_CHANGES, ok(applyAsShop(user)));
        ok(applyAsShop("topics: {a: {settings: {retention.ms: 1h}}}"));
        assertRefused("WOULD_DELETE_DATA", () -> applyAsShop("topics: {a: {settings: {}}}"));
    }

    @Test
    void aNewSubjectTakesAHistoryThatChangesMeanings() {
        String time = "{type: avro, schema: '{\"type\":\"long\",\"logicalType\":\"timestamp-%s\"}'}";
        String file = "schemas: {subjects: {%s: {versions: [" + time.formatted("millis") + ", %s]}}}";

        ok(apply(file.formatted("times", time.formatted("micros"))));

        assertRefused("would be read as", () -> apply(file.formatted("times", time.formatted("nanos"))));
        assertRefused("incompatible", () -> apply(file.formatted("other", "schema: '\"string\"'")));
    }

    @Test
    void aRegistryWithAHistoryIsRebuiltFromItsExport() throws IOException {
        String record = "{\"type\":\"record\",\"name\":\"%s\",\"fields\":[{\"name\":\"a\",\"type\":\"%s\"}]}";
        ok(moldau("", "schema config part --compatibility none"));
        for (String type : List.of("int", "string", "boolean")) {
            ok(moldau(record.formatted("Part", type), "schema add part -"));
        }
        ok(moldau(record.formatted("Order", "Part"), "schema add order - --ref Part=part@3"));
        ok(moldau("", "schema delete part --version 1 --yes"));
        ok(moldau("", "schema config part --compatibility full"));
        ok(moldau("", "schema config times --compatibility none"));
        for (String unit : List.of("millis", "micros", "nanos")) {
            ok(moldau("{\"type\":\"long\",\"logicalType\":\"timestamp-" + unit + "\"}",
                    "schema add times - --type avro"));
        }
        ok(moldau("", "schema config times --compatibility backward_transitive"));
        ok(moldau("syntax = \"proto3\";\nmessage A { string a = 1; }", "schema add :.shop:a -"));
        ok(moldau("", "schema config :.shop: --compatibility forward"));
        ok(apply("schemas: {subjects: {j: {versions: [{type: json, schema: '{}'},"
                + " {type: json, schema: '{}', metadata: '{\"properties\": {\"owner\": \"me\"}}'}]}}}"));
        String exported = export();
        assertEquals(NO_CHANGES, ok(apply(exported, "--prune")));

        stop();
        start();
        ok(apply(exported, "--registry", server.consoleAddress().orElseThrow()));
        assertEquals(exported, export());
        assertEquals(NO_CHANGES, ok(apply(exported)));
        assertTrue(ok(moldau("", "schema ls order -o json")).contains("\"subject\":\"part\",\"version\":2"));
        assertRefused("references", () -> apply("schemas: {subjects: {order: }}", "--prune", LOSS));
        ok(apply("schemas: {subjects: {n: {compatibility: none, versions: [schema: '\"long\"']}}}", "--prune", LOSS));
        assertRefused("would become its latest",
                () -> apply("schemas: {subjects: {n: {versions: [schema: '\"int\"', schema: '\"long\"']}}}"));
    }
}
