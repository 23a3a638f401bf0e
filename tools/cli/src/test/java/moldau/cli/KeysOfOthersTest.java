package moldau.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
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
    static void start(@TempDir Path home) throws IOException {
        directory = home;
        console = "http://127.0.0.1:" + freePort();
        proxy = "http://127.0.0.1:" + freePort();
        server = Server.startDevelopment(Map.of("listeners", "PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:0",
                "log.dirs", home.resolve("data").toString(), "moldau.durability", "replicated",
                "moldau.http.listeners", console, "moldau.rest.listeners", proxy));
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
    void withoutEvidenceKeysGoWhereKafkaPutsThemAndOnlyADoubtIsTold() {
        create("fresh");
        create("sparse");
        say("0 k1 v\n1 k1 v\n", "produce", "sparse", "-f", "%p %k %v\\n");

        Said fresh = say(keys(60, "v"), "produce", "fresh", "-f", "%k %v\\n");
        Said again = say(keys(60, "v"), "produce", "fresh", "-f", "%k %v\\n");
        Said sparse = say("v", "produce", "sparse", "-k", "other");

        assertEquals("", fresh.err() + again.err());
        assertEquals(List.of(), misplaced("fresh", KeyPartitioner.JAVA));
        assertTrue(sparse.err().contains("may end up in two partitions"), sparse.err());
        assertFalse(misplaced("sparse", KeyPartitioner.JAVA).contains("other"));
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
    void writersOfSerializedRecordsGoOnWithANoticeOnceTheirKeysHaveExpired() throws Exception {
        say("", "topic", "create", "quiet", "-p", "1");
        for (String part : List.of("key", "value")) say("\"string\"", "schema", "add", "quiet-" + part, "-");
        say("v", "produce", "quiet", "-k", "ann", "--encode");
        List<String> before = read("quiet", "%k{hex}\\n");
        say("", "topic", "trim", "quiet", "--before", "1", "--yes");

        Said sent = say("v", "produce", "quiet", "-k", "ann", "--encode");
        assertEquals(before, read("quiet", "%k{hex}\\n"));
        say("", "topic", "trim", "quiet", "--before", "2", "--yes");
        var posted = post(proxy + "/topics/quiet?key=ann", "\"v\"");

        assertEquals(before, read("quiet", "%k{hex}\\n"));
        for (String said : List.of(sent.err(), notice(posted))) assertTrue(said.contains("no recent key"), said);
    }

    @Test
    void theProxyKeepsExpiredKeysAsTextIfValuesHaveNoSubject() throws Exception {
        say("", "topic", "create", "emptied", "-p", "1");
        say("\"string\"", "schema", "add", "emptied-key", "-");
        say("v", "produce", "emptied", "-k", "ann");
        say("", "topic", "trim", "emptied", "--before", "1", "--yes");

        var posted = post(proxy + "/topics/emptied?key=ann", "\"v\"");

        assertTrue(notice(posted).contains("keys are sent as text"), notice(posted));
        assertEquals(List.of("ann"), read("emptied", "%k\\n"));

        post(proxy + "/topics/emptied?key=ann&key_schema=none", "\"v\"");
        post(proxy + "/topics/emptied?key=ann&key_schema=emptied-key", "\"v\"");

        assertEquals(List.of("3", "3", "9"), read("emptied", "%K\\n"));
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

    private static Said say(String input, String... words) {
        Said said = Said.of(input, words(words), Map.of("XDG_STATE_HOME", directory.resolve("state").toString()));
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

    static int freePort() throws IOException {
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }
}
