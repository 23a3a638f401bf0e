package moldau.proxy;

import java.util.List;
import java.util.Map;
import moldau.http.ServiceMemory.Charge;
import moldau.registry.format.ParsedSchema;
import moldau.registry.format.SchemaType;
import moldau.registry.json.PlainJson;
import moldau.registry.rest.RegistryClient;
import moldau.registry.store.SchemaDefinition;
import moldau.registry.store.SubjectNames;
import moldau.registry.store.SubjectVersion;
import moldau.wire.batch.SchemaMark;

/// A schema of the registry, which turns JSON into the bytes that a serializer would write.
///
/// @param version null if the schema was named by its id
record RegisteredSchema(int id, String type, SubjectVersion version, ParsedSchema parsed) {
    private static final int JSON_BYTES_MAX = 1 << 20;
    /// The JSON becomes a tree, and the library of the schema's format makes one of its own.
    private static final int TREES = 3;

    static RegisteredSchema ofId(RegistryClient registry, int id, String subject) {
        SchemaDefinition definition = registry.byId(id, subject);
        return new RegisteredSchema(id, definition.type(), null,
                registry.parse(definition, SubjectNames.USUAL_CONTEXT));
    }

    static RegisteredSchema ofVersion(RegistryClient registry, String subject, String version) {
        return of(registry, registry.version(subject, version));
    }

    /// Registers the schema, unless the subject has it already.
    static RegisteredSchema ofText(RegistryClient registry, String subject, SchemaType type, String text) {
        if (text.length() > JSON_BYTES_MAX) throw new ProxyError(ProxyError.TOO_LARGE, "the schema exceeds 1 MiB");
        var definition = new SchemaDefinition(type.name(), text, List.of(), null, null);
        return of(registry, registry.register(subject, definition, false, Map.of()));
    }

    private static RegisteredSchema of(RegistryClient registry, SubjectVersion version) {
        return new RegisteredSchema(version.id(), version.definition().type(), version,
                registry.parse(version.definition(), version.context()));
    }

    /// @return null for JSON's null, as serializers do
    byte[] encode(JsonSlice json, Charge charge) {
        if (json.isNull()) return null;
        if (json.length() > JSON_BYTES_MAX) {
            throw new ProxyError(ProxyError.TOO_LARGE, "a key or value with a schema may have at most 1 MiB of JSON");
        }
        long tree = TREES * PlainJson.treeBytes(json.bytes());
        charge.add(tree);
        byte[] encoded;
        try {
            encoded = SchemaMark.before(id, parsed.encode(PlainJson.read(json.toString()), null));
        } catch (IllegalArgumentException e) {
            throw new ProxyError(ProxyError.SCHEMA_MISMATCH, "it does not match schema " + id + ": " + e.getMessage());
        } finally {
            charge.remove(tree);
        }
        // The defaults of a schema can make a record much larger than its JSON.
        charge.add(2L * Math.max(0, encoded.length - json.length()));
        return encoded;
    }
}
