package moldau.trials.proxy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import javax.net.SocketFactory;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.TopicPartition;
import moldau.console.Console;
import moldau.console.api.Apis;
import moldau.console.api.NodeMemory;
import moldau.console.api.Pulse;
import moldau.http.CallerClients;
import moldau.http.HttpListener;
import moldau.http.Logins;
import moldau.proxy.BrowserOrigins;
import moldau.proxy.ProxyDialect;
import moldau.proxy.RestProxy;
import moldau.records.subject.RegistryError;
import moldau.registry.rest.RestResponse;
import moldau.test.Moldau;
import moldau.test.RequestKind;
import moldau.trials.kit.FreePort;
import moldau.trials.proxy.ProxyUser.Exchange;
import moldau.trials.proxy.ProxyUser.Reply;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// The REST proxy and the console's charts and exports, on a broker with faults and with a registry that is down.
@Timeout(180)
@Tag("long")
@Tag("services")
class HttpUnderFaultsTest {
    private static final String CHUNKED = "Transfer-Encoding: chunked";
    private static final String NOT_SENT = "the record was not sent, because an earlier one failed";
    private static final String DOWN = "the registry is down";
    private static final byte[] WITH_SCHEMA = {0, 0, 0, 0, 1, 2};

    private static Moldau broker;
    private static CallerClients cluster;
    private static Console console;
    private static RestProxy proxy;
    private static ProxyUser reader;
    private static ProxyUser writer;

    @BeforeAll
    static void start() throws IOException {
        broker = Moldau.start();
        cluster = cluster("metadata.max.age.ms", "100");
        reader = new ProxyUser(SocketFactory.getDefault(), FreePort.next(), "127.0.0.1", null);
        writer = new ProxyUser(SocketFactory.getDefault(), FreePort.next(), "127.0.0.1", null);
        console = Console.start("127.0.0.1", reader.port(), false,
                Apis.of(cluster, "test", List.of(), new Pulse(null, 0), NodeMemory.NONE));
        proxy = new RestProxy(new HttpListener.Place("127.0.0.1", writer.port(), false, null),
                new Logins.Access(new OneAddress(), null, _ -> cluster("delivery.timeout.ms", "200")),
                new RestProxy.Setup(new BrowserOrigins(List.of(), false), ProxyDialect.CONFLUENT, () -> "c", false,
                        ""));
    }

    private static CallerClients cluster(String setting, String value) {
        return new CallerClients(() -> Map.of("bootstrap.servers", broker.bootstrapServers(), setting, value), null)
                .withRegistry(() -> _ -> RestResponse.of(new RegistryError(RegistryError.TIMED_OUT, DOWN)));
    }

    @AfterAll
    static void stop() {
        proxy.close();
        console.close();
        cluster.close();
        broker.close();
    }

    private static void write(String topic, int partition, byte[] value) {
        try (Producer producer = Producer.open(Map.of("bootstrap.servers", broker.bootstrapServers()))) {
            producer.send(new Event(topic, partition, Event.NOW, null, value, List.of())).join();
        }
    }

    @Test
    void aStreamWaitsForAFullDiskOnceAndNotForEachRecord() throws IOException {
        broker.createTopic("full", 1);
        try (var _ = broker.refuse(RequestKind.PRODUCE, "KAFKA_STORAGE_ERROR");
                Exchange stream = writer.begin("POST /v3/clusters/c/topics/full/records HTTP/1.1", CHUNKED)) {
            // The spaces are more than the proxy reads at once.
            stream.writeChunk("{'value':{'type':'JSON','data':1}}" + " ".repeat(40_000)
                    + "{'value':{'type':'JSON','data':2}}");

            assertTrue(stream.next("{\"error_code\":").startsWith("503"));
            String second = stream.next("{\"error_code\":");
            assertTrue(second.startsWith("503,'message':'" + NOT_SENT), second);
        }
    }

    @Test
    void aBatchWaitsForTheRegistryOnceAndNotForEachRecord() throws IOException {
        broker.createTopic("typed", 1);

        Reply reply = writer.post("/v3/clusters/c/topics/typed/records:batch", "{'entries':["
                + "{'id':'a','value':{'schema_id':1,'data':1}},{'id':'b','value':{'schema_id':1,'data':2}}]}");

        assertEquals("[503,503]", reply.expect(207).column("error_code", "failures"));
        assertTrue(reply.text("failures", 1, "message").contains(NOT_SENT), reply.body());
    }

    @Test
    void recordsWhoseSchemaCannotBeHadAreNeitherExportedNorSummed() throws IOException {
        broker.createTopic("encoded", 1);
        write("encoded", 0, WITH_SCHEMA);
        String topic = "/api/topics/encoded/";

        assertTrue(reader.get(topic + "export").expect(503).body().contains(DOWN));
        assertTrue(reader.await("GET", topic + "records?where=paid", DOWN).text("remarks").contains(DOWN));
        // The stream may have begun before the record arrives. It must then end without having counted it.
        String sums = reader.get(topic + "chart?measure=sum&field=total").body();
        assertFalse(sums.contains("\"read\":1"), sums);
        try (Exchange counts = reader.begin("GET " + topic + "chart HTTP/1.0")) {
            awaitEvent(counts, "'total':1.0");
        }
    }

    private static void awaitEvent(Exchange stream, String text) throws IOException {
        while (!stream.next("data: ").contains(text)) {
            // The test's timeout ends the wait.
        }
    }

    @Test
    void aChartCountsThePartitionsThatAreAddedWhileItIsShown() throws IOException {
        broker.createTopic("growing", 1);
        try (Exchange chart = reader.begin("GET /api/topics/growing/chart?measure=sum&field=n HTTP/1.0")) {
            chart.next("data: ");
            cluster.admin().topics().createPartitions("growing", 2, null);
            write("growing", 1, "{\"n\":7}".getBytes(UTF_8));

            awaitEvent(chart, "'total':7.0");
        }
    }

    @Test
    void aCommittedRecordThatRetentionHasDeletedIsNotCalledAborted() throws IOException {
        broker.createTopic("paid", 1);
        try (Producer producer = Producer.open(
                Map.of("bootstrap.servers", broker.bootstrapServers(), "transactional.id", "payer"))) {
            producer.initTransactions();
            for (int i = 0; i < 2; i++) producer.send(Event.of("paid", null, new byte[1]));
            producer.commitTransaction();
        }
        cluster.admin().offsets().deleteRecords(Map.of(new TopicPartition("paid", 0), 1L)).await().all();

        Reply reply = reader.await("GET", "/api/topics/paid/outcomes?of=0:0,0:1", "committed");

        assertEquals("{'0:0':'unknown','0:1':'committed'}", reply.text("outcomes"));
    }
}
