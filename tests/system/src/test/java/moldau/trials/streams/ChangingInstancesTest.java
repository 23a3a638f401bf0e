package moldau.trials.streams;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.IntStream;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.common.serialization.Serdes;
import moldau.client.engine.producer.Murmur2;
import moldau.streams.KafkaStreams;
import moldau.streams.StoreQueryParameters;
import moldau.streams.StreamsBuilder;
import moldau.streams.errors.InvalidStateStoreException;
import moldau.streams.kstream.Consumed;
import moldau.streams.kstream.Materialized;
import moldau.streams.kstream.TimeWindows;
import moldau.streams.state.QueryableStoreTypes;
import moldau.streams.state.Stores;
import moldau.trials.kit.FreePort;
import moldau.trials.torture.Proxy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What queries and browsers get while instances come and go, and while the cluster does not answer.
@Tag("long")
@Tag("slow")
@Tag("libraries")
class ChangingInstancesTest {
    @TempDir
    Path home;

    private Lab lab;
    private final List<KafkaStreams> instances = new ArrayList<>();
    private final List<HttpURLConnection> calls = new ArrayList<>();

    @BeforeEach
    void start() {
        lab = Lab.ours(home);
        lab.create("out", 1);
    }

    @AfterEach
    void stop() throws Exception {
        calls.forEach(HttpURLConnection::disconnect);
        instances.forEach(KafkaStreams::close);
        lab.close();
    }

    private KafkaStreams instance(StreamsBuilder builder, Map<String, ?> more) {
        Properties settings = lab.settings("shop", "number" + instances.size());
        settings.put("statestore.cache.max.bytes", "0");
        settings.put("moldau.handover.timeout.ms", "0");
        settings.putAll(more);
        instances.add(new KafkaStreams(builder.build(), settings));
        instances.getLast().start();
        return instances.getLast();
    }

    /// A table whose values are JSON.
    private static StreamsBuilder orders() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.table("in", Consumed.with(Serdes.String(), Serdes.ByteArray()),
                        Materialized.as(Stores.inMemoryKeyValueStore("orders")))
                .toStream().mapValues(_ -> "seen").to("out");
        return builder;
    }

    /// Opens an event stream as a browser does, which never asks again after another status than 200.
    private BufferedReader follow(int port, String path, String lastId) throws IOException {
        var call = (HttpURLConnection) URI.create("http://127.0.0.1:" + port + path).toURL().openConnection();
        calls.add(call);
        call.setReadTimeout((int) Lab.PATIENCE.toMillis());
        call.setRequestProperty("Accept", "text/event-stream");
        if (lastId != null) call.setRequestProperty("Last-Event-ID", lastId);
        assertEquals(200, call.getResponseCode());
        assertEquals("text/event-stream", call.getContentType());
        return new BufferedReader(new InputStreamReader(call.getInputStream(), UTF_8));
    }

    /// The next event as `name data`.
    private static String next(BufferedReader lines) throws IOException {
        String name = "message";
        int beats = 0;
        for (String line; beats < 4 && (line = lines.readLine()) != null; ) {
            if (line.equals(":")) beats++;
            if (line.startsWith("event: ")) name = line.substring(7);
            if (line.startsWith("data: ")) return name + " " + line.substring(6);
        }
        throw new AssertionError("no event");
    }

    /// The body of the answer; empty if its status is not 200.
    private static String get(int port, String path) {
        try (var body = URI.create("http://127.0.0.1:" + port + path).toURL().openStream()) {
            return new String(body.readAllBytes(), UTF_8);
        } catch (IOException _) {
            return "";
        }
    }

    private static int activeTasks(KafkaStreams streams) {
        return streams.metadataForLocalThreads().stream().mapToInt(each -> each.activeTasks().size()).sum();
    }

    private static String keyIn(int partition, int partitions) {
        return IntStream.range(0, 100).mapToObj(each -> "k" + each)
                .filter(each -> Murmur2.partition(each.getBytes(UTF_8), partitions) == partition).findFirst()
                .orElseThrow();
    }

    @Test
    void anInstanceWithoutTasksSendsChanges() throws Exception {
        lab.create("in", 1);
        int[] ports = {FreePort.next(), FreePort.next()};
        KafkaStreams one = instance(orders(), Map.of("moldau.query.port", ports[0]));
        KafkaStreams two = instance(orders(), Map.of("moldau.query.port", ports[1]));
        Lab.untilRunning(one);
        Lab.untilRunning(two);
        lab.write("in", "a={}@1");
        lab.read("out", 1);
        for (int port : ports) {
            assertEquals("message {\"key\":\"a\",\"value\":{},\"timestamp\":1}",
                    next(follow(port, "/stores/orders", "0")));
        }
    }

    @Test
    void aBrowserIsToldToAskAgainWhileAStoreIsRestored() throws Exception {
        lab.create("in", 1);
        int port = FreePort.next();
        Properties settings = lab.settings("shop", "paused");
        settings.put("moldau.query.port", port);
        instances.add(new KafkaStreams(orders().build(), settings));
        instances.getLast().pause();
        instances.getLast().start();
        String event = next(follow(port, "/stores/orders", null));
        assertTrue(event.startsWith("failure {\"error\":"), event);
    }

    @Test
    void aBrowserGetsTheCurrentRowsIfItsIdIsOfAnEarlierChangelog() throws Exception {
        lab.create("in", 1);
        int port = FreePort.next();
        lab.write("in", "a={}@1");
        Lab.untilRunning(instance(orders(), Map.of("moldau.query.port", port)));
        Lab.until("answered", () -> get(port, "/stores/orders").contains("\"a\""));
        BufferedReader ofMorePartitions = follow(port, "/stores/orders", "0-0");
        BufferedReader ofALongerLog = follow(port, "/stores/orders", "500");
        lab.write("in", "b={}@2");
        String now = "now [{\"key\":\"a\",\"value\":{},\"timestamp\":1}]";
        assertAll(() -> assertEquals(now, next(ofMorePartitions)), () -> assertEquals(now, next(ofALongerLog)));
    }

    @Test
    void jsonWithLineBreaksIsOneEvent() throws Exception {
        lab.create("in", 1);
        int port = FreePort.next();
        lab.write("in", "a={\r\n\"n\":1}\n@1");
        Lab.untilRunning(instance(orders(), Map.of("moldau.query.port", port)));
        lab.read("out", 1);
        assertEquals("message {\"key\":\"a\",\"value\":{  \"n\":1} ,\"timestamp\":1}",
                next(follow(port, "/stores/orders", "0")));
    }

    @Test
    void numbersOfOtherInstancesKeepTheirDigits() throws Exception {
        lab.create("in", 2);
        int[] ports = {FreePort.next(), FreePort.next()};
        String value = "{\"total\":1.000000000000000001,\"price\":19.90}";
        KafkaStreams one = instance(orders(), Map.of("moldau.query.port", ports[0]));
        KafkaStreams two = instance(orders(), Map.of("moldau.query.port", ports[1]));
        Lab.until("shared", () -> activeTasks(one) == 1 && activeTasks(two) == 1);
        lab.write("in", "a=" + value + "@1");
        for (int port : ports) {
            List<String> answers = new ArrayList<>();
            Lab.until("answered",
                    () -> answers.add(get(port, "/stores/orders")) && answers.getLast().contains("\"a\""));
            assertEquals("[{\"key\":\"a\",\"value\":" + value + ",\"timestamp\":1}]", answers.getLast());
        }
    }

    @Test
    void aGlobalTableIsFollowedInEveryPartitionAndPastRecordsWithoutKeys() throws Exception {
        lab.create("in", 2);
        int port = FreePort.next();
        String key = keyIn(0, 2);
        StreamsBuilder builder = new StreamsBuilder();
        builder.globalTable("in", Materialized.as(Stores.inMemoryKeyValueStore("prices")));
        instance(builder, Map.of("moldau.query.port", port));
        BufferedReader ofAll = follow(port, "/stores/prices", null);
        BufferedReader ofKey = follow(port, "/stores/prices/" + key, null);
        assertEquals("now []", next(ofAll));
        try (Producer producer = Producer.open(Map.of("bootstrap.servers", lab.address()))) {
            producer.send(new Event("in", 1, 1, null, "x".getBytes(UTF_8), List.of())).join();
            producer.send(new Event("in", 1, 2, key.getBytes(UTF_8), "y".getBytes(UTF_8), List.of())).join();
        }
        String change = "message {\"key\":\"" + key + "\",\"value\":\"y\",\"timestamp\":2}";
        assertAll(() -> assertEquals(change, next(ofAll)), () -> assertEquals(change, next(ofKey)));
    }

    @Test
    void anIteratorThrowsIfItsPartitionsAreClosedMeanwhile() throws Exception {
        lab.create("in", 2);
        lab.write("in", keyIn(0, 2) + "=x@1", keyIn(1, 2) + "=x@1");
        StreamsBuilder builder = new StreamsBuilder();
        var grouped = builder.<String, String>stream("in").groupByKey();
        grouped.count(Materialized.as(Stores.inMemoryKeyValueStore("counts")));
        grouped.windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofMillis(10))).count(Materialized.as("windows"))
                .toStream((window, _) -> window.key()).mapValues(count -> count.toString()).to("out");
        KafkaStreams streams = instance(builder, Map.of());
        lab.read("out", 2);
        Lab.untilRunning(streams);
        try (var counts = streams.store(
                        StoreQueryParameters.fromNameAndType("counts", QueryableStoreTypes.keyValueStore())).all();
                var windows = streams.store(
                        StoreQueryParameters.fromNameAndType("windows", QueryableStoreTypes.windowStore())).all()) {
            streams.close();
            assertAll(() -> assertThrows(InvalidStateStoreException.class, () -> readToTheEnd(counts)),
                    () -> assertThrows(InvalidStateStoreException.class, () -> readToTheEnd(windows)));
        }
    }

    private static void readToTheEnd(Iterator<?> entries) {
        while (entries.hasNext()) entries.next();
    }

    @Test
    void aLeaderAssignsAgainIfTheClusterDidNotAnswerIt() throws Exception {
        lab.create("in", 1);
        lab.write("in", "a=x@1");
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("in").to("out");
        try (Proxy proxy = new Proxy(Integer.parseInt(lab.address().substring(lab.address().indexOf(':') + 1)))) {
            proxy.weather(Proxy.Weather.CUT);
            KafkaStreams streams = instance(builder, Map.of("admin.bootstrap.servers", "127.0.0.1:" + proxy.port(),
                    "admin.default.api.timeout.ms", "1000", "admin.request.timeout.ms", "1000"));
            Lab.until("refused", () -> streams.metadataForLocalThreads().stream()
                    .anyMatch(each -> each.threadState().equals("PARTITIONS_ASSIGNED")));
            proxy.weather(Proxy.Weather.CALM);
            assertEquals(List.of("a=x"), lab.read("out", 1));
        }
    }
}
