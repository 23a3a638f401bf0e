package moldau.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import moldau.base.failure.Exit;
import moldau.records.key.KeyPartitioner;
import moldau.server.Server;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The command, the REST proxy and the console work on topics that other clients have filled.
@Timeout(180)
class KeysOfOthersTest {
    private static final int PARTITIONS = 6;

    private static Path directory;
    private static Server server;
    private static String console;
    private static String proxy;

    @BeforeAll
    static void start(@TempDir Path home) {
        directory = home;
        server = Server.startDevelopment(Map.of("listeners", "PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:0",
                "log.dirs", home.resolve("data").toString(), "moldau.durability", "replicated",
                "moldau.http.listeners", "http://127.0.0.1:0", "moldau.rest.listeners", "http://127.0.0.1:0"));
        console = server.consoleAddress().orElseThrow();
        proxy = server.restAddress().orElseThrow();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @Test
    void everyWriterFollowsTheHashOfTheTopicsKeysAndSaysSo() throws Exception {
        for (KeyPartitioner each : List.of(KeyPartitioner.LIBRDKAFKA, KeyPartitioner.SARAMA)) {
            String topic = "by-" + each;
            create(topic);
            fill(topic, each, 100);

            Said lines = say(keys(20, "new"), "produce", topic, "-f", "%k %v\\n");
            Said rows = say("id,n\nk1,1\nk2,2\nk3,3\n", "produce", topic, "--csv", "--key-column", "id");
            var posted = post(proxy + "/topics/" + topic + "?key_field=id", "{\"id\":\"k4\"}\n{\"id\":\"k5\"}");
            var sent = post(console + "/api/topics/" + topic + "/records", "{\"key\":\"k6\",\"value\":\"x\"}");

            assertEquals(List.of(), misplaced(topic, each));
            for (String said : List.of(lines.err(), rows.err(), notice(posted), sent.body())) {
                assertTrue(said.contains("partitioner '" + each + "'"), said);
            }
        }
    }

    @Test
    void aFewKeysKeepTheirPartitions() throws Exception {
        say("", "topic", "create", "flags", "-p", "" + PARTITIONS, "--compact");
        fill("flags", KeyPartitioner.LIBRDKAFKA, 2);
        create("sparse");
        say("0 k0 v\n0 k1 v\n5 k2 v\n5 k3 v\n", "produce", "sparse", "-f", "%p %k %v\\n");

        for (String topic : List.of("flags", "sparse")) {
            List<String> before = places(topic);
            say(keys(2, "new"), "produce", topic, "-f", "%k %v\\n");
            assertEquals(200, post(proxy + "/topics/" + topic + "?key=k0", "1").statusCode());
            post(console + "/api/topics/" + topic + "/records", "{\"key\":\"k1\",\"value\":\"x\"}");

            assertEquals(before, places(topic));
        }
    }

    @Test
    void everyWriterRefusesAValueForACompactedTopicThatNoHashExplains() throws Exception {
        say("", "topic", "create", "custom", "-p", "" + PARTITIONS, "--compact");
        say(keys(12, "v"), "produce", "custom", "-f", "%k %v\\n", "-p", "5");
        say("", "topic", "create", "source", "-p", "1");
        say("v", "produce", "source", "-k", "k1");

        refuses("--partitioner", "v", "produce", "custom", "-k", "k1");
        refuses("--partitioner", "id,n\nk1,1\n", "produce", "custom", "--csv", "--key-column", "id");
        refuses("--partitioner", "", "replay", "source", "--to", "custom", "--yes");
        var posted = post(proxy + "/topics/custom?key=k1", "1");
        var sent = post(console + "/api/topics/custom/records", "{\"key\":\"k1\",\"value\":\"x\"}");

        assertEquals(List.of(422, 400), List.of(posted.statusCode(), sent.statusCode()));
        assertTrue(posted.body().contains("partitioner") && sent.body().contains("partitioner"), posted.body());
        assertEquals(12, read("custom", "%o\\n").size());
        say("\n", "produce", "custom", "-k", "k1", "--tombstone");
        assertFalse(alive("custom").contains("k1"));
    }

    @Test
    void anEmptiedTopicTakesKeysUnlessItIsCompacted() {
        for (String policy : List.of("delete", "compact,delete")) {
            String topic = "expired-" + policy.length();
            say("", "topic", "create", topic, "-p", "3", "-c", "cleanup.policy=" + policy);
            assertEquals("", say(keys(9, "v"), "produce", topic, "-f", "%k %v\\n").err());
            say("", "topic", "trim", topic, "--before", "end", "--yes");

            if (policy.equals("delete")) assertEquals("", say("v", "produce", topic, "-k", "k1").err());
            else refuses("--partitioner", "v", "produce", topic, "-k", "k1");
        }
    }

    @Test
    void exportedRecordsKeepTheirPartitionsOrAreRefused() {
        for (String each : List.of("exported", "from-csv", "of-java")) create(each);
        fill("exported", KeyPartitioner.LIBRDKAFKA, 20);
        fill("of-java", KeyPartitioner.JAVA, 20);
        String json = say("", "consume", "exported", "--from-beginning", "--exit", "-o", "json").out();

        say(exportOf("exported"), "produce", "from-csv", "--csv");
        refuses("--keep-partitions", json, "produce", "of-java", "--json");
        say(json, "produce", "of-java", "--json", "--partitioner", "java");

        assertEquals(places("exported"), places("from-csv"));
        assertEquals(List.of(), misplaced("of-java", KeyPartitioner.JAVA));
        say(json, "produce", "of-java", "--json", "--keep-partitions");
        assertTrue(places("of-java").containsAll(places("exported")));
    }

    @Test
    void aTopicWithoutKeysGetsTheHashOfTheOneThatFillsIt() {
        for (String each : List.of("two", "two-again", "of-three", "replayed")) create(each);
        fill("two", KeyPartitioner.LIBRDKAFKA, 2);
        say("", "topic", "create", "three", "-p", "3");
        fill("three", KeyPartitioner.SARAMA, 20);

        say(exportOf("two"), "produce", "two-again", "--csv");
        say(exportOf("three"), "produce", "of-three", "--csv");
        say("", "replay", "three", "--to", "replayed", "--yes");

        assertEquals(places("two"), places("two-again"));
        assertEquals(List.of(), misplaced("of-three", KeyPartitioner.SARAMA));
        assertEquals(places("of-three"), places("replayed"));
    }

    @Test
    void anExportThatNoHashExplainsNeedsAChoice() {
        for (String each : List.of("by-hand", "by-hand-again")) create(each);
        say(keys(12, "v"), "produce", "by-hand", "-f", "%k %v\\n", "-p", "5");

        refuses("--keep-partitions", exportOf("by-hand"), "produce", "by-hand-again", "--csv");
        say(exportOf("by-hand"), "produce", "by-hand-again", "--csv", "--keep-partitions");

        assertEquals(places("by-hand"), places("by-hand-again"));
    }

    @Test
    void aNamedPartitionerBeatsTheTopics() throws Exception {
        create("named");
        fill("named", KeyPartitioner.JAVA, 60);

        say("a v\nb v\nc v\n", "produce", "named", "-f", "%k %v\\n", "--partitioner", "sarama");
        post(proxy + "/topics/named?key=d&partitioner=sarama", "{}");
        post(console + "/api/topics/named/records", "{\"key\":\"e\",\"value\":\"x\",\"partitioner\":\"sarama\"}");

        assertEquals(65, read("named", "%o\\n").size());
        assertTrue(misplaced("named", KeyPartitioner.SARAMA).stream().allMatch(each -> each.startsWith("k")));
        assertEquals(400, post(proxy + "/topics/named?key=d&partitioner=crc", "{}").statusCode());
    }

    @Test
    void aTombstoneReachesEveryPartitionThatHasItsKey() throws Exception {
        say("", "topic", "create", "mixed", "-p", "4");
        fill("mixed", KeyPartitioner.JAVA, 30);
        say("", "topic", "alter", "mixed", "-p", "" + PARTITIONS);
        fill("mixed", KeyPartitioner.SARAMA, 30);
        fill("mixed", KeyPartitioner.LIBRDKAFKA, 30);

        Said lines = say(keys(10, ""), "produce", "mixed", "-f", "%k %v\\n", "--tombstone");
        say("id,n\nk10,\nk11,\n", "produce", "mixed", "--csv", "--key-column", "id", "--tombstone");
        post(proxy + "/topics/mixed?key=k12", "null");
        say("0 k12 v\n1 k12 v\n2 k12 v\n", "produce", "mixed", "-f", "%p %k %v\\n");
        post(proxy + "/topics/mixed?key=k12", "null");
        post(console + "/api/topics/mixed/records", "{\"key\":\"k13\",\"value\":null}");

        assertTrue(lines.err().contains("further tombstones"), lines.err());
        assertEquals(IntStream.range(14, 30).mapToObj(i -> "k" + i).collect(Collectors.toSet()), alive("mixed"));
    }

    @Test
    void aTombstoneGoesToNoPartitionThatLacksItsKey() {
        create("orderly");
        fill("orderly", KeyPartitioner.LIBRDKAFKA, 400);

        say(keys(390, ""), "produce", "orderly", "-f", "%k %v\\n", "--tombstone");
        say("v", "produce", "orderly", "-k", "late");

        assertEquals(791, read("orderly", "%o\\n").size());
        assertEquals(List.of(), misplaced("orderly", KeyPartitioner.LIBRDKAFKA));
    }

    @Test
    void aWriterOfTextIsRefusedWhereKeysAreSerialized() throws Exception {
        say("", "topic", "create", "typed", "-p", "1");
        for (String part : List.of("key", "value")) say("\"string\"", "schema", "add", "typed-" + part, "-");
        say("v", "produce", "typed", "-k", "ann", "--encode");

        refuses("--key-schema", "\n", "produce", "typed", "-k", "ann", "--tombstone");
        assertEquals(422, post(proxy + "/topics/typed?key=ann&schema=none", "null").statusCode());
        post(proxy + "/topics/typed?key=ann", "\"v\"");
        post(console + "/api/topics/typed/records", "{\"key\":\"ann\",\"value\":null}");
        say("v", "produce", "typed", "-k", "ann", "--key-schema", "none");

        assertEquals(List.of("9", "9", "9", "3"), read("typed", "%K\\n"));
    }

    @Test
    void theProxyFollowsKeysWhoseSubjectIsNotNamedAfterTheTopic() throws Exception {
        say("", "topic", "create", "by-record", "-p", "1");
        say("\"string\"", "schema", "add", "shop.Key", "-");
        say("v", "produce", "by-record", "-k", "ann", "--key-schema", "shop.Key");

        assertEquals(200, post(proxy + "/topics/by-record?key=ann", "1").statusCode());

        assertEquals(List.of("9", "9"), read("by-record", "%K\\n"));
    }

    @Test
    void noWriterEncodesByASchemaWithARuleForWriting() throws Exception {
        say("", "topic", "create", "secret", "-p", "1");
        String rule = "{\"name\":\"hide\",\"kind\":\"TRANSFORM\",\"type\":\"ENCRYPT\",\"mode\":\"WRITEREAD\"}";
        assertEquals(200, post(console + "/subjects/secret-value/versions",
                "{\"schema\":\"\\\"long\\\"\",\"ruleSet\":{\"domainRules\":[" + rule + "]}}").statusCode());

        Said encoded = run("7", "produce", "secret", "--encode");
        for (String said : List.of(encoded.err(), post(proxy + "/topics/secret", "7").body(),
                post(console + "/api/topics/secret/records", "{\"value\":\"7\",\"valueSchema\":\"secret-value\"}")
                        .body())) {
            assertTrue(said.contains("the rule 'hide' for writing"), said);
        }
        assertEquals(List.of(), read("secret", "%o\\n"));
    }

    @Test
    void everyWriterAsksForTheFormOfKeysThatHaveExpired() throws Exception {
        say("", "topic", "create", "emptied", "-p", "1");
        for (String part : List.of("key", "value")) say("\"string\"", "schema", "add", "emptied-" + part, "-");
        say("v", "produce", "emptied", "-k", "ann");
        say("", "topic", "trim", "emptied", "--before", "1", "--yes");

        refuses("--key-schema", "v", "produce", "emptied", "-k", "ann", "--encode");
        var posted = post(proxy + "/topics/emptied?key=ann", "\"v\"");
        var sent = post(console + "/api/topics/emptied/records", "{\"key\":\"ann\",\"value\":\"x\"}");
        assertEquals(List.of(422, 400), List.of(posted.statusCode(), sent.statusCode()));
        assertTrue(posted.body().contains("key_schema=none"), posted.body());

        say("v", "produce", "emptied", "-k", "ann", "--schema", "emptied-value");
        post(proxy + "/topics/emptied?key=ann&key_schema=none", "\"v\"");
        post(proxy + "/topics/emptied?key=ann&key_schema=emptied-key", "\"v\"");

        assertEquals(List.of("3", "3", "9"), read("emptied", "%K\\n"));
    }

    @Test
    void theProxyWritesNothingOfARequestWithARecordThatTheTopicWouldRefuse() throws Exception {
        say("", "topic", "create", "strict", "-p", "1", "--compact", "-c", "max.message.bytes=1000");

        assertEquals(422, post(proxy + "/topics/strict", "1\n2").statusCode());
        assertEquals(413, post(proxy + "/topics/strict?key=k", "1\n" + "2".repeat(999)).statusCode());
        assertEquals(List.of(), read("strict", "%o\\n"));

        say("", "topic", "alter", "strict", "-c", "max.message.bytes=2000");
        assertEquals(200, post(proxy + "/topics/strict?key=k", "1\n" + "2".repeat(999)).statusCode());
    }

    @Test
    void theConsoleCountsTheCellsThatItsExportChanges() throws Exception {
        create("phones");
        say("{\"phone\":\"+4912\"}", "produce", "phones");

        var guarded = post(console + "/api/topics/phones/export", "{}");
        var plain = post(console + "/api/topics/phones/export?plain=true", "{}");

        assertTrue(guarded.body().endsWith(",'+4912\r\n") && plain.body().endsWith(",+4912\r\n"), plain.body());
        assertTrue(notice(guarded).contains("apostrophe"), notice(guarded));
        assertTrue(post(console + "/api/topics/phones/export?dry=cells", "{}").body().contains(": 1, in 'phone'"));
        assertEquals(422, post(console + "/api/topics/phones/export?where=fone%3D1", "{}").statusCode());
    }

    private static void create(String topic) {
        say("", "topic", "create", topic, "-p", "" + PARTITIONS);
    }

    private static String keys(int count, String value) {
        return IntStream.range(0, count).mapToObj(i -> "k" + i + " " + value + "\n").collect(Collectors.joining());
    }

    private static void fill(String topic, KeyPartitioner partitioner, int count) {
        say(keys(count, "v"), "produce", topic, "-f", "%k %v\\n", "--partitioner", partitioner.toString());
    }

    private static List<String> misplaced(String topic, KeyPartitioner partitioner) {
        return read(topic, "%k %p\\n").stream().map(each -> each.split(" "))
                .filter(it -> partitioner.partition(it[0].getBytes(UTF_8), PARTITIONS) != Integer.parseInt(it[1]))
                .map(it -> it[0]).toList();
    }

    private static String exportOf(String topic) {
        return say("", "consume", topic, "--from-beginning", "--exit", "-o", "csv").out();
    }

    private static List<String> places(String topic) {
        return read(topic, "%k %p\\n").stream().distinct().sorted().toList();
    }

    /// The keys that compaction would leave in any partition.
    private static Set<String> alive(String topic) {
        var sizes = new HashMap<List<String>, String>();
        read(topic, "%k %p %V\\n").stream().map(each -> List.of(each.split(" ")))
                .forEach(each -> sizes.put(each.subList(0, 2), each.getLast()));
        sizes.values().removeIf("-1"::equals);
        return sizes.keySet().stream().map(List::getFirst).collect(Collectors.toSet());
    }

    private static List<String> read(String topic, String format) {
        return say("", "consume", topic, "--from-beginning", "--exit", "-f", format).out().lines().toList();
    }

    private static List<String> words(String... words) {
        return Stream.concat(Stream.of(words), Stream.of("-b", server.bootstrapServers())).toList();
    }

    private static Said run(String input, String... words) {
        return Said.of(input, words(words), Map.of("XDG_STATE_HOME", directory.resolve("state").toString()));
    }

    private static void refuses(String option, String input, String... words) {
        Said said = run(input, words);
        assertTrue(said.exit() == Exit.FAILED && said.err().contains(option), said.toString());
    }

    private static Said say(String input, String... words) {
        Said said = run(input, words);
        assertEquals(Exit.OK, said.exit(), said.toString());
        return said;
    }

    private static HttpResponse<String> post(String url, String body) throws IOException, InterruptedException {
        try (HttpClient client = HttpClient.newHttpClient()) {
            String token = client.send(HttpRequest.newBuilder(URI.create(console + "/api/token")).build(),
                    HttpResponse.BodyHandlers.ofString()).body();
            HttpRequest request = HttpRequest.newBuilder(URI.create(url)).header("Content-Type", "application/json")
                    .header("X-Moldau-Token", token).POST(HttpRequest.BodyPublishers.ofString(body)).build();
            return client.send(request, HttpResponse.BodyHandlers.ofString());
        }
    }

    private static String notice(HttpResponse<String> response) {
        return response.headers().firstValue("Moldau-Notice").orElse(response.body());
    }
}
