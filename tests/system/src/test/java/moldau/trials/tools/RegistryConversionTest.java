package moldau.trials.tools;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.TopicSpec;
import moldau.records.subject.RegistryError;
import moldau.records.subject.SchemaDefinition;
import moldau.records.value.RecordEncoder;
import moldau.registry.connect.ConverterProperties;
import moldau.registry.connect.RegistryConversion;
import moldau.registry.rest.RegistryClient;
import moldau.registry.rest.RemoteRegistry;
import moldau.server.Server;
import moldau.wire.batch.SchemaMark;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericRecord;
import org.apache.avro.io.DecoderFactory;
import org.apache.kafka.connect.data.Date;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.data.Timestamp;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.storage.Converter;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/// Connect's values go into each of the registry's formats, and come out with their types.
@Tag("long")
@Tag("services")
class RegistryConversionTest {
    private static final java.util.Date NOON = new java.util.Date(1_772_625_600_123L);

    private static Server server;
    private static RegistryClient registry;

    @BeforeAll
    static void start(@TempDir Path directory, @TempDir Path home) throws IOException {
        server = Server.startDevelopment(Map.of("listeners", "PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:0",
                "log.dirs", directory.toString(), "moldau.http.listeners", "http://127.0.0.1:0"));
        registry = new RegistryClient(new RemoteRegistry(server.consoleAddress().orElseThrow()));
        Path worker = Files.writeString(home.resolve("worker"), "bootstrap.servers=" + server.bootstrapServers());
        System.setProperty(ConverterProperties.WORKER_FILE, worker.toString());
    }

    @AfterAll
    static void stop() {
        System.clearProperty(ConverterProperties.WORKER_FILE);
        server.close();
    }

    private static Converter converter(String... flags) {
        return converter(false, flags);
    }

    /// @param flags the names of settings that are true, or `NAME=VALUE`
    private static Converter converter(boolean isKey, String... flags) {
        var settings = new HashMap<>(Map.of("schema.registry.url", server.consoleAddress().orElseThrow()));
        for (String each : flags) settings.put(each.split("=")[0], (each + "=true").split("=")[1]);
        var converter = new RegistryConversion();
        converter.configure(settings, isKey);
        return converter;
    }

    private static void register(String topic, String format, String schema) {
        var definition = new SchemaDefinition(format, schema, List.of(), null, null);
        registry.register(topic + "-value", definition, false, Map.of());
    }

    private static Struct read(String topic, byte[] bytes, String... flags) {
        return (Struct) converter(flags).toConnectData(topic, bytes).value();
    }

    @Test
    void aChangeEventComesBackEqualAndAvrosLibraryReadsIt() throws IOException {
        Schema row = SchemaBuilder.struct().name("shop.Value").optional().field("small", Schema.INT16_SCHEMA)
                .field("total", Decimal.builder(2).parameter("connect.decimal.precision", "9").build())
                .field("micros", SchemaBuilder.int64().name("io.debezium.time.MicroTimestamp").build())
                .field("at", Timestamp.SCHEMA).field("day", Date.SCHEMA).field("opens", Time.SCHEMA)
                .field("reals", SchemaBuilder.array(Schema.OPTIONAL_FLOAT32_SCHEMA).build())
                .field("bytes", Schema.BYTES_SCHEMA).build();
        Schema event = SchemaBuilder.struct().name("shop.Envelope").field("before", row).field("after", row).build();
        Struct change = new Struct(event).put("after", new Struct(row).put("small", (short) -7).put("micros", 5L)
                .put("total", new BigDecimal("120.50")).put("at", NOON).put("day", new java.util.Date(-86_400_000))
                .put("opens", new java.util.Date(1)).put("reals", Arrays.asList(0.1f, Float.NaN, -0f, null))
                .put("bytes", new byte[] {0, -1}));

        byte[] bytes = converter().fromConnectData("changes", event, change);

        Struct back = read("changes", bytes);
        assertEquals(event, back.schema());
        assertArrayEquals(new byte[] {0, -1}, back.getStruct("after").getBytes("bytes"));
        back.getStruct("after").put("bytes", change.getStruct("after").get("bytes"));
        assertEquals(change, back);
        var avro = new org.apache.avro.Schema.Parser()
                .parse(registry.version("changes-value", "1").definition().text());
        GenericRecord decoded = new GenericDatumReader<GenericRecord>(avro)
                .read(null, DecoderFactory.get().binaryDecoder(bytes, 5, bytes.length - 5, null));
        assertEquals(NOON.getTime(), ((GenericRecord) decoded.get("after")).get("at"));
    }

    @Test
    void newColumnsMakeANewVersionAndNullDoesNotBecomeTheDefault() {
        Schema byNumber = SchemaBuilder.map(Schema.INT32_SCHEMA, Schema.STRING_SCHEMA).build();
        Schema first = SchemaBuilder.struct().name("my-shop.1st").field("m", byNumber).build();
        Schema second = SchemaBuilder.struct().name("my-shop.1st").field("m", byNumber)
                .field("note", SchemaBuilder.string().optional().defaultValue("none").build())
                .field("fee", Decimal.builder(1).defaultValue(new BigDecimal("-0.5")).build()).build();
        Converter converter = converter();

        converter.fromConnectData("grown", first, new Struct(first).put("m", Map.of()));
        byte[] bytes = converter.fromConnectData("grown", second, new Struct(second).put("m", Map.of(1, "a")));

        assertEquals("Struct{m={1=a},fee=-0.5}", read("grown", bytes).toString());
        assertEquals(List.of(1, 2), registry.versions("grown-value", false));
    }

    @Test
    void protobufAndJsonSchemaAreWrittenByTheSchemaOfTheirSubject() {
        register("proto", "PROTOBUF", """
                syntax = "proto3"; import "google/protobuf/timestamp.proto";
                message Sale { int64 id = 1; double total = 2; google.protobuf.Timestamp at = 3; Sale up = 4; }""");
        register("json", "JSON", """
                {"type":"object","properties":{"id":{"type":"integer"},"up":{"$ref":"#"}},
                 "allOf":[{"properties":{"total":{"type":"number"},"at":{"type":"string","format":"date-time"}}}]}""");
        for (String topic : List.of("proto", "json")) {
            byte[] bytes =
                    converter().fromConnectData(topic, null, Map.of("id", Long.MAX_VALUE, "total", 30, "at", NOON));

            assertEquals("Struct{id=9223372036854775807,total=30.0,at=2026-03-04T12:00:00.123Z}",
                    read(topic, bytes).toString());
            assertEquals(NOON, read(topic, bytes, "cut.times.to.milliseconds").get("at"));
            assertThrows(DataException.class, () -> converter().fromConnectData(topic, null, Map.of("id", 0.5)));
        }
    }

    @Test
    void randomSchemasMakeTheRoundTrip() {
        Converter converter = converter();
        assertAll(IntStream.range(0, 300).mapToObj(seed -> () -> {
            var data = new RandomConnectData(new Random(new Random(seed).nextLong()));
            Schema schema = data.schema(3);
            for (int i = 0; i < 5; i++) {
                Object value = data.value(schema);
                String topic = "seed-" + seed;
                SchemaAndValue back = converter.toConnectData(topic, converter.fromConnectData(topic, schema, value));

                assertEquals(RandomConnectData.described(List.of(schema, value)),
                        RandomConnectData.described(List.of(back.schema(), back.value())), topic);
            }
        }));
    }

    private static int registerAvro(String subject, String schema) {
        var definition = new SchemaDefinition("AVRO", schema, List.of(), null, null);
        return registry.register(subject, definition, false, Map.of()).id();
    }

    @Test
    void keysKeepTheBytesThatAnotherConverterGaveThem() {
        Schema key = SchemaBuilder.struct().name("shop.Key").field("id", SchemaBuilder.int32().defaultValue(0).build())
                .build();
        String text = """
                {"type":"record","name":"Key","namespace":"shop","fields":[{"name":"id","type":%s,"default":0}],\
                "connect.name":"shop.Key"}""";
        String ofConfluent = text.formatted("{\"type\":\"int\",\"connect.default\":0}");
        registerAvro("both-key", ofConfluent);
        Map<String, Integer> ids = Map.of("confluent", registerAvro("confluent-key", ofConfluent),
                "both", registerAvro("both-key", text.formatted("\"int\"")),
                "other", registerAvro("other-key", text.formatted("\"int\",\"doc\":\"x\"").replace("Key", "K")),
                "new", registerAvro("elsewhere", ofConfluent));

        ids.forEach((topic, id) -> assertArrayEquals(ByteBuffer.allocate(6).putInt(1, id).put(5, (byte) 14).array(),
                converter(true).fromConnectData(topic, key, new Struct(key).put("id", 7)), topic));
    }

    @Test
    void jsonKeysHaveConfluentsDecimalsAndNulls() {
        registry.register("fees-key", new SchemaDefinition("JSON", """
                {"type":"object","properties":{"b":{"connect.index":1,"oneOf":[{"type":"null"},{"type":"string"}]},
                 "a":{"type":"number","title":"org.apache.kafka.connect.data.Decimal","connect.index":0,
                  "connect.type":"bytes","connect.parameters":{"scale":"2"}}}}""", List.of(), null, null),
                false, Map.of());
        Schema key = SchemaBuilder.struct().field("a", Decimal.schema(2)).field("b", Schema.OPTIONAL_STRING_SCHEMA)
                .build();
        Struct value = new Struct(key).put("a", new BigDecimal("1.50"));

        Map.of("\"AJY=\"", converter(true), "1.50", converter(true, "decimal.format=numeric")).forEach((a, each) -> {
            byte[] bytes = each.fromConnectData("fees", key, value);

            assertEquals("{\"a\":" + a + ",\"b\":null}",
                    new String(bytes, 5, bytes.length - 5, StandardCharsets.UTF_8));
            assertEquals("Struct{a=1.50}", each.toConnectData("fees", bytes).value().toString());
        });
    }

    @Test
    void aStructKeepsItsDefault() {
        for (SchemaBuilder point : List.of(SchemaBuilder.struct(), SchemaBuilder.struct().optional())) {
            point.field("x", Schema.INT8_SCHEMA).field("day", Date.builder().optional().build());
            point.defaultValue(new Struct(point).put("x", (byte) 7).put("day", new java.util.Date(0)));
            Schema row = SchemaBuilder.struct().field("at", point.build()).build();
            String topic = "point-" + point.isOptional();

            Struct value = new Struct(row).put("at", new Struct(row.field("at").schema()).put("x", (byte) 1));

            Struct back = read(topic, converter().fromConnectData(topic, row, value));

            back.validate();
            assertEquals(RandomConnectData.described(row), RandomConnectData.described(back.schema()));
            assertEquals((byte) 7, ((Struct) back.schema().field("at").schema().defaultValue()).get("x"));
        }
    }

    /// What Apache's transforms do with a struct.
    private static Struct copied(Struct from) {
        var copy = new Struct(from.schema());
        for (Field each : from.schema().fields()) copy.put(each.name(), from.get(each));
        return copy;
    }

    @Test
    void nullStaysNullAndANewColumnHasItsDefault() {
        Schema consent = SchemaBuilder.bool().optional().defaultValue(true).build();
        Schema first = SchemaBuilder.struct().name("Person").field("consent", consent).build();
        Schema second = SchemaBuilder.struct().name("Person").field("consent", consent)
                .field("discount", SchemaBuilder.int32().optional().defaultValue(10).build()).build();
        Converter source = converter();
        Converter sink = converter();

        List<Struct> got = Stream.of(new Struct(first).put("consent", false), new Struct(first),
                        new Struct(first).put("consent", false), new Struct(second), new Struct(second))
                .map(each -> source.fromConnectData("people", each.schema(), each))
                .map(each -> (Struct) sink.toConnectData("people", each).value()).toList();

        assertEquals(true, got.getFirst().schema().field("consent").schema().defaultValue());
        assertNull(copied(copied(got.get(1))).get("consent"));
        assertEquals(got.get(1).schema(), got.get(2).schema());
        assertEquals(10, got.get(3).schema().field("discount").schema().defaultValue());
        assertNull(copied(copied(got.get(3))).get("discount"));
        assertNull(got.get(4).schema().field("discount").schema().defaultValue());
    }

    @Test
    void jsonKeysKeepTheSpellingOfTheirTopic() {
        int id = registry.register("spelled-key", new SchemaDefinition("JSON", """
                {"type":"object","properties":{"b":{"connect.index":1,"oneOf":[{"type":"null"},{"type":"string"}]},
                 "a":{"type":"number","title":"org.apache.kafka.connect.data.Decimal","connect.index":0,
                  "connect.type":"bytes","connect.parameters":{"scale":"0"}}}}""", List.of(), null, null),
                false, Map.of()).id();
        byte[] stored = SchemaMark.before(id, "{\"a\":7}".getBytes(StandardCharsets.UTF_8));
        createTopic("spelled", "delete", stored);
        Schema key = SchemaBuilder.struct().field("a", Decimal.schema(0)).field("b", Schema.OPTIONAL_STRING_SCHEMA)
                .build();

        assertArrayEquals(stored,
                converter(true).fromConnectData("spelled", key, new Struct(key).put("a", new BigDecimal("7"))));
    }

    private static void createTopic(String name, String policy, byte[] key) {
        try (ClusterAdmin admin = ClusterAdmin.open(server.clientSettings());
                Producer producer = Producer.open(server.clientSettings())) {
            admin.topics().create(new TopicSpec(name, 1, (short) 1, Map.of("cleanup.policy", policy)), false);
            producer.send(Event.of(name, key, key)).join();
        }
    }

    private static void assertFailsNaming(String text, Executable conversion) {
        String message = assertThrows(ConnectException.class, conversion).getMessage();
        assertTrue(message.contains(text), message);
    }

    @Test
    void keysOfACompactedTopicGetAnotherSchemaOnlyWithASetting() {
        for (String topic : List.of("compact", "delete")) {
            createTopic(topic, topic, converter(true).fromConnectData(topic, Schema.INT32_SCHEMA, 7));
        }

        converter(true).fromConnectData("delete", Schema.INT64_SCHEMA, 7L);
        assertFailsNaming("key.converter.allow.changed.keys=true",
                () -> converter(true).fromConnectData("compact", Schema.INT64_SCHEMA, 7L));
        assertEquals(List.of(1), registry.versions("compact-key", false));

        converter(true, "allow.changed.keys").fromConnectData("compact", Schema.INT64_SCHEMA, 7L);
        // The new version is registered, but the topic has no key of it.
        assertFailsNaming("allow.changed.keys",
                () -> converter(true).fromConnectData("compact", Schema.INT64_SCHEMA, 7L));
        converter(true).fromConnectData("compact", Schema.INT32_SCHEMA, 7);
    }

    @Test
    void keysOfAnotherConverterStopTheSourceOfACompactedTopic() {
        createTopic("plain", "compact", new byte[] {'7'});
        var withOwnRegistry = new RegistryConversion();
        withOwnRegistry.configure(Map.of(), true);

        assertFailsNaming("allow.changed.keys", () -> withOwnRegistry.fromConnectData("plain", Schema.INT32_SCHEMA, 7));
    }

    @Test
    void aSinkLosesAnUndeclaredFieldOnlyWithASetting() {
        register("open", "JSON", """
                {"type":"object","properties":{"in":{"type":"object","properties":{"a":{"type":"integer"}}}}}""");
        RecordEncoder encoder = RecordEncoder.of(registry, "open-value", null);
        byte[] bytes = encoder.encode("{\"in\":{\"a\":1,\"b\":2}}");

        assertFailsNaming("value.converter.ignore.undeclared.fields=true", () -> read("open", bytes));
        assertEquals("Struct{in=Struct{a=1}}", read("open", bytes, "ignore.undeclared.fields").toString());
        assertEquals("Struct{}", read("open", encoder.encode("{\"b\":null}")).toString());
    }

    @Test
    void anotherScaleOrUnitStopsASourceAndTheErrorNamesTheWayRound() {
        Schema millis = SchemaBuilder.int64().name("io.debezium.time.Timestamp").build();
        Schema micros = SchemaBuilder.int64().name("io.debezium.time.MicroTimestamp").build();
        converter().fromConnectData("scale", Decimal.schema(2), new BigDecimal("1.50"));
        converter().fromConnectData("unit", millis, 1L);

        assertFailsNaming("moldau schema config scale-value --compatibility none",
                () -> converter().fromConnectData("scale", Decimal.schema(4), new BigDecimal("1.5000")));
        assertFailsNaming("unit-value --compatibility none", () -> converter().fromConnectData("unit", micros, 1L));
    }

    @Test
    void nobodyWritesByASchemaWithARuleForWriting() {
        for (String mode : List.of("WRITEREAD", "READ")) {
            Object rules = Map.of("domainRules", List.of(Map.of("name", "hide", "type", "ENCRYPT", "mode", mode)));
            registry.register(mode + "-value", new SchemaDefinition("AVRO", "\"string\"", List.of(), null, rules),
                    false, Map.of());
        }

        assertFailsNaming("rule 'hide'", () -> converter().fromConnectData("WRITEREAD", Schema.STRING_SCHEMA, "a"));
        assertThrows(RegistryError.class, () -> RecordEncoder.of(registry, "WRITEREAD-value", null));
        converter().fromConnectData("READ", Schema.STRING_SCHEMA, "a");
    }

    @Test
    void confluentsSettingsThatAskForOtherRecordsAreRefused() {
        for (String each : List.of("rule.executors._default_.param.secret=s", "enhanced.avro.schema.support",
                "value.subject.name.strategy=com.example.Own", "flatten.singleton.unions=false",
                "value.schema.id.serializer=io.confluent.kafka.serializers.schema.id.HeaderSchemaIdSerializer")) {
            assertFailsNaming("value.converter." + each.split("=")[0], () -> converter(each));
        }
        converter("enhanced.avro.schema.support=false", "flatten.singleton.unions", "schemas.cache.config=10");
    }

    /// Debezium's JDBC sink fails on the default of a list, and cannot add a required column without a default.
    @Test
    void anApplicationsListIsOptionalInsteadOfHavingADefault() {
        register("tags-avro", "AVRO", """
                {"type":"record","name":"R","fields":[
                 {"name":"tags","type":{"type":"array","items":"string"},"default":[]}]}""");
        register("tags-json", "JSON", """
                {"type":"object","properties":{"tags":{"type":"array","items":{"type":"string"},"default":[]}}}""");
        for (String topic : List.of("tags-avro", "tags-json")) {
            Struct back = read(topic, converter().fromConnectData(topic, null, Map.of("tags", List.of("a"))));

            assertNull(back.schema().field("tags").schema().defaultValue());
            assertTrue(back.schema().field("tags").schema().isOptional());
            assertEquals(List.of("a"), back.get("tags"));
        }
    }

    @Test
    void aSubjectWithTheFormerNamesGoesOn() {
        register("former", "AVRO", """
                {"type":"record","name":"connect.Record","fields":[{"name":"a","type":"int"}]}""");
        Schema grown = SchemaBuilder.struct().field("a", Schema.INT32_SCHEMA).field("b", Schema.OPTIONAL_INT8_SCHEMA)
                .build();

        byte[] bytes = converter().fromConnectData("former", grown, new Struct(grown).put("a", 1).put("b", (byte) 2));

        assertEquals("Struct{a=1,b=2}", read("former", bytes).toString());
    }

    @Test
    void confluentsSettingsAreHonoured() {
        Schema row = SchemaBuilder.struct().name("shop.Row")
                .field("1st ä", SchemaBuilder.string().optional().defaultValue("d").build()).build();
        String strategy = "value.subject.name.strategy=io.confluent.kafka.serializers.subject.TopicRecordNameStrategy";
        Converter strict = converter(strategy, "scrub.invalid.names", "auto.register.schemas=false",
                "ignore.default.for.nullables=false");

        assertThrows(ConnectException.class, () -> strict.fromConnectData("set", row, new Struct(row)));
        converter(strategy, "scrub.invalid.names").fromConnectData("set", row, new Struct(row));

        assertEquals(List.of(1), registry.versions("set-shop.Row", false));
        assertEquals("Struct{x1st__C3_A4=d}", read("set", strict.fromConnectData("set", row, new Struct(row))) + "");
    }

    @Test
    void logicalTypesOfProtobufAndJsonSchemaGoBothWays() {
        register("typed-proto", "PROTOBUF", """
                syntax = "proto3"; import "google/type/date.proto"; import "confluent/meta.proto";
                import "confluent/type/decimal.proto";
                message Row { google.type.Date day = 1; confluent.type.Decimal total = 2
                  [(confluent.field_meta) = { params: [{ key: "scale", value: "8" }] }]; }""");
        register("typed-json", "JSON", """
                {"type":"object","properties":{"total":{"connect.index":1,"oneOf":[{"type":"null"},{"type":"number",
                  "title":"org.apache.kafka.connect.data.Decimal","connect.parameters":{"scale":"8"}}]},
                 "day":{"type":"integer","title":"org.apache.kafka.connect.data.Date","connect.index":0}}}""");
        Schema row = SchemaBuilder.struct().field("day", Date.builder().optional().build())
                .field("total", Decimal.builder(8).optional().build()).build();
        Struct value = new Struct(row).put("day", new java.util.Date(86_400_000))
                .put("total", new BigDecimal("12345678901.23456789"));
        for (String topic : List.of("typed-proto", "typed-json")) {
            Struct back = read(topic, converter().fromConnectData(topic, row, value));

            assertEquals(row.fields(), back.schema().fields());
            assertEquals(value.toString(), back.toString());
        }
    }

    @Test
    void anEventOfAUnionIsAStructWithItsNameVersionAndDefaults() {
        register("events", "AVRO", """
                [{"type":"record","name":"In","fields":[{"name":"on","type":"boolean"}]},
                 {"type":"record","name":"Out","fields":[{"name":"on","type":"boolean","default":true}]}]""");

        Struct back = read("events", RecordEncoder.of(registry, "events-value", null).encode("""
                {"Out":{"on":false}}"""));

        assertEquals(SchemaBuilder.struct().name("Out").version(1)
                .field("on", SchemaBuilder.bool().defaultValue(true).build()).build(), back.schema());
        assertEquals(false, back.get("on"));
    }

    @Test
    void tombstonesStayAndWhatHasNoSchemaIsRefused() {
        Converter converter = converter("use.latest.version");

        assertNull(converter.fromConnectData("none", Schema.OPTIONAL_STRING_SCHEMA, null));
        assertNull(converter.toConnectData("none", null).value());
        assertThrows(DataException.class, () -> converter.fromConnectData("none", Schema.STRING_SCHEMA, "a"));
        assertThrows(DataException.class, () -> converter.toConnectData("none", new byte[] {'{', '}'}));
    }
}
