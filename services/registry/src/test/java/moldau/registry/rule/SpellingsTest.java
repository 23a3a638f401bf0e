package moldau.registry.rule;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import moldau.records.format.ParsedSchema;
import moldau.records.json.PlainJson;
import moldau.records.subject.SchemaDefinition;
import moldau.records.subject.SubjectVersion;
import moldau.registry.store.Ruling;
import moldau.registry.store.SchemaRecord;
import moldau.registry.store.Subjects;
import org.junit.jupiter.api.Test;

/// The ways in which serializers write one schema. Single quotes stand for double ones.
class SpellingsTest {
    private static final String LEDGER = "syntax = 'proto3'; package shop; message Ledger { %s"
            + " message Credit { int64 credit = 1; } message Debit { int64 debit = 1; } }";
    private static final SchemaDefinition WRITTEN = schema("PROTOBUF",
            LEDGER.formatted("map<string, string> labels = 1;"));
    private static final SchemaDefinition OF_JAVA = schema("PROTOBUF",
            LEDGER.formatted("repeated .shop.Ledger.LabelsEntry labels = 1;"
                    + " message LabelsEntry { option map_entry = true; string key = 1; string value = 2; }"));

    private final SchemaCache cache = new SchemaCache();
    private Subjects subjects = Subjects.NONE;

    private static SchemaDefinition schema(String type, String text, SchemaDefinition.Use... references) {
        return new SchemaDefinition(type, text.replace('\'', '"'), List.of(references), null, null);
    }

    private SubjectVersion register(String subject, SchemaDefinition sent, boolean normalize) {
        Ruling<SubjectVersion> ruling = new Candidate(subjects, cache, subject, sent, normalize)
                .register(Candidate.NEXT, Candidate.NEXT);
        subjects = subjects.with(ruling.records());
        return ruling.answer();
    }

    private SubjectVersion lookUp(String subject, SchemaDefinition sent) {
        return new Candidate(subjects, cache, subject, sent, false).lookUp(false);
    }

    private ParsedSchema parsed(SchemaDefinition definition) {
        return cache.parse(definition, ".", subjects::version);
    }

    private SchemaDefinition ofPython() {
        return OF_JAVA.withText(parsed(OF_JAVA).formatted("serialized"));
    }

    /// Decodes a record that names a nested message of the first message by this index.
    private String nested(SubjectVersion version, int index) {
        byte[] payload = {4, 0, (byte) (2 * index), 8, 5};
        return PlainJson.write(parsed(version.definition()).decode(ByteBuffer.wrap(payload)));
    }

    @Test
    void aStoredSchemaCountsMessagesAsItsSenderDoes() {
        String debit = "{\"debit\":\"5\"}";
        SubjectVersion counting = register("a", OF_JAVA, false);
        SubjectVersion normal = register("a", OF_JAVA, true);

        assertEquals(debit, nested(counting, 2));
        assertEquals(debit, nested(normal, 1));
        assertEquals(debit, nested(register("a", ofPython(), true), 2));
        assertEquals(debit, nested(new Candidate(subjects, cache, "js", ofPython(), false, true)
                .register(Candidate.NEXT, Candidate.NEXT).answer(), 1), "JavaScript sends the same descriptor");
        assertEquals(normal, register("a", OF_JAVA, true));
        assertEquals(normal, register("a", WRITTEN, true));
        assertEquals(normal.id(), register("b", WRITTEN, true).id());

        subjects = subjects.with(List.of(SchemaRecord.config("c", Map.of("normalize", true))));
        assertEquals(debit, nested(register("c", OF_JAVA, false), 2), "the sender does not know of the config");
    }

    @Test
    void generatedProtobufCodeFindsItsFile() {
        SubjectVersion stored = register("a", WRITTEN, false);

        assertEquals(stored, lookUp("a", OF_JAVA));
        assertEquals(stored, lookUp("a", ofPython()));
        assertNull(lookUp("a", WRITTEN.withText(WRITTEN.text().replace("debit = 1", "debit = 2"))));
    }

    /// Stores a version as another registry has written it.
    private SubjectVersion takeOver(String subject, SchemaDefinition written) {
        var version = new SubjectVersion(subject, 1, 7, written, false);
        subjects = subjects.with(List.of(SchemaRecord.of(version)));
        return version;
    }

    @Test
    void aSerializerFindsTheAvroSchemaThatConfluentsRegistryHasNormalized() {
        String order = "{'type':'record','name':'Order',%s'fields':[{'name':'tip','type':'double','default':%s}]}";
        SubjectVersion stored = takeOver("a", schema("AVRO", order.formatted("", "10.0")));

        for (String each : List.of(order.formatted("", "10"), order.formatted("'doc':'',", "10.0"))) {
            assertEquals(stored, lookUp("a", schema("AVRO", each)), each);
            assertEquals(stored, register("a", schema("AVRO", each), true), each);
        }
        assertNull(lookUp("a", schema("AVRO", order.formatted("", "10.5"))));
        assertNull(lookUp("a", schema("AVRO", order.formatted("'doc':'An order.',", "10.0"))));
    }

    @Test
    void aSerializerFindsTheProtobufEnumThatConfluentsRegistryHasSorted() {
        String job = "syntax = 'proto3'; message Job { State state = 1; enum State { option allow_alias = true; %s } }";
        SubjectVersion stored = takeOver("a",
                schema("PROTOBUF", job.formatted("LOST = -1; NEW = 0; RUNNING = 1; STARTED = 1;")));
        SchemaDefinition sent = schema("PROTOBUF", job.formatted("NEW = 0; STARTED = 1; RUNNING = 1; LOST = -1;"));

        assertEquals(stored, lookUp("a", sent));
        assertEquals(stored, lookUp("a", sent.withText(parsed(sent).formatted("serialized"))));
        assertEquals(stored, register("a", sent, true));
        assertEquals("{\"state\":\"STARTED\"}", PlainJson.write(parsed(register("b", sent, true).definition())
                .decode(ByteBuffer.wrap(new byte[] {0, 8, 1}))), "the first of two names is the one that is shown");
    }

    @Test
    void anotherDefaultOfAProto2EnumIsFoundButRegisteredAnew() {
        SubjectVersion stored = takeOver("a", schema("PROTOBUF", "enum Size { SMALL = 1; LARGE = 2; }"));
        SchemaDefinition sent = schema("PROTOBUF", "enum Size { LARGE = 2; SMALL = 1; }");

        assertEquals(stored, lookUp("a", sent));
        assertEquals(2, register("a", sent, true).version());
    }

    @Test
    void aGeneratedAvroClassFindsItsSchema() {
        String customer = "{'type':'record','name':'Customer','fields':[{'name':'name','type':'string'}]}";
        String order = "{'type':'record','name':'Order','fields':[{'name':'by','type':%s}]}";
        register("customer", schema("AVRO", customer), false);
        SubjectVersion stored = register("orders", schema("AVRO", order.formatted("'Customer'"),
                new SchemaDefinition.Use("Customer", "customer", 1)), false);
        SchemaDefinition withStrings = schema("AVRO",
                order.formatted(customer.replace("'string'", "{'type':'string','avro.java.string':'String'}")));

        assertEquals(stored, register("orders", schema("AVRO", order.formatted(customer)), false));
        assertEquals(stored, lookUp("orders", withStrings));
        assertNull(lookUp("orders", schema("AVRO", order.formatted(customer.replace("string", "bytes")))));
        assertNotEquals(stored, register("orders", withStrings, false), "readers in Java go by that property");
    }
}
