package moldau.proxy;

import java.util.List;
import java.util.Map;
import moldau.base.failure.InputLimit;
import moldau.http.ServiceMemory.Charge;
import moldau.records.format.DataType;
import moldau.records.format.JsonSpelling;
import moldau.records.format.ParsedSchema;
import moldau.records.json.PlainJson;
import moldau.records.subject.RegistryError;
import moldau.records.subject.SchemaDefinition;
import moldau.records.subject.SchemaType;
import moldau.records.subject.SubjectNames;
import moldau.records.subject.SubjectVersion;
import moldau.records.value.InputValues;
import moldau.registry.rest.RegistryClient;
import moldau.wire.batch.SchemaMark;

/// A schema of the registry, which turns JSON into the bytes that a serializer would write.
///
/// @param version null if the schema was named by its id
/// @param valueType what the schema declares for its values
record RegisteredSchema(int id, String type, SubjectVersion version, ParsedSchema parsed, DataType valueType) {
    /// The memory charged for encoding, in multiples of the JSON tree's size, because the schema's library builds its
    /// own tree too.
    private static final int TREES = 3;

    RegisteredSchema(int id, String type, SubjectVersion version, ParsedSchema parsed) {
        this(id, type, version, parsed, parsed.type(null));
    }

    static RegisteredSchema ofId(RegistryClient registry, int id, String subject) {
        SchemaDefinition definition = registry.byId(id, subject);
        return new RegisteredSchema(id, definition.type(), null,
                registry.parse(definition.forWriting(), SubjectNames.USUAL_CONTEXT));
    }

    /// As Confluent's API finds a schema: by at most one of an id, a version and a text, and else the latest. It must
    /// be one of the subject's, or a reader of that subject may not be able to read the record.
    ///
    /// @param type null for any
    /// @param id -1 for none; `version` and `text` are null for none
    static RegisteredSchema named(RegistryClient registry, String subject, SchemaType type, int id, String version,
            String text) {
        checkNaming(type, id, version, text);
        RegisteredSchema schema;
        try {
            schema = text != null ? ofText(registry, subject, type, text) : id >= 0 ? inSubject(registry, id, subject)
                    : ofVersion(registry, subject, version == null ? RegistryClient.LATEST : version);
        } catch (RegistryError e) {
            throw explained(e, "subject " + subject);
        }
        if (type == null || SchemaType.named(schema.type) == type) return schema;
        throw new ProxyError(ProxyError.BAD_REQUEST, "schema " + schema.id + " has the type " + schema.type + ", not "
                + type);
    }

    /// Parses the schema that [#named] will find, without registering it, for strategies that derive the subject from
    /// the schema.
    static ParsedSchema beforeSubject(RegistryClient registry, SchemaType type, int id, String version, String text) {
        checkNaming(type, id, version, text);
        if (id < 0 && text == null) {
            throw new ProxyError(ProxyError.BAD_REQUEST, "a subject by the record's name needs schema_id or schema");
        }
        try {
            return registry.parse(text == null ? registry.byId(id, "") : definition(type, text),
                    SubjectNames.USUAL_CONTEXT);
        } catch (RegistryError e) {
            throw explained(e, "the schema");
        }
    }

    private static void checkNaming(SchemaType type, int id, String version, String text) {
        if ((id >= 0 ? 1 : 0) + (version != null ? 1 : 0) + (text != null ? 1 : 0) > 1) {
            throw new ProxyError(ProxyError.BAD_REQUEST, "name a schema by only one of its id, version and text");
        }
        if (text != null && type == null) throw new ProxyError(ProxyError.BAD_REQUEST, "a schema needs a type");
    }

    private static RuntimeException explained(RegistryError e, String place) {
        if (e.code() == RegistryError.INVALID_SCHEMA) return ProxyError.of(e).as(ProxyError.INVALID_SCHEMA);
        if (e.status() != RegistryError.NO_PATH && e.status() != ProxyError.CONFLICT) return e;
        return ProxyError.of(e).as(ProxyError.NO_SUCH_SCHEMA).at(place);
    }

    private static RegisteredSchema inSubject(RegistryClient registry, int id, String subject) {
        SchemaDefinition definition = registry.byId(id, subject);
        SubjectVersion version = registry.lookUp(subject, definition);
        return new RegisteredSchema(id, definition.type(), version,
                registry.parse(definition.forWriting(), version.context()));
    }

    static RegisteredSchema ofVersion(RegistryClient registry, String subject, String version) {
        return of(registry, registry.version(subject, version));
    }

    /// Registers the schema, unless the subject has it already.
    private static RegisteredSchema ofText(RegistryClient registry, String subject, SchemaType type, String text) {
        return of(registry, registry.register(subject, definition(type, text), false, Map.of()));
    }

    private static SchemaDefinition definition(SchemaType type, String text) {
        checkSize(text.length(), "the schema");
        return new SchemaDefinition(type.name(), text, List.of(), null, null);
    }

    private static void checkSize(int size, String subject) {
        InputLimit limit = InputLimit.PROXY_ENCODED;
        if (size > limit.max()) throw new ProxyError(ProxyError.TOO_LARGE, limit.refusal(subject));
    }

    private static RegisteredSchema of(RegistryClient registry, SubjectVersion version) {
        return new RegisteredSchema(version.id(), version.definition().type(), version,
                registry.parse(version.definition().forWriting(), version.context()));
    }

    /// @return null for JSON's null, as serializers do
    byte[] encode(JsonSlice json, JsonSpelling spelling, Charge charge) {
        if (json.isNull()) return null;
        checkSize(json.length(), "a key or value with a schema");
        byte[] text = json.bytes();
        long tree = TREES * PlainJson.treeBytes(text);
        charge.add(tree);
        byte[] encoded;
        try {
            Object value =
                    InputValues.OF_SERVICE.checked(PlainJson.readRecord(text), valueType, SchemaType.named(type));
            encoded = SchemaMark.before(id, parsed.encode(value, null, spelling));
        } catch (IllegalArgumentException e) {
            throw new ProxyError(spelling == JsonSpelling.PLAIN ? ProxyError.SCHEMA_MISMATCH : ProxyError.BAD_REQUEST,
                    "it does not match schema " + id + ": " + e.getMessage());
        } finally {
            charge.remove(tree);
        }
        // The defaults of a schema can make a record much larger than its JSON.
        if (encoded.length > json.length()) charge.add(2L * (encoded.length - json.length()));
        return encoded;
    }
}
