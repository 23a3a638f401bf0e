package moldau.cli.values;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;
import moldau.records.format.MeaningSink;
import moldau.records.format.ParsedSchema;
import moldau.records.format.ValuePlan;
import moldau.records.format.ValueTree;
import moldau.records.json.FieldSelection;
import moldau.records.json.MemoryMeter;
import moldau.records.json.PlainJson;
import moldau.records.subject.SchemaType;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Decoding some fields of a random value gives what decoding all of it gives, and refuses the same corrupt values.
/// `-Dfields.schemas=N` sets how many schemas each format gets.
class SelectedFieldsTest {
    private static final int SCHEMAS = Integer.getInteger("fields.schemas", 8);
    private static final int VALUES = 30;

    private int refused;
    private int shortened;

    @ParameterizedTest
    @EnumSource(SchemaType.class)
    void ofEveryType(SchemaType format) {
        for (int seed = 0; seed < SCHEMAS; seed++) {
            var scalars = new Scalars(new Random(seed));
            Sample.Source source = switch (format) {
                case AVRO -> new AvroSamples(scalars);
                case PROTOBUF -> new ProtobufSamples(scalars);
                case JSON -> new JsonSchemaSamples(scalars);
            };
            ParsedSchema schema = format.parse(source.schema(), new LinkedHashMap<>());
            for (int i = 0; i < VALUES; i++) compare(schema, null, source.next().payload(), scalars, seed);
        }
        assertTrue(refused > 0 && shortened > 0, refused + " refused, " + shortened + " shortened");
    }

    @ParameterizedTest
    @EnumSource(names = {"AVRO", "PROTOBUF"})
    void thatALaterVersionHasRenamed(SchemaType format) {
        for (int seed = 0; seed < SCHEMAS; seed++) {
            var scalars = new Scalars(new Random(seed));
            var rows = new NestedRows(scalars);
            String text = format == SchemaType.AVRO ? rows.avro() : rows.protobuf();
            String renamed = Pattern.compile("\"f(\\d+)\"| f(\\d+)").matcher(text).replaceAll(name -> scalars.oneIn(2)
                    ? "$0" : name.group(1) != null ? "\"g$1\",\"aliases\":[$0]" : " g$2");
            ParsedSchema writer = format.parse(text, new LinkedHashMap<>());
            ParsedSchema latest = format.parse(renamed, new LinkedHashMap<>());
            for (int i = 0; i < VALUES; i++) {
                compare(writer, latest, writer.encode(PlainJson.read(rows.row()), null), scalars, seed);
            }
        }
        assertTrue(refused > 0 && shortened > 0, refused + " refused, " + shortened + " shortened");
    }

    private void compare(ParsedSchema writer, ParsedSchema latest, byte[] intact, Scalars scalars, int seed) {
        Object example = decoded(writer, latest, intact, FieldSelection.ALL);
        List<List<String>> paths = List.of(path(example, scalars), path(example, scalars));
        FieldSelection wanted = paths.stream().map(FieldSelection::of).reduce(FieldSelection.NONE, FieldSelection::and);
        for (byte[] payload : List.of(intact, Damage.to(intact, scalars.random()))) {
            Object whole = decoded(writer, latest, payload, FieldSelection.ALL);
            Object part = decoded(writer, latest, payload, wanted);
            String what = "seed " + seed + ", " + wanted + " of " + HexFormat.of().formatHex(payload);
            assertEquals(whole == null, part == null, what);
            for (List<String> each : paths) {
                assertEquals(PlainJson.write(at(whole, each)), PlainJson.write(at(part, each)), what);
            }
            if (whole == null) refused++;
            if (PlainJson.write(part).length() < PlainJson.write(whole).length()) shortened++;
        }
    }

    /// @return null if the payload is refused
    private static Object decoded(ParsedSchema writer, ParsedSchema latest, byte[] payload, FieldSelection wanted) {
        try {
            var tree = new ValueTree(false);
            var meaning = new MeaningSink(ValuePlan.of(writer, latest, null), false, MemoryMeter.UNLIMITED);
            writer.read(ByteBuffer.wrap(payload), meaning.into(wanted, tree), MemoryMeter.UNLIMITED);
            return tree.value();
        } catch (IllegalArgumentException _) {
            return null;
        }
    }

    private static List<String> path(Object value, Scalars scalars) {
        var path = new ArrayList<String>();
        while (value instanceof Map<?, ?> map && !map.isEmpty() && (path.isEmpty() || !scalars.oneIn(4))) {
            path.add((String) scalars.pick(List.copyOf(map.keySet())));
            value = map.get(path.getLast());
        }
        return path;
    }

    private static Object at(Object value, List<String> path) {
        for (String each : path) value = value instanceof Map<?, ?> map ? map.get(each) : null;
        return value;
    }
}
