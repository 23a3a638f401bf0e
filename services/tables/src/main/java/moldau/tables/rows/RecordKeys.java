package moldau.tables.rows;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import moldau.client.Received;
import moldau.records.format.EmbeddedSchema;
import moldau.records.format.NamedBranch;
import moldau.records.json.PlainJson;
import moldau.records.protobuf.ProtobufSchema;
import moldau.records.subject.RegistryError;
import moldau.records.subject.SchemaLookup;
import moldau.records.value.ByteText;
import moldau.records.value.Decoded;
import moldau.records.value.ReadAs;
import moldau.records.value.RecordDecoder;
import moldau.tables.round.TableStop;
import moldau.wire.batch.SchemaMark;

/// Gives each key its text. Equal keys give equal texts, also if their schemas have other ids or new optional fields.
///
/// The eight bytes of a long look just like the id of a schema and three bytes of its value. A key must never change
/// its text, so the first key that tells them apart decides for the life of the table.
final class RecordKeys {
    private static final String EIGHT_BYTES = "moldau.keys-of-eight-bytes";
    private static final String NUMBERS = "numbers";
    private static final String WITH_SCHEMAS = "schemas";
    private static final Pattern HEXADECIMAL = Pattern.compile("0x([0-9a-f]{2})+");

    private final RecordDecoder decoder;
    private final SchemaLookup registry;
    private final Map<Integer, List<String>> subjectsById = new HashMap<>();
    /// Null until a key has told.
    private String eightBytes;
    /// Those of the last key; null if it had none.
    private Map<?, ?> fields;

    RecordKeys(RecordDecoder decoder, SchemaLookup registry, Map<String, String> properties) {
        this.decoder = decoder;
        this.registry = registry;
        this.eightBytes = properties.get(EIGHT_BYTES);
    }

    Map<String, String> properties() {
        return eightBytes == null ? Map.of() : Map.of(EIGHT_BYTES, eightBytes);
    }

    /// Returns null for a record without a key.
    ///
    /// @throws TableStop if a person has to say how the keys are written
    String text(Received record) {
        byte[] key = record.key();
        fields = null;
        if (key == null) return null;
        boolean mayBeNumber = decoder.keyAs() == ReadAs.AUTO && key.length == Long.BYTES && key[0] == 0
                && SchemaMark.KEY.inHeader(record.headers()) == null;
        if (mayBeNumber && eightBytes == null) eightBytes = namesSchema(record) ? WITH_SCHEMAS : NUMBERS;
        if (mayBeNumber && eightBytes.equals(NUMBERS)) return ByteText.hex(key);
        if (decoded(record) instanceof Decoded.Text decoded) {
            if (decoded.plan() != null) {
                if (beginsWithNumber(record, decoded)) return ByteText.hex(key);
                if (eightBytes == null) eightBytes = WITH_SCHEMAS;
                return textOf(NamedBranch.unnamed(decoded.tree()));
            }
            // The decoder also recognizes CBOR and MessagePack, but that is a guess.
            if (decoder.keyAs() != ReadAs.AUTO) return decoded.text();
        }
        String text = ByteText.text(key);
        if (text != null && EmbeddedSchema.of(ByteBuffer.wrap(key)) instanceof EmbeddedSchema own) {
            return textOf(PlainJson.readRecord(StandardCharsets.UTF_8.decode(own.payload()).toString()));
        }
        boolean looksBinary = text == null || text.startsWith("0x") && HEXADECIMAL.matcher(text).matches();
        return looksBinary ? ByteText.hex(key) : text;
    }

    /// The names of the last key's fields, and which of them are texts; null if it had no fields.
    String shape() {
        return fields == null ? null : fields.entrySet().stream()
                .map(each -> each.getKey() + (each.getValue() instanceof String ? " as text" : "")).sorted()
                .collect(Collectors.joining(", "));
    }

    private boolean namesSchema(Received record) {
        if (!(decoded(record) instanceof Decoded.Text decoded) || decoded.plan() == null) return false;
        String own = SchemaMark.KEY.subject(record.topic());
        List<String> subjects = registry.subjectsWith(decoded.id(), own);
        if (subjects.stream().anyMatch(each -> each.equals(own) || each.endsWith(":" + own))) return true;
        if (areOfValues(subjects)) return false;
        throw new TableStop(TableStop.Cause.AMBIGUOUS_KEYS, "the key " + ByteText.hex(record.key())
                + " may be a number, or have the schema " + decoded.id() + ", which the subject " + own + " lacks");
    }

    /// A longer key may begin with a long, as the windowed keys of Kafka Streams do. Protobuf skips the fields that it
    /// does not know, so a schema of values would read many such keys as the same message.
    private boolean beginsWithNumber(Received record, Decoded.Text decoded) {
        if (WITH_SCHEMAS.equals(eightBytes) || decoder.keyAs() != ReadAs.AUTO
                || !(decoded.plan().writer() instanceof ProtobufSchema)
                || SchemaMark.KEY.inHeader(record.headers()) != null) {
            return false;
        }
        List<String> subjects = subjectsById.computeIfAbsent(decoded.id(),
                id -> registry.subjectsWith(id, SchemaMark.KEY.subject(record.topic())));
        return !subjects.isEmpty() && areOfValues(subjects);
    }

    private static boolean areOfValues(List<String> subjects) {
        return subjects.stream().allMatch(each -> each.endsWith(SchemaMark.VALUE.subject("")));
    }

    private Decoded decoded(Received record) {
        Decoded decoded = decoder.key(record);
        if (decoded instanceof Decoded.Unanswered(RegistryError why)) throw why;
        return decoded;
    }

    private String textOf(Object key) {
        if (key instanceof Map<?, ?> parts) {
            parts.values().removeIf(Objects::isNull);
            fields = parts;
        }
        return key instanceof String text ? RowFile.wellFormed(text) : PlainJson.write(PlainJson.sorted(key));
    }
}
