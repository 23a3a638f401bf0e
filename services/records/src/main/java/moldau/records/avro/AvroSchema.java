package moldau.records.avro;

import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import moldau.records.format.Comparison;
import moldau.records.format.Conflict;
import moldau.records.format.Declaration;
import moldau.records.format.JsonSpelling;
import moldau.records.format.ParsedSchema;
import moldau.records.format.ValueSink;
import moldau.records.json.MemoryMeter;
import moldau.records.json.PlainJson;
import org.apache.avro.AvroRuntimeException;
import org.apache.avro.NameValidator;
import org.apache.avro.Schema;

/// A parsed Avro schema. Its references supply named types.
public final class AvroSchema implements ParsedSchema {
    /// The attributes that come first in the normalized form, in Avro's own order. All others follow alphabetically.
    private static final List<String> LEADING = List.of("type", "name", "namespace", "doc", "fields", "symbols",
            "items", "values", "size", "default");
    private static final List<String> OF_SCHEMAS = List.of("type", "fields", "items", "values");

    private final String source;
    private final SequencedMap<String, String> references;
    private final Schema schema;
    private final AvroNode root;
    private final String whole;

    private AvroSchema(String source, SequencedMap<String, String> references) {
        this.source = source;
        this.references = references;
        this.schema = read(NameValidator.NO_VALIDATION);
        this.root = AvroNode.of(schema);
        this.whole = schema.toString();
    }

    public static ParsedSchema parse(String text, SequencedMap<String, String> references) {
        return new AvroSchema(PlainJson.write(PlainJson.readCommented(text)), references);
    }

    private Schema read(NameValidator names) {
        // Connectors have always written defaults that do not fit their type.
        var parser = new Schema.Parser(names).setValidateDefaults(false);
        references.values().stream().distinct().forEach(parser::parse);
        return parser.parse(source);
    }

    @Override
    public void checkNew() {
        try {
            read(NameValidator.UTF_VALIDATOR);
        } catch (AvroRuntimeException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /// Returns the source text if the schema has references, because Avro's own printing would inline the referenced
    /// types.
    @Override
    public String text(boolean normalize) {
        String text = references.isEmpty() ? whole : source;
        return normalize ? normal(text) : text;
    }

    @Override
    public String identity(boolean normalize) {
        return normalize ? PlainJson.write(comparable(PlainJson.read(normal(whole)))) : whole;
    }

    /// When Confluent's registry normalizes, it stores the default `0` of a double as `0.0`, and drops an empty `doc`.
    /// Serializers go on sending what their code has.
    private static Object comparable(Object value) {
        if (value instanceof BigDecimal number) return number.stripTrailingZeros();
        if (value instanceof List<?> list) return list.stream().map(AvroSchema::comparable).toList();
        if (!(value instanceof Map<?, ?> map)) return value;
        var rest = new LinkedHashMap<Object, Object>(map);
        if (rest.containsKey("type")) rest.remove("doc", "");
        rest.replaceAll((_, each) -> comparable(each));
        return rest;
    }

    /// Compares without `avro.java.string`, which Avro's compiler adds to the schema of a generated Java class.
    @Override
    public boolean isSpellingOf(ParsedSchema stored) {
        return withoutStringClass(PlainJson.read(identity(true)))
                .equals(withoutStringClass(PlainJson.read(stored.identity(true))));
    }

    private static Object withoutStringClass(Object schema) {
        if (schema instanceof List<?> list) return list.stream().map(AvroSchema::withoutStringClass).toList();
        if (!(schema instanceof Map<?, ?> map)) return schema;
        var rest = new LinkedHashMap<Object, Object>(map);
        rest.remove("avro.java.string");
        rest.replaceAll((name, each) -> OF_SCHEMAS.contains(name) ? withoutStringClass(each) : each);
        return rest.size() == 1 && rest.containsKey("type") ? rest.get("type") : rest;
    }

    private static String normal(String text) {
        return PlainJson.write(ordered(PlainJson.sorted(PlainJson.read(text)), true));
    }

    /// @param isSchema false inside a default value or a custom attribute, where `aliases` is not a keyword
    private static Object ordered(Object value, boolean isSchema) {
        if (value instanceof List<?> list) return list.stream().map(each -> ordered(each, isSchema)).toList();
        if (!(value instanceof Map<?, ?> map)) return value;
        var ordered = new LinkedHashMap<Object, Object>();
        // A field's attributes begin with "name", and a named type's with "type".
        boolean isType = map.containsKey("fields") || map.containsKey("symbols") || map.containsKey("size");
        if (!isType && map.containsKey("name")) ordered.put("name", null);
        for (String each : LEADING) if (map.containsKey(each)) ordered.put(each, null);
        map.forEach((name, each) -> ordered.put(name, isSchema && name.equals("aliases") && each instanceof List<?> all
                ? all.stream().map(String::valueOf).sorted().toList()
                : ordered(each, isSchema && OF_SCHEMAS.contains(name))));
        return ordered;
    }

    @Override
    public String formatted(String format) {
        return format.equals("resolved") ? whole : null;
    }

    @Override
    public List<Conflict> conflicts(ParsedSchema writer, Comparison comparison) {
        return AvroCompatibility.of(schema, ((AvroSchema) writer).schema, comparison);
    }

    @Override
    public boolean isString() {
        return schema.getType() == Schema.Type.STRING;
    }

    @Override
    public boolean countsTimes() {
        return true;
    }

    @Override
    public String recordName() {
        return schema.getType() == Schema.Type.RECORD ? schema.getFullName() : null;
    }

    @Override
    public boolean hasField(String name) {
        return schema.getType() == Schema.Type.RECORD && schema.getField(name) != null;
    }

    @Override
    public Declaration declaration(String message) {
        return new AvroTypes().declaration(schema);
    }

    @Override
    public void read(ByteBuffer payload, ValueSink sink, MemoryMeter meter) {
        AvroReading.read(root, payload, JsonSpelling.PLAIN, sink, meter);
    }

    @Override
    public Object decode(ByteBuffer payload, JsonSpelling spelling, MemoryMeter meter) {
        return AvroReading.tree(root, payload, spelling, meter);
    }

    @Override
    public byte[] encode(Object value, String message, JsonSpelling spelling) {
        return AvroWriting.write(root, value, spelling);
    }
}
