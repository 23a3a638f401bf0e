package moldau.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.math.BigDecimal;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.stream.IntStream;
import moldau.client.Consumer;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.Received;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.TopicSpec;
import moldau.records.json.JsonFields;
import moldau.records.json.PlainJson;
import moldau.records.subject.SchemaDefinition;
import moldau.records.value.Decoded;
import moldau.records.value.RecordDecoder;
import moldau.registry.rest.LocalRegistry;
import moldau.registry.rest.Registry;
import moldau.registry.rest.RegistryClient;
import moldau.registry.rest.RemoteRegistry;
import moldau.registry.rest.RestRequest;
import moldau.registry.rest.RestResponse;
import moldau.registry.store.SchemaRecord;
import moldau.registry.store.SchemaStore;
import moldau.registry.store.Subjects;
import moldau.wire.Errors;
import moldau.wire.batch.Header;
import moldau.wire.batch.SchemaMark;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The registry of one node over HTTP, on a topic that another registry began. Single quotes stand for double ones.
@Timeout(120)
class RegistryTest {
    @TempDir
    static Path folder;

    private static NodeServer server;
    private static ClusterAdmin admin;
    private static Producer producer;
    private static Registry http;

    @BeforeAll
    static void start() throws IOException {
        server = NodeServer.startDevelopment(Map.of("listeners", "PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:0",
                "log.dirs", folder.toString(), "moldau.http.listeners", "http://127.0.0.1:0",
                "moldau.durability", "replicated"));
        admin = ClusterAdmin.open(server.clientSettings());
        producer = Producer.open(server.clientSettings());
        http = new RemoteRegistry(server.consoleAddress().orElseThrow());
        assertEquals("[]", ask("GET /subjects"));
        assertEquals(null, admin.topics().find(SchemaStore.TOPIC), "reading makes no topic");
        admin.topics().create(new TopicSpec(SchemaStore.TOPIC, 1, (short) 1, Map.of("cleanup.policy", "compact")),
                false);
        try (var sample = RegistryTest.class.getResourceAsStream("schemas-topic.txt")) {
            new String(sample.readAllBytes(), StandardCharsets.UTF_8).lines().skip(1).map(line -> line.split("\t"))
                    .forEach(both -> producer.send(Event.of(SchemaStore.TOPIC, both[0].getBytes(),
                            both.length > 1 ? both[1].getBytes() : null)));
        }
        producer.flush();
    }

    @AfterAll
    static void stop() {
        producer.close();
        admin.close();
        server.close();
    }

    private static String ask(String line) {
        return ask(line, "");
    }

    /// The body, or the code of the error.
    private static String ask(String line, String body) {
        RestResponse answer = http.ask(new RestRequest(line.split(" ")[0], line.split(" ")[1], _ -> null,
                body.replace('\'', '"')));
        if (answer.status() < 400) return answer.body().replace('"', '\'');
        String code = JsonFields.read(answer.body()).all().get("error_code").toString();
        assertTrue(code.startsWith(Integer.toString(answer.status())), answer.toString());
        return code;
    }

    private static String schema(String text, String more) {
        return "{'schema':" + PlainJson.write(text.replace('\'', '"')) + more + "}";
    }

    private static String record(String name, String fields) {
        return "{'type':'record','name':'" + name + "','fields':[" + fields + "]}";
    }

    private static int register(String subject, String text, String more) {
        String answer = ask("POST /subjects/" + subject + "/versions", schema(text, more));
        assertTrue(answer.startsWith("{"), answer);
        return JsonFields.read(answer.replace('\'', '"')).number("id");
    }

    private static int register(RegistryClient registry, String subject, String text) {
        var definition = new SchemaDefinition("AVRO", text.replace('\'', '"'), List.of(), null, null);
        return registry.register(subject, definition, false, Map.of()).id();
    }

    private static List<SchemaRecord> topic() {
        var partition = new TopicPartition(SchemaStore.TOPIC, 0);
        var records = new ArrayList<SchemaRecord>();
        try (Consumer consumer = Consumer.open(server.clientSettings())) {
            consumer.assign(List.of(partition));
            consumer.seek(partition, 0);
            long end = admin.offsets().at(List.of(partition), AdminOffsets.LATEST).get(partition);
            while (consumer.position(partition) < end) {
                for (Received each : consumer.poll(Duration.ofMillis(100))) {
                    records.add(new SchemaRecord(new String(each.key()),
                            each.value() == null ? null : new String(each.value())));
                }
            }
        }
        return records;
    }

    @Test
    void theTopicOfAnotherRegistryOpensAndGoesOnInItsFormat() {
        assertEquals("[1,2]", ask("GET /subjects/old-value/versions"));
        assertEquals("{'compatibilityLevel':'FULL'}", ask("GET /config/old-value"));
        assertEquals("'int'", ask("GET /schemas/ids/21/schema"));
        assertEquals("{'type':'string'}", ask("GET /contexts/.east/schemas/ids/21/schema"));
        assertEquals("[':.east:old-value']", ask("GET /subjects?subjectPrefix=:.east:"));
        assertEquals("42205", ask("POST /subjects/:.east:new/versions", schema("'int'", "")));
        assertEquals("40401", ask("GET /subjects/gone/versions"));
        assertEquals("'float'", ask("GET /schemas/ids/23/schema"));
        assertEquals("40403", ask("GET /schemas/ids/40"));
        assertEquals(24, register("who.proto", "syntax='proto3'; message Who { string name=1; }",
                ",'schemaType':'PROTOBUF'"));
        assertEquals("[25]", ask("GET /subjects/who.proto/versions/1/referencedby"));
        assertEquals("42206", ask("DELETE /subjects/who.proto"));

        int id = register("new", "{ 'type': 'boolean' }", "");
        assertTrue(id > 40, "the id of what was erased is not given again: " + id);
        assertEquals("1", ask("DELETE /subjects/old-value/versions/1"));
        assertEquals("1", ask("DELETE /subjects/old-value/versions/1?permanent=true"));

        List<SchemaRecord> records = topic();
        assertTrue(records.contains(new SchemaRecord(
                "{\"keytype\":\"SCHEMA\",\"subject\":\"new\",\"version\":1,\"magic\":1}",
                "{\"subject\":\"new\",\"version\":1,\"id\":" + id
                        + ",\"schema\":\"\\\"boolean\\\"\",\"deleted\":false}")));
        assertEquals(null, Subjects.NONE.with(compacted(records)).version("old-value", 1));
    }

    /// What is left when compaction has taken the tombstones too.
    private static List<SchemaRecord> compacted(List<SchemaRecord> records) {
        var seen = new HashSet<String>();
        return records.reversed().stream().filter(each -> seen.add(each.key()) && each.value() != null).toList()
                .reversed();
    }

    @Test
    void aSubjectLivesAndDies() {
        String first = record("Life", "{'name':'a','type':'int'}");
        String second = record("Life", "{'name':'a','type':'long'}");
        int id = register("a%2Fb%20c", first, "");
        assertEquals(id, register("a%2Fb%20c", first.replace(",", " , "), ""));
        assertEquals(id, register("twin", first, ""));
        assertEquals("['a/b c','twin']", ask("GET /schemas/ids/" + id + "/subjects"));
        int next = register("twin", second, "");
        String wider = schema(record("Life", "{'name':'b','type':'int'}"), "");
        assertEquals("40901", ask("POST /subjects/twin/versions", wider));
        assertEquals("{'is_compatible':false}", ask("POST /compatibility/subjects/twin/versions/latest", wider));
        assertEquals("40403", ask("POST /subjects/twin", wider));
        assertTrue(ask("POST /apis/ccompat/v7/subjects/twin", schema(second, "")).contains("'version':2,'id':" + next));
        assertEquals("40408", ask("GET /config/twin"));
        assertEquals("{'compatibility':'NONE'}", ask("PUT /config/twin", "{'compatibility':'NONE'}"));
        assertEquals("{'is_compatible':true}", ask("POST /compatibility/subjects/twin/versions", wider));

        assertEquals("40405", ask("DELETE /subjects/twin?permanent=true"));
        assertEquals("40407", ask("DELETE /subjects/twin/versions/2?permanent=true"));
        assertEquals("2", ask("DELETE /subjects/twin/versions/latest"));
        assertEquals("40406", ask("DELETE /subjects/twin/versions/2"));
        assertEquals("[1]", ask("DELETE /subjects/twin"));
        assertEquals("40404", ask("DELETE /subjects/twin"));
        assertEquals("40408", ask("GET /config/twin"));
        assertEquals("[1,2]", ask("GET /subjects/twin/versions?deleted=true"));
        assertEquals(second, ask("GET /schemas/ids/" + next + "/schema"));
        assertEquals("[1,2]", ask("DELETE /subjects/twin?permanent=true"));
        assertEquals("40403", ask("GET /schemas/ids/" + next));
        assertEquals(next, Subjects.NONE.with(compacted(topic())).highestIds().get("."), "compaction frees no id");
    }

    @Test
    void importsContextsAliasesAndNormalForms() {
        assertEquals("42205", ask("POST /subjects/:.in:a/versions", schema("'int'", ",'id':7")));
        assertEquals("{'mode':'IMPORT'}", ask("PUT /mode/:.in:", "{'mode':'IMPORT'}"));
        assertEquals("42205", ask("POST /subjects/:.in:a/versions", schema("'int'", "")));
        assertEquals(7, register(":.in:a", "'int'", ",'id':7,'version':3"));
        assertEquals("42205", ask("POST /contexts/.in/subjects/b/versions", schema("'long'", ",'id':7")));
        assertEquals("{'mode':'IMPORT'}", ask("DELETE /mode/:.in:"));
        assertEquals("42205", ask("PUT /mode/:.in:", "{'mode':'IMPORT'}"));
        assertEquals(8, register(":.in:a", "'long'", ""));
        assertEquals("[3,4]", ask("GET /contexts/.in/subjects/a/versions"));
        assertEquals("'long'", ask("GET /schemas/ids/8/schema?subject=a"));
        assertTrue(ask("GET /contexts").contains("'.in'"));
        ask("PUT /config/nick", "{'alias':':.in:a'}");
        assertEquals("[3,4]", ask("GET /subjects/nick/versions"));

        int id = register("normal", "{'type':'string','title':'t'}", ",'schemaType':'JSON'");
        String reordered = schema("{'title':'t','type':'string'}", ",'schemaType':'JSON'");
        assertEquals("40403", ask("POST /subjects/normal", reordered));
        assertEquals("{'id':" + id + ",'version':1,'guid':'" + guid("normal") + "'}",
                ask("POST /subjects/normal/versions?normalize=true", reordered));
    }

    private static JsonFields latest(String subject) {
        return JsonFields.read(http.ask(new RestRequest("GET", "/subjects/" + subject + "/versions/latest", _ -> null,
                "")).body());
    }

    private static UUID guid(String subject) {
        return UUID.fromString(latest(subject).text("guid"));
    }

    @Test
    void aHeaderNamesASchemaByItsGuid() throws Exception {
        long before = System.currentTimeMillis();
        int id = register("marked-value", "syntax='proto3'; message A {} message B { int32 b = 1; }",
                ",'schemaType':'PROTOBUF'");
        UUID guid = guid("marked-value");
        assertTrue(((BigDecimal) latest("marked-value").all().get("ts")).longValue() >= before);
        assertEquals(false, latest("marked-value").all().get("deleted"));
        assertEquals("[{'context':'.','id':" + id + "}]", ask("GET /schemas/guids/" + guid + "/ids"));
        assertEquals("40403", ask("GET /schemas/guids/" + new UUID(1, 2)));
        assertEquals("40403", ask("GET /schemas/guids/none"));

        byte[] value = {8, 5};
        Decoded decoded = new RecordDecoder(new RegistryClient(http)).value(new Received("marked", 0, 0, 0, false,
                null, value, List.of(mark(guid)), 0));
        assertEquals("{\"b\":5}", assertInstanceOf(Decoded.Text.class, decoded).text());
        admin.topics().create(new TopicSpec("marked", 1, (short) 1, Map.of("moldau.schema.required", "value")), false);
        Function<UUID, Event> event = named -> new Event("marked", Event.ANY, Event.NOW, null, value,
                List.of(mark(named)));
        assertEquals(0, producer.send(event.apply(guid)).get().offset());
        assertTrue(assertThrows(ExecutionException.class, () -> producer.send(event.apply(new UUID(1, 2))).get())
                .getMessage().contains(new UUID(1, 2) + ", which is not in the registry"));
    }

    /// Names the second message of a Protobuf schema.
    private static Header mark(UUID guid) {
        return new Header("__value_schema_id", ByteBuffer.allocate(19).put((byte) 1)
                .putLong(guid.getMostSignificantBits()).putLong(guid.getLeastSignificantBits())
                .put(new byte[] {2, 2}).flip());
    }

    @Test
    void metadataAliasesAndModesOfAContext() {
        String stage = ",'metadata':{'properties':{'stage':'%s','team':'a'}}";
        register(":.more:a", "'int'", stage.formatted("old"));
        register(":.more:a", "'long'", stage.formatted("new"));
        assertTrue(ask("GET /subjects/:.more:a/metadata?key=team&value=a&key=stage&value=old").contains("'version':1"));
        assertTrue(ask("GET /subjects/:.more:a/metadata?key=team&value=a").contains("'version':2"));
        assertEquals("40403", ask("GET /subjects/:.more:a/metadata?key=team&value=b"));
        assertEquals("['.more']", ask("GET /contexts?contextPrefix=.mo"));
        ask("PUT /config/:.more:b", "{'alias':'a'}");
        assertTrue(ask("GET /schemas?subjectPrefix=:.more:&aliases=true").contains("'aliases':[':.more:b']"));
        ask("PUT /mode/:.more:", "{'mode':'READONLY'}");
        ask("PUT /mode/:.more:a", "{'mode':'READONLY'}");
        assertEquals("{'mode':'READONLY'}", ask("DELETE /mode/:.more:?recursive=true"));
        assertEquals("40409", ask("GET /mode/:.more:a"));
        assertTrue(ask("GET /v1/metadata/id").contains("'kafka-cluster':'" + server.node().clusterId() + "'"));
        assertTrue(ask("GET /v1/metadata/version").startsWith("{'version':"));
    }

    @Test
    void badRequestsHaveTheirCodes() throws IOException {
        assertEquals("400", ask("POST /subjects/bad/versions", "{"));
        assertEquals("42201", ask("POST /subjects/bad/versions", "{'schema':{'type':'int'}}"));
        assertEquals("42201", ask("POST /subjects/bad/versions", schema("'nope'", "")));
        assertEquals("42201", ask("POST /subjects/bad/versions", schema(record("no name", ""), "")));
        assertEquals("42201", ask("POST /subjects/bad/versions", schema("'int'", ",'schemaType':'XML'")));
        assertEquals("42201", ask("POST /subjects/bad/versions",
                schema("'int'", ",'references':[{'name':'a','subject':'none','version':1}]")));
        assertEquals("42208", ask("POST /subjects/:.c:/versions", schema("'int'", "")));
        assertEquals("42202", ask("GET /subjects/old-value/versions/0"));
        assertEquals("40402", ask("GET /subjects/old-value/versions/9"));
        assertEquals("42203", ask("PUT /config", "{'compatibility':'SOME'}"));
        assertEquals("42204", ask("PUT /mode", "{'mode':'SOME'}"));
        assertEquals("404", ask("GET /associations/resources/-/orders?resourceType=topic"));
        assertEquals("405", ask("PUT /subjects", "{}"));
        try (var socket = new Socket("127.0.0.1", URI.create(server.consoleAddress().orElseThrow()).getPort())) {
            socket.getOutputStream().write(("DELETE /subjects/old-value HTTP/1.0\r\nHost: 127.0.0.1\r\n"
                    + "Origin: http://other.example\r\n\r\n").getBytes());
            assertTrue(new String(socket.getInputStream().readAllBytes()).contains("cross-origin"));
        }
    }

    @Test
    void writersThatKnowNothingOfEachOtherGiveNoIdTwice() throws Exception {
        var writers = new ArrayList<Callable<List<Integer>>>();
        for (String writer : List.of("A", "B", "C", "D")) {
            var own = new RegistryClient(new LocalRegistry(new SchemaStore(() -> admin)));
            writers.add(() -> IntStream.range(0, 10)
                    .mapToObj(i -> register(own, ":.race:" + writer + i, record(writer + i, ""))).toList());
        }
        var ids = new ArrayList<Integer>();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (var each : threads.invokeAll(writers)) ids.addAll(each.get());
        }
        assertEquals(IntStream.rangeClosed(1, 40).boxed().toList(), ids.stream().sorted().toList());
    }

    @Test
    void aTopicRefusesWhatNamesNoKnownSchema() throws Exception {
        admin.topics().create(new TopicSpec("strict", 1, (short) 1, Map.of("moldau.schema.required", "value")), false);
        // The node hears nothing of this one but by the topic.
        int id = register(new RegistryClient(new LocalRegistry(new SchemaStore(() -> admin))), "strict", "'null'");

        assertEquals(0, producer.send(Event.of("strict", "any".getBytes(), SchemaMark.before(id, new byte[0]))).get()
                .offset());
        for (byte[] value : List.of(SchemaMark.before(9_999, new byte[0]), "plain text".getBytes(), new byte[0])) {
            Refused refused = assertInstanceOf(Refused.class, assertThrows(ExecutionException.class,
                    () -> producer.send(Event.of("strict", null, value)).get()).getCause());
            assertEquals(Errors.INVALID_RECORD, refused.code());
            assertTrue(refused.getMessage().contains("moldau.schema.required"), refused.getMessage());
        }
        assertEquals(1, producer.send(Event.of("strict", "any".getBytes(), null)).get().offset());
    }
}
