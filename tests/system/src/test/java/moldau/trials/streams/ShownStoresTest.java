package moldau.trials.streams;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.common.config.ConfigException;
import moldau.client.engine.producer.Murmur2;
import moldau.streams.KafkaStreams;
import moldau.streams.StreamsBuilder;
import moldau.streams.Topology;
import moldau.streams.kstream.Materialized;
import moldau.streams.kstream.SessionWindows;
import moldau.streams.kstream.TimeWindows;
import moldau.trials.kit.FreePort;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Stores over HTTP: any instance answers for all, and tells changes as they come.
@Tag("long")
@Tag("libraries")
class ShownStoresTest {
    @TempDir
    Path home;

    private Lab lab;
    private final HttpClient http = HttpClient.newHttpClient();

    @BeforeEach
    void start() {
        lab = Lab.ours(home);
        lab.create("in", 4);
        lab.create("out", 1);
    }

    @AfterEach
    void stop() throws Exception {
        http.close();
        lab.close();
    }

    private static Topology counts() {
        StreamsBuilder builder = new StreamsBuilder();
        var grouped = builder.<String, String>stream("in").groupByKey();
        grouped.count(Materialized.as("counts")).toStream().mapValues(String::valueOf).to("out");
        grouped.windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofMillis(10))).count(Materialized.as("windows"));
        grouped.windowedBy(SessionWindows.ofInactivityGapWithNoGrace(Duration.ofMillis(10)))
                .count(Materialized.as("sessions"));
        return builder.build();
    }

    private KafkaStreams instance(String name, int port) {
        KafkaStreams streams = unstarted(name, port, 0);
        streams.start();
        return streams;
    }

    private KafkaStreams unstarted(String name, int port, int standbys) {
        Properties settings = lab.settings("shown", name);
        settings.put("num.standby.replicas", "" + standbys);
        settings.put("moldau.query.port", "" + port);
        settings.put("statestore.cache.max.bytes", "0");
        settings.put("dsl.store.suppliers.class",
                "moldau.streams.state.BuiltInDslStoreSuppliers$InMemoryDslStoreSuppliers");
        return new KafkaStreams(counts(), settings);
    }

    private HttpResponse<String> get(int port, String path) {
        try {
            return http.send(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path)).build(),
                    HttpResponse.BodyHandlers.ofString());
        } catch (Exception failure) {
            throw new AssertionError(path, failure);
        }
    }

    @Test
    void everyInstanceAnswersForAll() throws InterruptedException {
        int[] ports = {FreePort.next(), FreePort.next()};
        List<String> records = new ArrayList<>();
        for (int i = 0; i < 40; i++) records.add("k" + i % 10 + "=x@" + 100);
        lab.write("in", records.toArray(String[]::new));
        try (KafkaStreams one = instance("one", ports[0]); KafkaStreams two = instance("two", ports[1])) {
            lab.read("out", 40);
            Lab.until("shared", () -> one.metadataForAllStreamsClients().stream()
                    .filter(each -> !each.topicPartitions().isEmpty()).count() == 2
                    && get(ports[1], "/stores/counts").body().split("\\{", -1).length == 11);

            for (int port : ports) {
                for (int i = 0; i < 10; i++) {
                    String path = "/stores/counts/k" + i;
                    Lab.until("answered", () -> get(port, path).statusCode() == 200);
                    assertEquals("{\"key\":\"k" + i + "\",\"value\":4,\"timestamp\":100}", get(port, path).body());
                }
                assertEquals(404, get(port, "/stores/counts/k10").statusCode());
                assertEquals(3, get(port, "/stores/counts?limit=3").body().split("\\{", -1).length - 1);
            }
            assertEquals("{\"application\":\"shown\",\"stores\":[\"counts\",\"sessions\",\"windows\"]}",
                    get(ports[0], "/stores").body());
            assertEquals("[{\"key\":\"k1\",\"start\":100,\"end\":110,\"value\":4,\"timestamp\":100}]",
                    get(ports[0], "/stores/windows/k1?since=95&until=105").body());
            assertEquals("[{\"key\":\"k1\",\"start\":100,\"end\":100,\"value\":4}]",
                    get(ports[0], "/stores/sessions/k1").body());
        }
    }

    @Test
    void aKeyIsFoundInWhicheverPartitionItsProducerHasChosen() throws Exception {
        int[] ports = {FreePort.next(), FreePort.next()};
        for (int i = 0; i < 12; i++) writeBeside("k" + i, 1 + i % 3);
        try (KafkaStreams one = instance("one", ports[0]); KafkaStreams two = instance("two", ports[1])) {
            lab.read("out", 12);
            Lab.until("shared", () -> hasTasks(one, 2, 0) && hasTasks(two, 2, 0));

            for (int port : ports) {
                for (int i = 0; i < 12; i++) {
                    assertEquals("{\"key\":\"k" + i + "\",\"value\":1,\"timestamp\":100}",
                            answer(port, "/stores/counts/k" + i).body());
                    assertEquals(1, rows(answer(port, "/stores/windows/k" + i)));
                }
                assertEquals(404, answer(port, "/stores/counts/k12").statusCode());
            }
            var answer = http.send(HttpRequest.newBuilder(
                    URI.create("http://127.0.0.1:" + ports[0] + "/stores/counts/k0"))
                    .header("Accept", "text/event-stream").build(), HttpResponse.BodyHandlers.ofInputStream());
            try (var lines = new BufferedReader(new InputStreamReader(answer.body(), StandardCharsets.UTF_8))) {
                assertEquals("{\"key\":\"k0\",\"value\":1,\"timestamp\":100}", next(lines));
                writeBeside("k0", 1);
                assertEquals("{\"key\":\"k0\",\"value\":2,\"timestamp\":100}", next(lines));
            }
        }
    }

    /// Writes a key so many partitions beyond the one that Java's producers choose.
    private void writeBeside(String key, int partitions) {
        byte[] bytes = key.getBytes(StandardCharsets.UTF_8);
        try (var producer = Producer.open(Map.of("bootstrap.servers", lab.address()))) {
            producer.send(new Event("in", (Murmur2.partition(bytes, 4) + partitions) % 4, 100, bytes, bytes, List.of()))
                    .join();
        }
    }

    private static boolean hasTasks(KafkaStreams streams, int active, int standby) {
        return streams.metadataForLocalThreads().stream()
                .anyMatch(each -> each.activeTasks().size() == active && each.standbyTasks().size() == standby);
    }

    /// Repeats a query while it is refused for the time being.
    private HttpResponse<String> answer(int port, String path) throws InterruptedException {
        List<HttpResponse<String>> last = new ArrayList<>();
        Lab.until("answered", () -> last.add(get(port, path)) && last.getLast().statusCode() != 503);
        return last.getLast();
    }

    private static int rows(HttpResponse<String> answer) {
        return answer.body().split("\\{\"key\"", -1).length - 1;
    }

    private void writeTenKeys() {
        for (int i = 0; i < 10; i++) lab.write("in", "k" + i + "=x@100");
    }

    @Test
    void aPartitionThatCannotBeReadHereIsNotTakenForEmpty() throws InterruptedException {
        int[] ports = {FreePort.next(), FreePort.next()};
        writeTenKeys();
        try (KafkaStreams one = instance("one", ports[0]); KafkaStreams two = unstarted("two", ports[1], 0)) {
            lab.read("out", 10);
            // While it is paused, its tasks wait for their stores.
            two.pause();
            two.start();
            Lab.until("shared", () -> hasTasks(one, 2, 0) && hasTasks(two, 2, 0));
            List<Integer> whileRestoring = List.of(
                    get(ports[0], "/stores/counts").statusCode(), get(ports[1], "/stores/counts").statusCode());
            int ofMissingKey = get(ports[0], "/stores/counts/k10").statusCode();
            two.resume();
            Lab.until("restored", () -> rows(get(ports[0], "/stores/counts")) == 10);
            List<Integer> ofKeys = new ArrayList<>();
            for (int i = 0; i < 10; i++) {
                ofKeys.add(answer(ports[0], "/stores/counts/k" + i + "?stale=true").statusCode());
            }
            assertAll(() -> assertEquals(List.of(503, 503), whileRestoring),
                    () -> assertEquals(503, ofMissingKey),
                    () -> assertEquals(Collections.nCopies(10, 200), ofKeys),
                    () -> assertEquals(404, answer(ports[0], "/stores/counts/k10?stale=true").statusCode()));
        }
    }

    @Test
    void standbyReplicasAddNoRowsToARange() throws InterruptedException {
        int[] ports = {FreePort.next(), FreePort.next()};
        writeTenKeys();
        try (KafkaStreams one = unstarted("one", ports[0], 1); KafkaStreams two = unstarted("two", ports[1], 1)) {
            one.start();
            two.start();
            lab.read("out", 10);
            Lab.until("copied", () -> Stream.of(one, two).allMatch(each -> hasTasks(each, 2, 2)
                    && each.state() == KafkaStreams.State.RUNNING && each.allLocalStorePartitionLags()
                            .getOrDefault("counts", Map.of()).values().stream().allMatch(it -> it.offsetLag() == 0)));
            assertEquals(10, rows(answer(ports[0], "/stores/counts?stale=true")));
        }
    }

    @Test
    void changesArePushed() throws Exception {
        int port = FreePort.next();
        lab.write("in", "a=x@1", "b=x@1");
        try (KafkaStreams one = instance("one", port)) {
            lab.read("out", 2);
            HttpRequest listening = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/stores/counts/a"))
                    .header("Accept", "text/event-stream").build();
            var answer = http.send(listening, HttpResponse.BodyHandlers.ofInputStream());
            assertEquals(200, answer.statusCode());
            try (var lines = new BufferedReader(new InputStreamReader(answer.body(), StandardCharsets.UTF_8))) {
                assertEquals("{\"key\":\"a\",\"value\":1,\"timestamp\":1}", next(lines));
                lab.write("in", "b=x@2", "a=x@3");
                assertEquals("{\"key\":\"a\",\"value\":2,\"timestamp\":3}", next(lines));
            }
            assertTrue(one.state().isRunningOrRebalancing());
        }
    }

    private static String next(BufferedReader lines) throws Exception {
        String line;
        while ((line = lines.readLine()) != null) if (line.startsWith("data: ")) return line.substring(6);
        throw new AssertionError("no more events");
    }

    @Test
    void instancesAskForTheirTokenAndSendItToEachOther(@TempDir Path home) throws Exception {
        int[] ports = {FreePort.next(), FreePort.next()};
        Path file = home.resolve("token");
        for (int i = 0; i < 10; i++) lab.write("in", "k" + i + "=x@100");
        try (KafkaStreams one = guarded("one", ports[0], file); KafkaStreams _ = guarded("two", ports[1], file)) {
            var all = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + ports[1] + "/stores/counts"))
                    .header("Authorization", "Bearer " + Files.readString(file).strip()).build();
            Lab.until("shared", () -> one.metadataForAllStreamsClients().stream()
                    .filter(each -> !each.topicPartitions().isEmpty()).count() == 2
                    && http.sendAsync(all, HttpResponse.BodyHandlers.ofString()).join().body()
                            .split("\\{", -1).length == 11);

            for (String path : List.of("/stores", "/stores/counts/k1")) {
                assertEquals(401, get(ports[0], path).statusCode());
            }
        }
    }

    private KafkaStreams guarded(String name, int port, Path token) {
        Properties settings = lab.settings("shown", name);
        settings.put("moldau.query.port", "" + port);
        settings.put("moldau.query.token.file", token.toString());
        var streams = new KafkaStreams(counts(), settings);
        streams.start();
        return streams;
    }

    @Test
    void whatCannotBeAnsweredIsSaid() throws Exception {
        int port = FreePort.next();
        try (KafkaStreams one = instance("one", port)) {
            Lab.untilRunning(one);
            HttpResponse<String> unknown = get(port, "/stores/count/a");
            assertEquals(404, unknown.statusCode());
            assertTrue(unknown.body().contains("no store count, but [counts, sessions, windows]"), unknown.body());
            assertEquals(400, get(port, "/stores/counts?limit=many").statusCode());
            assertEquals(404, get(port, "/").statusCode());
        }
        Properties settings = lab.settings("shown", "two");
        settings.put("moldau.query.port", "0");
        settings.put("moldau.query.host", "0.0.0.0");
        try (KafkaStreams open = new KafkaStreams(CountedWords.ours(), settings)) {
            var refused = assertThrows(ConfigException.class, open::start);
            assertTrue(refused.getMessage().contains("application.server"), refused.getMessage());
        }
    }
}
