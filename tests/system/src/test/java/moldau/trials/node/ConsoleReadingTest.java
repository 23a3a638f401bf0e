package moldau.trials.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static moldau.trials.node.ConsoleOfTwo.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.TopicSpec;
import moldau.console.Console;
import moldau.console.api.Apis;
import moldau.console.api.NodeMemory;
import moldau.console.api.Pulse;
import moldau.http.CallerClients;
import moldau.test.Moldau;
import moldau.test.RequestKind;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// How the console's API reads records, counts them and follows them, and its groups and quotas.
@Timeout(120)
@Tag("long")
@Tag("services")
class ConsoleReadingTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    private static Moldau broker;
    private static CallerClients cluster;
    private static Console console;

    @BeforeAll
    static void start() throws IOException {
        broker = Moldau.builder().setting("allow.everyone.if.no.acl.found", true)
                .setting("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer").start();
        cluster = new CallerClients(broker.bootstrapServers());
        console = Console.start("127.0.0.1", 0, false,
                Apis.of(cluster, "test", List.of(), new Pulse(null, 1), NodeMemory.NONE));
    }

    @AfterAll
    static void stop() {
        HTTP.shutdownNow();
        console.close();
        cluster.close();
        broker.close();
    }

    private static void create(String topic, String... values) {
        cluster.admin().topics().create(new TopicSpec(topic, 1, (short) 1, Map.of()), false);
        for (String each : values) write(topic, each);
    }

    private static void write(String topic, String value) {
        cluster.producer().send(Event.of(topic, null, value.getBytes(UTF_8))).join();
    }

    private static HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create(console.address() + "/api" + path));
    }

    private static HttpResponse<String> ask(String path) throws Exception {
        return HTTP.send(request(path).build(), BodyHandlers.ofString());
    }

    private static JsonNode get(String path) throws Exception {
        HttpResponse<String> response = ask(path);
        assertEquals(200, response.statusCode(), response.body());
        return JSON.readTree(response.body());
    }

    /// @param body JSON with apostrophes for quotes
    private static int post(String path, String body) throws Exception {
        return HTTP.send(request(path).header("X-Moldau-Token", ask("/token").body())
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body.replace('\'', '"'))).build(), BodyHandlers.discarding())
                .statusCode();
    }

    private static JsonNode nextEvent(BufferedReader stream) throws IOException {
        while (true) {
            String line = stream.readLine();
            if (line.startsWith("data: ")) return JSON.readTree(line.substring("data: ".length()));
        }
    }

    private static JsonNode next(BufferedReader stream, String feed, String kind) throws IOException {
        while (true) {
            JsonNode event = nextEvent(stream);
            if (event.get("feed").asText().equals(feed) && event.get("kind").asText().equals(kind)) {
                return event.get("data");
            }
        }
    }

    @Test
    void oneStreamCarriesSeveralFeedsAndEachBeginsWhereItsPageEnded() throws Exception {
        create("followed", "listed");
        String before = get("/topics/followed/records").get("before").asText();
        write("followed", "between");

        try (var stream = new BufferedReader(new InputStreamReader(
                HTTP.send(request("/stream").build(), BodyHandlers.ofInputStream()).body(), UTF_8))) {
            String path = "/stream/" + nextEvent(stream).asText();
            assertEquals(200, post(path + "/a/topics/followed/news?from=" + before, "{}"));
            JsonNode news = next(stream, "a", "records");
            assertEquals(List.of("between"), news.get("records").findValuesAsText("value"));
            assertEquals("0:2", news.get("next").asText());

            assertEquals(200, post(path + "/b/topics/followed/chart", "{}"));
            assertTrue(next(stream, "b", "chart").has("series"));
            assertEquals(200, post(path + "/c/topics/followed/news?where=a+in+(1)", "{}"));
            assertEquals(400, next(stream, "c", "failed").get("status").asInt());

            // A feed's name is free again when the feed has ended.
            assertEquals(409, post(path + "/a/topics/followed/news", "{}"));
            assertEquals(200, post(path + "/a/close", "{}"));
            await(200, () -> post(path + "/a/topics/followed/news", "{}"));
        }
        assertEquals(410, post("/stream/ended/a/topics/followed/news", "{}"));
    }

    @Test
    void aChartAndALiveSearchCountWhatTheyCannotRead() throws Exception {
        create("torn");
        write("torn", "{\"country\":");

        try (var stream = new BufferedReader(new InputStreamReader(
                HTTP.send(request("/stream").build(), BodyHandlers.ofInputStream()).body(), UTF_8))) {
            String path = "/stream/" + nextEvent(stream).asText();
            assertEquals(200, post(path + "/a/topics/torn/news?from=0:0&where=country%3Dnull", "{}"));
            JsonNode news = next(stream, "a", "records");
            assertEquals(200, post(path + "/b/topics/torn/chart?by=country", "{}"));
            JsonNode chart = next(stream, "b", "chart");
            while (chart.get("read").asInt() == 0) chart = next(stream, "b", "chart");

            assertEquals(List.of(0, 0), List.of(news.get("records").size(), chart.get("series").size()));
            for (JsonNode each : List.of(news, chart)) {
                assertTrue(each.get("undecoded").asText().contains("1 record could not be read"), each.toString());
            }
        }
    }

    @Test
    void aBrowserKeepsTheScriptsOfThisStartAndChecksEverythingElse() throws Exception {
        HttpResponse<String> page = file("messages");
        String script = page.body().replaceFirst("(?s).*<script src=\"([^\"]+)\".*", "$1");
        String imported = script.replace("messages.bundle.js", "dom.js");

        for (String each : List.of(script, imported)) {
            assertEquals(List.of("max-age=604800, immutable"), file(each).headers().allValues("Cache-Control"), each);
        }
        for (String each : List.of("messages", "dom.js", "v/0123/dom.js")) {
            assertEquals(List.of("no-cache"), file(each).headers().allValues("Cache-Control"), each);
        }
        assertEquals(file("dom.js").body(), file(imported).body());
        assertEquals(404, file(script.replace(".js", ".html")).statusCode());
    }

    @Test
    void eachPageLoadsOneScriptAndOneStyleSheet() throws Exception {
        List<String> pages;
        try (Stream<Path> files = Files.list(Path.of("../../services/console/src/main/resources/moldau/console/web"))) {
            pages = files.map(each -> each.getFileName().toString()).filter(each -> each.endsWith(".html")).toList();
        }

        assertTrue(pages.contains("messages.html"), pages::toString);
        for (String page : pages) {
            List<String> loaded = Pattern.compile("\"(v/[^\"]+\\.(?:js|css))\"").matcher(file(page).body()).results()
                    .map(each -> each.group(1)).toList();
            assertEquals(2, loaded.size(), page + loaded);
            for (String each : loaded) assertEquals(200, file(each).statusCode(), each);
        }
    }

    private static HttpResponse<String> file(String name) throws Exception {
        return HTTP.send(HttpRequest.newBuilder(URI.create(console.address() + "/" + name)).build(),
                BodyHandlers.ofString());
    }

    @Test
    void keysAndValuesAreReadSearchedAndExportedAsChosen() throws Exception {
        create("numbers");
        cluster.producer().send(Event.of("numbers", ByteBuffer.allocate(8).putLong(Long.MAX_VALUE).array(),
                new byte[] {0, 'a'})).join();
        cluster.producer().send(Event.of("numbers", "odd".getBytes(UTF_8), new byte[] {1})).join();

        JsonNode page = get("/topics/numbers/records?keyAs=integer&valueAs=bytes"
                + "&where=key%3E0+and+value%3D%220x0061%22");
        assertEquals(List.of("9223372036854775807"), page.get("records").findValuesAsText("key"));
        assertTrue(page.get("undecoded").asText().contains("offset 1: an integer has"), page.toString());
        assertEquals("\0a", get("/topics/numbers/records?valueAs=text&next=0:1").at("/records/0/value").asText());
        assertTrue(ask("/topics/numbers/export?keyAs=integer").body().contains("9223372036854775807"));
        assertEquals(400, ask("/topics/numbers/records?keyAs=roman").statusCode());
    }

    @Test
    void pagesListEachRecordOnceWhateverTheOrderOfTimestamps() throws Exception {
        cluster.admin().topics().create(new TopicSpec("late", 2, (short) 1, Map.of()), false);
        long start = System.currentTimeMillis() - 60_000;
        for (int i = 0; i < 60; i++) {
            // Some records were published again with their first timestamps, and one producer's clock is ahead.
            long time = start + (i % 7 == 3 ? -i : i == 20 ? 1_000 : i);
            cluster.producer().send(new Event("late", i % 2, time, null, ("" + i).getBytes(UTF_8), List.of())).join();
        }

        var listed = new ArrayList<Integer>();
        String next = "";
        do {
            JsonNode page = get("/topics/late/records?count=9&next=" + next);
            page.get("records").forEach(each -> listed.add(each.get("value").asInt()));
            next = page.path("next").asText("");
        } while (!next.isEmpty() && listed.size() <= 60);

        assertEquals(IntStream.range(0, 60).boxed().toList(), listed.stream().sorted().toList());
    }

    @Test
    void aFeedAlsoFollowsPartitionsThatAreAddedLater() throws Exception {
        create("growing");
        try (var stream = new BufferedReader(new InputStreamReader(
                HTTP.send(request("/topics/growing/news").build(), BodyHandlers.ofInputStream()).body(), UTF_8))) {
            assertEquals(200, post("/topics/growing/partitions", "{'count':2}"));
            assertEquals(200, post("/topics/growing/records", "{'partition':1,'value':'added'}"));

            assertEquals("0:0,1:1", nextEvent(stream).get("next").asText());
        }
    }

    @Test
    void lagIsShownToWhoMayDescribeATopicButNotReadIt() throws Exception {
        create("secret");
        create("plain", "a");
        cluster.admin().groupOffsets().commit("mixed",
                Map.of(new TopicPartition("secret", 0), 0L, new TopicPartition("plain", 0), 0L));
        assertEquals(200, post("/rules", "{'rules':[{'principal':'User:*','permission':'allow','operation':'write',"
                + "'resource':'topic','name':'secret','pattern':'literal'}]}"));
        write("secret", "b");

        JsonNode secret = get("/groups/mixed").at("/partitions/1");
        assertEquals("secret 1 -1",
                secret.get("topic").asText() + " " + secret.get("records") + " " + secret.get("behindMs"));
        await(true, () -> get("/groups/mixed").at("/partitions/0/behindMs").asLong() >= 0);
        // The young record in the readable topic must not make the group look as if it kept up.
        await(true, () -> get("/groups").toString().contains("\"records\":2,\"behindMs\":-1"));
        await(true, () -> get("/summary").get("unmeasured").asInt() > 0);
        assertEquals(200, post("/groups/mixed/delete", "{}"));
    }

    @Test
    void lagIsShownOfAGroupThatStandsAtACorruptBatch() throws Exception {
        create("damaged", "a");
        try (var _ = broker.refuse(RequestKind.FETCH, "CORRUPT_MESSAGE")) {
            cluster.admin().groupOffsets().commit("stuck", Map.of(new TopicPartition("damaged", 0), 0L));

            JsonNode partition = get("/groups/stuck").at("/partitions/0");
            assertEquals("1 -1", partition.get("records") + " " + partition.get("behindMs"));
        }
    }

    @Test
    void anExportIsRefusedWhileAnOpenTransactionHidesCommittedRecords() throws Exception {
        create("held", "first");
        try (Producer open = Producer.open(Map.of("bootstrap.servers", broker.bootstrapServers(),
                "transactional.id", "open", "transaction.timeout.ms", "600000"))) {
            open.initTransactions();
            open.send(Event.of("held", null, "undecided".getBytes(UTF_8))).join();
            write("held", "behind");

            HttpResponse<String> refused = ask("/topics/held/export");
            assertEquals(409, refused.statusCode());
            assertTrue(refused.body().contains("held-0: they lie behind the transaction at offset 1"), refused.body());
            open.commitTransaction();
        }
        assertTrue(ask("/topics/held/export").body().contains("behind"));
    }

    @Test
    void aGroupShowsItsOffsetsAndLagAndCanBeDeleted() throws Exception {
        create("counted", "a", "b", "c");
        create("billing-totals-changelog");
        cluster.admin().groupOffsets().commit("billing", Map.of(new TopicPartition("counted", 0), 1L));

        JsonNode partition = get("/groups/billing").at("/partitions/0");
        assertEquals("1 3 2", partition.get("at").asText() + " " + partition.get("end").asText() + " "
                + partition.get("records").asText());
        await(List.of("3 false", "0 true"), () -> {
            var rows = new HashMap<String, String>();
            get("/topics").get("topics").forEach(each ->
                    rows.put(each.get("name").asText(), each.get("records") + " " + each.get("streams")));
            return List.of(rows.getOrDefault("counted", ""), rows.getOrDefault("billing-totals-changelog", ""));
        });

        assertEquals(200, post("/groups/billing/delete", "{}"));
        await(false, () -> get("/groups").toString().contains("billing"));
    }

    @Test
    void aGroupIsReachedWhateverItsName() throws Exception {
        create("named", "a");
        for (String name : List.of("a/../b", "//x/.", "50% <b>a;b+c?</b>", "x%2Fy", "%2e%2e", "CORP\\reports")) {
            cluster.admin().groupOffsets().commit(name, Map.of(new TopicPartition("named", 0), 1L));
            String path = "/groups/" + URLEncoder.encode(name, UTF_8).replace("+", "%20");

            assertEquals(name, get(path).get("name").asText());
            assertEquals(200, post(path + "/delete", "{}"), name);
        }
        assertEquals(400, ask("/groups/a%0Ab").statusCode());
    }

    @Test
    void quotasAreSetListedAndRemoved() throws Exception {
        String entity = "{'entity':{'user':'ann','client-id':null},";

        assertEquals(200, post("/quotas", entity + "'set':{'consumer_byte_rate':'5'},'dry':true}"));
        assertEquals(200, post("/quotas", entity + "'set':{'producer_byte_rate':'10000000'}}"));
        await(1, () -> get("/quotas").get("quotas").size());
        JsonNode quota = get("/quotas").at("/quotas/0");
        assertEquals("{\"producer_byte_rate\":\"10000000\"}", quota.get("limits").toString());
        assertTrue(quota.at("/entity/client-id").isNull());
        assertFalse(quota.get("entity").has("ip"));

        assertEquals(400, post("/quotas", entity + "'set':{'producer_byte_rate':'NaN'}}"));
        assertEquals(409, post("/quotas", entity + "'set':{'connection_creation_rate':'1'}}"));
        assertEquals(200, post("/quotas", entity + "'set':{'producer_byte_rate':null}}"));
        await(0, () -> get("/quotas").get("quotas").size());
    }
}
