package moldau.trials.proxy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.LongStream;
import javax.net.SocketFactory;
import moldau.base.fault.Planted;
import moldau.client.Consumer;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.Received;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.ConfigOp;
import moldau.console.Console;
import moldau.console.api.Apis;
import moldau.console.api.NodeMemory;
import moldau.console.api.Pulse;
import moldau.http.CallerClients;
import moldau.http.HttpListener;
import moldau.http.Logins;
import moldau.http.RecordReader;
import moldau.http.ServiceContext;
import moldau.http.ServiceMemory;
import moldau.http.ServiceMemory.Charge;
import moldau.http.ServiceMemory.Use;
import moldau.proxy.BrowserOrigins;
import moldau.proxy.ProxyDialect;
import moldau.proxy.RestProxy;
import moldau.test.Moldau;
import moldau.trials.kit.FreePort;
import moldau.trials.proxy.ProxyUser.Reply;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;

/// The REST proxy and the console within a small share of the heap.
@Timeout(120)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("long")
@Tag("services")
class HttpMemoryTest {
    private static final int MIB = 1 << 20;
    private static final ServiceMemory MEMORY = new ServiceMemory(8 * MIB);
    private static final List<Throwable> BUGS = new CopyOnWriteArrayList<>();
    private static final String TOO_LARGE = "too large for this node";

    private static Moldau broker;
    private static CallerClients cluster;
    private static Console console;
    private static RestProxy proxy;
    private static ProxyUser page;
    private static ProxyUser program;

    @BeforeAll
    static void start() throws IOException {
        broker = Moldau.start();
        cluster = new CallerClients(broker.bootstrapServers());
        var context = new ServiceContext(MEMORY, (_, bug) -> BUGS.add(bug));
        page = new ProxyUser(SocketFactory.getDefault(), FreePort.next(), "127.0.0.1", null);
        program = new ProxyUser(SocketFactory.getDefault(), FreePort.next(), "127.0.0.1", null);
        console = Console.start(new HttpListener.Place("127.0.0.1", page.port(), false, null, context),
                Apis.of(cluster, "test", List.of(), new Pulse(null, 0), NodeMemory.NONE), null);
        proxy = new RestProxy(new HttpListener.Place("127.0.0.1", program.port(), false, null, context),
                new Logins.Access(new OneAddress(), null, _ -> new CallerClients(broker.bootstrapServers())),
                new RestProxy.Setup(new BrowserOrigins(List.of(), false), ProxyDialect.CONFLUENT, () -> "c", false,
                        ""));
        // Offset 1 is too large to unpack, and offset 2 is too large to parse. All are in one batch.
        broker.createTopic("documents", 1);
        write("documents", 0, "zstd", json("{'n':0}"), json("{'n':1,'text':'" + "x".repeat(3 * MIB) + "'}"),
                json("{'n':2,'list':[" + "{},".repeat(40_000) + "{}]}"), json("{'n':3}"));
    }

    @AfterAll
    static void stop() throws InterruptedException {
        proxy.close();
        console.close();
        cluster.close();
        broker.close();
        assertEquals(List.of(), BUGS);
        // A request gives its memory back after its response has left.
        for (int i = 0; i < 600 && MEMORY.usedBytes() > 0; i++) Thread.sleep(50);
        assertEquals(0, MEMORY.usedBytes());
    }

    private static byte[] json(String text) {
        return text.replace('\'', '"').getBytes(UTF_8);
    }

    /// Writes one batch.
    private static void write(String topic, int partition, String codec, byte[]... values) {
        try (Producer producer = Producer.open(Map.of("bootstrap.servers", broker.bootstrapServers(),
                "compression.type", codec, "max.request.size", "" + 8 * MIB, "batch.size", "" + 4 * MIB,
                "linger.ms", "60000", "delivery.timeout.ms", "120000"))) {
            var sent = new ArrayList<CompletableFuture<?>>();
            for (byte[] each : values) {
                sent.add(producer.send(new Event(topic, partition, Event.NOW, null, each, List.of())));
            }
            producer.flush();
            sent.forEach(CompletableFuture::join);
        }
    }

    private static void set(byte type, String name, String key, String value) {
        cluster.admin().configs().alter(type, name, List.of(new ConfigOp(key, ConfigOp.SET, value)));
    }

    private static byte[] noise(int size) {
        byte[] bytes = new byte[size];
        new Random(size).nextBytes(bytes);
        return bytes;
    }

    @Test
    void aPageNamesTheRecordThatIsTooLargeAndGoesOn() throws IOException {
        Reply all = program.get("/topics/documents/records").expect(200);
        assertEquals("[0,1,2,3]", all.column("offset", "records"));
        assertTrue(all.text("records", 1, "error").contains(TOO_LARGE));
        assertFalse(((Map<?, ?>) all.at("records", 1)).containsKey("value"), "it must not look like a tombstone");

        Reply found = program.get("/topics/documents/records?where=n%3D3").expect(200);
        assertEquals("[1,2,3]", found.column("offset", "records"));
        assertTrue(found.text("records", 1, "error").contains(TOO_LARGE));
    }

    @Test
    void aSearchSaysWhatItLeftOutAndAnExportIsRefused() throws IOException {
        Reply found = page.get("/api/topics/documents/records?where=n%3E-1").expect(200);
        assertEquals("['3','0']", found.column("offset", "records"));
        assertTrue(found.text("leftOut").startsWith("'2 records are too large"), found.body());

        assertEquals("[null,null,true,null]", page.get("/api/topics/documents/records").column("tooLarge", "records"));
        assertTrue(page.get("/api/topics/documents/export").expect(507).body().contains("offset 1 of documents-0"));
    }

    @Test
    void aConsumerInstanceStopsAtTheRecordThatIsTooLargeUntilItSeeks() throws IOException {
        String path = "/consumers/g/instances/c";
        program.post("/consumers/g", "{'name':'c','format':'json','auto.offset.reset':'earliest'}").expect(200);
        program.post(path + "/assignments", "{'partitions':[{'topic':'documents','partition':0}]}").expect(204);
        assertEquals("[0]", program.await("GET", path + "/records", "offset").column("offset"));
        assertTrue(program.await("GET", path + "/records", "offset").expect(507).body().contains("offset 1 of"));

        program.post(path + "/positions", "{'offsets':[{'topic':'documents','partition':0,'offset':2}]}").expect(204);
        assertEquals("[2,3]", program.await("GET", path + "/records", "offset").column("offset"));
        program.send("DELETE", path, "").expect(204);
    }

    /// It comes last, because its member stays for as long as its jobs are locked.
    @Test
    @Order(Integer.MAX_VALUE)
    void aJobThatIsTooLargeComesWithTheOthers() throws IOException {
        set(AdminConfigs.GROUP, "workers", "share.auto.offset.reset", "earliest");

        Reply jobs = program.await("POST", "/queues/workers/take?topic=documents&limit=9", "receipt").expect(200);

        assertEquals("[1,1,1,1]", jobs.column("delivery_count", "records"));
        assertTrue(jobs.text("records", 1, "error").contains(TOO_LARGE));
        assertEquals("{'n':3}", jobs.text("records", 3, "value"));
    }

    @Test
    @Order(Integer.MAX_VALUE - 1)
    void aJobWhoseMemoryOthersHoldIsGivenBackAndNotSentWithoutItsContent() throws IOException {
        broker.createTopic("scans", 1);
        set(AdminConfigs.GROUP, "clerks", "share.auto.offset.reset", "earliest");
        write("scans", 0, "zstd", json("0"), json("'" + "x".repeat(500_000) + "'"));
        String take = "/queues/clerks/take?topic=scans&limit=9";

        try (Charge others = MEMORY.open(Use.RECORDS)) {
            others.add(others.available() - 2 * MIB - RecordReader.CONSUMER_BYTES - (128 << 10));
            assertEquals("[0]", program.await("POST", take, "receipt").expect(200).column("offset", "records"));
        }

        Reply later = program.await("POST", take, "receipt").expect(200);
        assertEquals("[1] [2]", later.column("offset", "records") + " " + later.column("delivery_count", "records"));
    }

    @Test
    void aBatchThatIsTooLargeToFetchHoldsUpNeitherItsPartitionNorOthers() throws IOException {
        broker.createTopic("videos", 2);
        set(AdminConfigs.TOPIC, "videos", "max.message.bytes", "" + 4 * MIB);
        write("videos", 0, "none", noise(3 * MIB));
        write("videos", 0, "none", json("1"));
        write("videos", 1, "none", json("2"));

        var seen = new HashSet<String>();
        Reply reply = null;
        while (reply == null || !(Boolean) reply.at("end")) {
            reply = program.get("/topics/videos/records?offset=" + (reply == null ? 0 : reply.at("next"))).expect(200);
            for (Object each : (List<?>) reply.at("records")) {
                Map<?, ?> record = (Map<?, ?>) each;
                seen.add(record.get("partition") + ":" + record.get("offset") + " " + record.containsKey("error"));
            }
        }
        assertEquals(new HashSet<>(List.of("0:0 true", "0:1 false", "1:0 false")), seen);
    }

    @Test
    void aReaderHoldsOneResponseAndOneRecordWhateverItsPartitionsUnpackTo() {
        int partitions = 12;
        broker.createTopic("logs", partitions);
        byte[][] lines = new byte[300][];
        Arrays.fill(lines, json("'" + "line ".repeat(1_000) + "'"));
        for (int i = 0; i < partitions; i++) write("logs", i, i % 2 == 0 ? "zstd" : "gzip", lines);
        var own = new ServiceMemory(8 * MIB);
        var offsets = new ArrayList<List<Long>>();
        for (int i = 0; i < partitions; i++) offsets.add(new ArrayList<>());

        try (RecordReader reader = cluster.reader(own, Map.of("max.poll.records", "1"))) {
            reader.consumer().assign(cluster.admin().topics().partitions("logs"));
            for (int count = 0; count < partitions * lines.length; ) {
                RecordReader.Read read = reader.next(Duration.ofSeconds(1));
                if (read == null) continue;
                offsets.get(read.whole().partition()).add(read.record().offset());
                assertTrue(own.usedBytes() < MIB, "" + own.usedBytes());
                if (++count % 1_000 != 0) continue;
                reader.rest();
                assertEquals(RecordReader.CONSUMER_BYTES, own.usedBytes());
            }
        }
        for (List<Long> each : offsets) assertEquals(LongStream.range(0, lines.length).boxed().toList(), each);
        assertEquals(0, own.usedBytes());
    }

    @Test
    void aSnappyBatchCostsTheBlockThatIsUnpackedAndNotTheLargestItCouldHold() {
        broker.createTopic("photos", 1);
        byte[][] photos = new byte[200][];
        Arrays.setAll(photos, i -> noise(1_000 + i));
        write("photos", 0, "snappy", photos);
        var own = new ServiceMemory(20 * MIB);

        try (RecordReader reader = cluster.reader(own, Map.of("max.poll.records", "1"))) {
            reader.consumer().assign(cluster.admin().topics().partitions("photos"));
            RecordReader.Read read = null;
            while (read == null) read = reader.next(Duration.ofSeconds(1));

            assertEquals(0, read.whole().offset());
            assertTrue(own.usedBytes() < MIB, "" + own.usedBytes());
        }
    }

    @Test
    void whileMemoryIsShortPagesAreShorterAndReadersAreRefusedButWritersAreNot() throws IOException {
        broker.createTopic("busy", 1);
        write("busy", 0, "none", json("1"), json("2"));
        try (Charge slowReaders = MEMORY.open(Use.PAGES)) {
            slowReaders.add(MEMORY.limit(Use.PAGES) / 2);
            Reply reply = program.get("/topics/busy/records").expect(200);
            assertEquals("[0] false", reply.column("offset", "records") + " " + reply.text("end"));
        }
        try (Charge others = MEMORY.open(Use.CONSUMERS)) {
            others.add(others.limit());
            program.get("/topics/busy/records").expect(503);
            page.get("/api/topics/busy/records").expect(503);
            // A browser gives a stream up for good at any other status.
            assertTrue(program.get("/topics/busy/events", "Accept: text/event-stream").expect(200).body()
                    .startsWith("event: failure\ndata: {\"error_code\":503"));
            String resumed = program.get("/topics/busy/events", "Accept: text/event-stream", "Last-Event-ID: 0:1")
                    .expect(200).body();
            assertTrue(resumed.startsWith("event: failure\n") && resumed.endsWith("\nid: 0:1\n\n"), resumed);
            program.post("/topics/busy?schema=none", "3").expect(200);
        }
    }

    @Test
    void lagIsMeasuredWithoutUnpackingTheRecord() {
        try (Consumer times = cluster.recordTimes(Map.of("max.partition.fetch.bytes", "16384"))) {
            var partition = new TopicPartition("documents", 0);
            times.assign(List.of(partition));
            times.seek(partition, 1);
            List<Received> polled = List.of();
            while (polled.isEmpty()) polled = times.poll(Duration.ofSeconds(1));

            assertEquals(1, polled.getFirst().offset());
            assertTrue(polled.getFirst().timestampMs() > 0 && polled.getFirst().value() == null);
        }
    }

    @Test
    void aClientWhoseEventLoopHasFailedIsReplaced() throws InterruptedException {
        try (var own = new CallerClients(broker.bootstrapServers())) {
            ClusterAdmin failed = own.admin();
            failed.links().loop().insist(() -> {
                throw new Planted("the loop of a caller's client");
            });
            while (!failed.links().failure().hasHappened()) Thread.sleep(10);

            assertNotSame(failed, own.admin());
            assertEquals(1, own.admin().topics().partitions("documents").size());
        }
    }
}
