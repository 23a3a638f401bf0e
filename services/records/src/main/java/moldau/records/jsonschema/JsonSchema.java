package moldau.records.jsonschema;

import com.networknt.schema.AbsoluteIri;
import com.networknt.schema.ExecutionContext;
import com.networknt.schema.ExecutionContextCustomizer;
import com.networknt.schema.InputFormat;
import com.networknt.schema.OutputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaException;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SchemaRegistryConfig;
import com.networknt.schema.SpecificationVersion;
import com.networknt.schema.resource.InputStreamSource;
import com.networknt.schema.resource.SchemaLoader;
import java.io.ByteArrayInputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import moldau.records.format.Comparison;
import moldau.records.format.Conflict;
import moldau.records.format.Declaration;
import moldau.records.format.DecodingLimits;
import moldau.records.format.FieldType;
import moldau.records.format.JsonReading;
import moldau.records.format.JsonSpelling;
import moldau.records.format.LargeStack;
import moldau.records.format.ParsedSchema;
import moldau.records.format.StoredTypes;
import moldau.records.format.ValueSink;
import moldau.records.json.MemoryMeter;
import moldau.records.json.PlainJson;

/// A schema of JSON Schema, in the draft that it names, else in draft 7.
public final class JsonSchema implements ParsedSchema {
    private static final int FAULTS_TOLD = 5;
    /// The drafts themselves, which lie in the library's jar.
    private static final Pattern DRAFT = Pattern.compile(
            "https?://json-schema\\.org/draft(-0[467]|/20(19-09|20-12))/(schema|meta/[a-z-]+)#?");

    private final Object tree;
    private final JsonDocuments documents;
    private final Schema validator;
    private final StoredTypes types = new StoredTypes();

    private JsonSchema(String text, SequencedMap<String, String> references) {
        tree = PlainJson.readSchema(text);
        if (!(tree instanceof Map || tree instanceof Boolean)) {
            throw new IllegalArgumentException("a JSON Schema must be an object, true or false");
        }
        documents = new JsonDocuments(text, references);
        validator = RefKeyword.loaded(() -> registry(documents)
                .getSchema(SchemaLocation.of(JsonDocuments.BASE), forValidator(text), InputFormat.JSON));
    }

    public static ParsedSchema parse(String text, SequencedMap<String, String> references) {
        return new JsonSchema(text, references);
    }

    private static SchemaRegistry registry(JsonDocuments documents) {
        return SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7,
                builder -> builder.dialectRegistry(JsonDialects.ALL).schemaLoader(new ReferencesOnly(documents))
                        .schemaRegistryConfig(SchemaRegistryConfig.builder()
                                .regularExpressionFactory(JsonPattern::new).build()));
    }

    /// Lets the validator load only the schema's references and the drafts. Its default loader would also read URLs and
    /// the class path.
    private static final class ReferencesOnly extends SchemaLoader {
        private final JsonDocuments documents;

        ReferencesOnly(JsonDocuments documents) {
            super(List.of(), List.of());
            this.documents = documents;
        }

        @Override
        public InputStreamSource getSchemaResource(AbsoluteIri address) {
            if (isDraft(address.toString())) return super.getSchemaResource(address);
            byte[] text = forValidator(documents.text(address.toString())).getBytes(StandardCharsets.UTF_8);
            return () -> new ByteArrayInputStream(text);
        }
    }

    static boolean isDraft(String address) {
        return DRAFT.matcher(address).matches();
    }

    /// Replaces `$schema` with a known draft, because the validator would try to fetch any other.
    private static String forValidator(String text) {
        if (!(PlainJson.read(text) instanceof Map<?, ?> map)) return text;
        var known = new LinkedHashMap<Object, Object>(map);
        known.put("$schema", draft(map).getDialectId());
        if (draft(map) != SpecificationVersion.DRAFT_4) replaceOldIds(known);
        return PlainJson.write(known);
    }

    /// Later drafts pass over draft 4's `id`, but the library refuses it. Generators still write it, and refer to it.
    private static void replaceOldIds(Object document) {
        var referred = new HashSet<>();
        JsonDocuments.walk(document, document, (schema, _) -> referred.add(schema.get("$ref")));
        JsonDocuments.walk(document, document, (schema, _) -> {
            if (schema.remove("id") instanceof String id && referred.contains(id)) schema.putIfAbsent("$id", id);
        });
    }

    private static SpecificationVersion draft(Object tree) {
        String named = tree instanceof Map<?, ?> map ? String.valueOf(map.get("$schema")) : "";
        for (SpecificationVersion each : SpecificationVersion.values()) {
            if (named.contains(each.getDialectId().replaceAll("^https?://|#$", ""))) return each;
        }
        return SpecificationVersion.DRAFT_7;
    }

    @Override
    public void checkNew() {
        check(Drafts.REGISTRY.getSchema(SchemaLocation.of(draft(tree).getDialectId())), tree, text(false).length());
    }

    /// Holds the drafts' meta-schemas, which are loaded when the first new schema is validated.
    private static final class Drafts {
        static final SchemaRegistry REGISTRY = registry(new JsonDocuments("true", new LinkedHashMap<>()));
    }

    /// @param chars the length of the value's JSON
    private static void check(Schema schema, Object value, int chars) {
        try {
            var faults = LargeStack.FOR_VALUES.ifNeeded(() -> JsonEffort.bounded(chars,
                    () -> schema.validate(new BoundedValidation(schema), ValidatorTree.of(value), OutputFormat.DEFAULT,
                            (ExecutionContextCustomizer) null)));
            if (faults.isEmpty()) return;
            throw new IllegalArgumentException(faults.stream().limit(FAULTS_TOLD)
                    .map(each -> (each.getInstanceLocation() + ": " + each.getMessage()).replaceFirst("^: ", ""))
                    .collect(Collectors.joining("; ")));
        } catch (SchemaException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        } catch (JsonEffort.TooComplex e) {
            throw new IllegalArgumentException("validating the value against the schema takes too many steps");
        } catch (StackOverflowError e) {
            throw new IllegalArgumentException("the schema refers to itself endlessly, or a string is too long for its"
                    + " format");
        }
    }

    private static final class BoundedValidation extends ExecutionContext {
        private static final int STEPS_PER_KEYWORD = 5;
        private static final int FAULTS_MAX = 100_000;

        private final JsonEffort effort = JsonEffort.current();

        BoundedValidation(Schema schema) {
            super(schema.createExecutionContext().getExecutionConfig());
        }

        @Override
        public void evaluationPathAddLast(String keyword) {
            effort.spend(STEPS_PER_KEYWORD);
            if (getErrors().size() > FAULTS_MAX) throw new JsonEffort.TooComplex();
            super.evaluationPathAddLast(keyword);
        }
    }

    @Override
    public String text(boolean normalize) {
        return PlainJson.write(normalize ? PlainJson.sorted(tree) : tree);
    }

    @Override
    public List<Conflict> conflicts(ParsedSchema writer, Comparison comparison) {
        return JsonCompatibility.of(documents.root(), ((JsonSchema) writer).documents.root(), comparison);
    }

    @Override
    public String recordName() {
        return tree instanceof Map<?, ?> map && map.get("title") instanceof String title ? title : null;
    }

    @Override
    public boolean hasField(String name) {
        return JsonKeywords.of(tree).map("properties").containsKey(name);
    }

    @Override
    public Map<String, FieldType> fields(String message) {
        return JsonSchemaFields.refined(ParsedSchema.super.fields(message), documents.root());
    }

    @Override
    public Declaration declaration(String message) {
        return new JsonSchemaTypes().declaration(documents.root());
    }

    @Override
    public void read(ByteBuffer payload, ValueSink sink, MemoryMeter meter) {
        JsonReading.read(payload, true, sink, meter);
    }

    @Override
    public Object decode(ByteBuffer payload, JsonSpelling spelling, MemoryMeter meter) {
        byte[] json = new byte[payload.remaining()];
        payload.get(json);
        meter.need(PlainJson.treeBytes(json) + (long) json.length * DecodingLimits.CHAR_BYTES);
        return PlainJson.readRecord(new String(json, StandardCharsets.UTF_8));
    }

    @Override
    public byte[] encode(Object given, String message, JsonSpelling spelling) {
        Object value = types.of(this, message).stored(given);
        String json = PlainJson.writeRecord(value);
        check(validator, value, json.length());
        return json.getBytes(StandardCharsets.UTF_8);
    }
}
