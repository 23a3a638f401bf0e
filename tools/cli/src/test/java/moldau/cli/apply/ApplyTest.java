package moldau.cli.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;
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
import moldau.cli.Said;
import moldau.cli.terminal.Exit;
import moldau.server.Server;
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
    private static final String LOSS = "--allow-data-loss";

    private final Map<String, String> variables = new HashMap<>(Map.of("SHOP_PASSWORD", "pä\"ss word"));
    private final Map<String, String> moreSettings = new HashMap<>();
    @TempDir
    Path directory;
    private Server server;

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
        server = Server.startDevelopment(settings);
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

    private Said applyAsShop(String file, String... options) {
        var words = new ArrayList<>(List.of("apply", "-", "-b", server.node().listeners().stream()
                        .filter(each -> each.name().startsWith("SASL")).findFirst().orElseThrow().bound().toString(),
                "-X", "security.protocol=SASL_PLAINTEXT", "-X", "sasl.mechanism=SCRAM-SHA-512",
                "-X", "sasl.jaas.config=" + new Jaas.Entry("org.apache.kafka.common.security.scram.ScramLoginModule",
                        Map.of("username", "shop", "password", variables.get("SHOP_PASSWORD"))).text()));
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
                groups | errors.deadletterqueue.topic.name: dlq.a | | loss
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
        assertEquals("", apply(file).err());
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
        assertRefused("WOULD_DELETE_DATA", () -> applyAsShop("topics: {a: }"));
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
