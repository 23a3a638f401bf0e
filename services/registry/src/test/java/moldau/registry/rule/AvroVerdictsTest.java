package moldau.registry.rule;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import moldau.records.format.ParsedSchema;
import moldau.records.json.PlainJson;
import moldau.records.subject.SchemaDefinition;
import moldau.records.subject.SchemaType;
import moldau.records.subject.SubjectVersion;
import moldau.registry.store.SchemaRecord;
import moldau.registry.store.Subjects;
import org.apache.avro.Schema;
import org.apache.avro.SchemaCompatibility;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.io.EncoderFactory;
import org.apache.avro.util.RandomData;
import org.junit.jupiter.api.Test;

/// Generated schemas beside Avro's own classes: `-Davro.rounds=20000` for more.
class AvroVerdictsTest {
    private static final int ROUNDS = Integer.getInteger("avro.rounds", 150);
    private static final List<String> PLAIN = List.of("int", "long", "float", "double", "string", "bytes", "boolean");
    private static final Set<String> LOSSY =
            Set.of("int to float", "long to float", "long to double", "bytes to string");

    /// Schemas of one seed are relatives: each decides a few things otherwise.
    private static final class Family {
        private final long seed;
        private final Random own;

        Family(long seed, int member) {
            this.seed = seed;
            this.own = new Random(new Random(seed * 7 + member).nextLong());
        }

        int pick(String what, int of) {
            return own.nextInt(14) == 0 ? own.nextInt(of) : new Random(new Random(seed).nextLong() ^ what.hashCode()
                    * 0x9E3779B97F4A7C15L).nextInt(of);
        }

        Object type(String name) {
            return switch (pick(name + "kind", name.length() > 3 ? 5 : 9)) {
                case 0, 1, 2 -> PLAIN.get(pick(name + "plain", PLAIN.size()));
                case 3 -> PlainJson.object("type", "enum", "name", name, "symbols",
                        List.of("A", "B", "C").subList(0, 1 + pick(name + "symbols", 3)),
                        "default", pick(name + "default", 2) == 0 ? "A" : null);
                case 4 -> Map.of("type", "fixed", "name", name, "size", 1 + pick(name + "size", 2));
                case 5 -> Map.of("type", "array", "items", type(name + "i"));
                case 6 -> Map.of("type", "map", "values", type(name + "v"));
                default -> record(name);
            };
        }

        Object record(String name) {
            var fields = new ArrayList<>();
            for (String each : List.of("a", "b", "c")) {
                if (pick(name + each + "there", 3) == 0) continue;
                Map<String, Object> field = PlainJson.object("name", each, "type", type(name + each));
                if (pick(name + each + "optional", 2) == 0) {
                    field.put("type", List.of("null", field.get("type")));
                    field.put("default", null);
                }
                fields.add(field);
            }
            return Map.of("type", "record", "name", name, "fields", fields);
        }
    }

    private static String schema(long seed, int member) {
        return PlainJson.write(new Family(seed, member).record("R"));
    }

    private static SchemaDefinition avro(String text) {
        return new SchemaDefinition("AVRO", text, List.of(), null, null);
    }

    private static boolean reads(String reader, String writer) {
        return SchemaCompatibility.checkReaderWriterCompatibility(new Schema.Parser().parse(reader),
                new Schema.Parser().parse(writer)).getType() == SchemaCompatibility.SchemaCompatibilityType.COMPATIBLE;
    }

    /// The fields that Avro promotes although values change, which is all that the registry refuses beyond Avro.
    private static Set<String> lossy(String reader, String writer) {
        Map<String, String> read = types(new Schema.Parser().parse(reader), "");
        Map<String, String> written = types(new Schema.Parser().parse(writer), "");
        return written.keySet().stream().filter(each -> LOSSY.contains(written.get(each) + " to " + read.get(each)))
                .collect(Collectors.toSet());
    }

    private static Map<String, String> types(Schema schema, String path) {
        var all = new HashMap<String, String>();
        switch (schema.getType()) {
            case RECORD -> schema.getFields().forEach(it -> all.putAll(types(it.schema(), path + "/" + it.name())));
            case UNION -> all.putAll(types(schema.getTypes().getLast(), path));
            case ARRAY -> all.putAll(types(schema.getElementType(), path + "/items"));
            case MAP -> all.putAll(types(schema.getValueType(), path + "/values"));
            default -> all.put(path, schema.getType().getName());
        }
        return all;
    }

    /// Whether the level accepts `next` beside `old`. It is not blamed for the changes that `latest` has made.
    private static boolean accepts(CompatibilityLevel level, String next, String old, String latest) {
        var changed = new HashSet<String>();
        var before = new HashSet<String>();
        if (level.isBackward()) {
            changed.addAll(lossy(next, old));
            before.addAll(lossy(latest, old));
        }
        if (level.isForward()) {
            changed.addAll(lossy(old, next));
            before.addAll(lossy(old, latest));
        }
        return (!level.isBackward() || reads(next, old)) && (!level.isForward() || reads(old, next))
                && before.containsAll(changed);
    }

    @Test
    void eachLevelJudgesAsAvroDoesButForPromotionsThatChangeValues() {
        var cache = new SchemaCache();
        int refused = 0;
        for (int seed = 0; seed < ROUNDS; seed++) {
            String first = schema(seed, 1);
            String second = schema(seed, 2);
            String next = schema(seed, 3);
            Subjects two = Subjects.NONE.with(List.of(
                    SchemaRecord.of(new SubjectVersion("s", 1, 1, avro(first), false)),
                    SchemaRecord.of(new SubjectVersion("s", 2, 2, avro(second), false))));
            for (CompatibilityLevel level : CompatibilityLevel.values()) {
                boolean expected = accepts(level, next, second, second)
                        && (!level.isTransitive() || accepts(level, next, first, second));
                Subjects subjects = two.with(List.of(SchemaRecord.config("", Map.of(SubjectSettings.LEVEL, level))));
                List<String> conflicts = new Candidate(subjects, cache, "s", avro(next), false).conflicts();
                assertEquals(expected, conflicts.isEmpty(), "seed " + seed + ", " + level + ": " + conflicts);
                if (!expected) refused++;
            }
        }
        assertTrue(refused > ROUNDS && refused < 5 * ROUNDS, "both verdicts are tried: " + refused);
    }

    @Test
    void whatAvroWritesComesThroughJsonUnchanged() throws IOException {
        for (int seed = 0; seed < ROUNDS; seed++) {
            Schema schema = new Schema.Parser().parse(schema(seed, 1));
            ParsedSchema ours = SchemaType.AVRO.parse(schema.toString(), new LinkedHashMap<>());
            Object datum = new RandomData(schema, 1, seed).iterator().next();
            var bytes = new ByteArrayOutputStream();
            new GenericDatumWriter<>(schema).write(datum, EncoderFactory.get().directBinaryEncoder(bytes, null));

            String json = PlainJson.write(ours.decode(ByteBuffer.wrap(bytes.toByteArray())));
            byte[] again = ours.encode(PlainJson.read(json), null);

            assertArrayEquals(bytes.toByteArray(), again, json);
            new GenericDatumReader<>(schema).read(null, DecoderFactory.get().binaryDecoder(again, null));
        }
    }
}
