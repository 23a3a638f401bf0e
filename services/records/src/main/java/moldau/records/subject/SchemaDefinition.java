package moldau.records.subject;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import moldau.base.Printable;
import moldau.records.json.JsonFields;
import moldau.records.json.PlainJson;

/// The content that a schema id identifies.
///
/// @param type the format's name as stored, since an earlier registry may have supported other formats
/// @param metadata null for none; stored for clients, as is `ruleSet`
public record SchemaDefinition(String type, String text, List<Use> references, Object metadata, Object ruleSet) {
    /// A schema reference.
    ///
    /// @param name the name in the referring schema: an Avro type, a `$ref`, or a Protobuf import
    /// @param subject relative to the referring schema's context, unless it names its own
    public record Use(String name, String subject, int version) {
        public Map<String, Object> json() {
            return PlainJson.object("name", name, "subject", subject, "version", version);
        }
    }

    public SchemaDefinition {
        references = List.copyOf(references);
    }

    /// Parses the JSON fields, which are the same in requests, responses and the records of `_schemas`.
    public static SchemaDefinition of(JsonFields fields) {
        List<Use> references = fields.objects("references").stream()
                .map(each -> new Use(each.text("name"), each.text("subject"), each.number("version"))).toList();
        return new SchemaDefinition(fields.text("schemaType", SchemaType.AVRO.name()), fields.text("schema"),
                references, unlessEmpty(fields.object("metadata")), unlessEmpty(fields.object("ruleSet")));
    }

    private static Object unlessEmpty(JsonFields object) {
        return object.all().isEmpty() ? null : object.all();
    }

    /// Adds its fields to an object.
    public Map<String, Object> into(Map<String, Object> object) {
        object.putAll(PlainJson.object("schemaType", type.equals(SchemaType.AVRO.name()) ? null : type,
                "references", references.isEmpty() ? null : references.stream().map(Use::json).toList(),
                "metadata", metadata, "ruleSet", ruleSet, "schema", text));
        return object;
    }

    /// Returns this schema to a writer. No writer of Moldau applies rules, so one that ignored them would store in
    /// clear text what a rule encrypts.
    ///
    /// @throws RegistryError if it has a rule for writing that is not disabled
    public SchemaDefinition forWriting() {
        if (!(ruleSet instanceof Map<?, ?> kinds)) return this;
        for (Object rules : kinds.values()) {
            for (Object each : rules instanceof List<?> list ? list : List.of()) {
                // A rule without a mode is for writing and reading.
                if (!(each instanceof Map<?, ?> rule) || Boolean.TRUE.equals(rule.get("disabled"))
                        || rule.get("mode") instanceof String mode && !mode.startsWith("WRITE")) continue;
                throw new RegistryError(RegistryError.NOT_PERMITTED, "the schema has the rule '"
                        + Printable.of(String.valueOf(rule.get("name"))) + "' for writing, which Moldau cannot apply;"
                        + " write with a serializer that applies it, or by a version without it");
            }
        }
        return this;
    }

    /// A property of its metadata; null if it has none of that name.
    public Object property(String name) {
        return metadata == null ? null : JsonFields.of(metadata).object("properties").all().get(name);
    }

    /// Returns the approximate size in characters, including metadata, rules and references, which may be far longer
    /// than the text.
    public long size() {
        long size = text.length();
        for (Use each : references) size += each.name.length() + each.subject.length();
        return size + (metadata == null ? 0 : metadata.toString().length())
                + (ruleSet == null ? 0 : ruleSet.toString().length());
    }

    /// A digest of all that it holds, so that every node finds the same GUID without storing it. Records carry these
    /// GUIDs, so the way in which they are computed must never change.
    ///
    /// @param context in which its references are meant
    public UUID guid(String context) {
        List<List<?>> uses = references.stream()
                .<List<?>>map(it -> List.of(it.name, SubjectNames.in(context, it.subject), it.version)).toList();
        String all = PlainJson.write(PlainJson.sorted(Arrays.asList(type, uses, metadata, ruleSet))) + text;
        try {
            ByteBuffer digest = ByteBuffer.wrap(MessageDigest.getInstance("SHA-256")
                    .digest(all.getBytes(StandardCharsets.UTF_8)));
            return new UUID(digest.getLong(), digest.getLong());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    public SchemaDefinition withText(String other) {
        return new SchemaDefinition(type, other, references, metadata, ruleSet);
    }

    public SchemaDefinition withReferences(List<Use> others) {
        return new SchemaDefinition(type, text, others, metadata, ruleSet);
    }
}
