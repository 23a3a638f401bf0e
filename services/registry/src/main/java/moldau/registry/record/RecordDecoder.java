package moldau.registry.record;

import java.lang.ref.Reference;
import java.lang.ref.SoftReference;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import moldau.client.Received;
import moldau.registry.format.JsonSpelling;
import moldau.registry.format.NamedBranch;
import moldau.registry.format.ParsedSchema;
import moldau.registry.json.MemoryMeter;
import moldau.registry.json.PlainJson;
import moldau.registry.rest.RegistryClient;
import moldau.registry.rule.RegistryError;
import moldau.registry.store.SchemaDefinition;
import moldau.registry.store.SubjectNames;
import moldau.wire.batch.SchemaMark;

/// Decodes keys and values to JSON: with the registry's schema if they name one, and otherwise as CBOR or MessagePack,
/// unless [#readAs] chooses a format. The registry is first contacted when a record names a schema. Not thread-safe.
public final class RecordDecoder {
    private static final int SCHEMAS_MAX = 200;
    private static final String AVRO = "AVRO";
    /// How long a failed schema lookup is cached before it is retried.
    private static final Duration DOUBT = Duration.ofSeconds(10);

    /// @param guid null if the record names an id
    private record Named(String subject, int id, UUID guid) {
        @Override
        public String toString() {
            return guid == null ? Integer.toString(id) : guid.toString();
        }
    }

    /// @param schema null if it failed. Only the registry's cache keeps it alive when memory is short.
    private record Found(Reference<ParsedSchema> schema, String type, Decoded failure, long atNanos) {
        boolean isFailing() {
            return schema == null && System.nanoTime() - atNanos < DOUBT.toNanos();
        }
    }

    /// How the values of one writer's schema are read by the latest one. Both are null if they stay as they are.
    private record Evolution(ParsedSchema reader, UnaryOperator<Object> ofValue) {}

    private final RegistryClient registry;
    private final JsonSpelling spelling;
    private final MemoryMeter meter;
    private final SequencedMap<Named, Found> schemas = new LinkedHashMap<>(16, 0.75f, true);
    private final Map<Named, Reference<Evolution>> evolutions = new HashMap<>();
    /// The last failure of an unavailable registry, or null. It applies to all ids for a while, so that each does not
    /// wait for its own timeout.
    private Found silence;
    private ParsedSchema lastSchema;
    private ParsedSchema lastReaderSchema;
    private String lastMessage;
    /// The callback of [#watchedBy], or null.
    private Consumer<Object> watcher;
    private ReadAs keyAs = ReadAs.AUTO;
    private ReadAs valueAs = ReadAs.AUTO;

    public RecordDecoder(RegistryClient registry) {
        this(registry, JsonSpelling.PLAIN, MemoryMeter.UNLIMITED);
    }

    /// @param meter is charged for the memory of decoding a record and reading its fields
    public RecordDecoder(RegistryClient registry, JsonSpelling spelling, MemoryMeter meter) {
        this.spelling = spelling;
        this.meter = meter;
        this.registry = registry;
    }

    /// Chooses how keys and values are read from now on; null is [ReadAs#AUTO]. With any other choice, what does not
    /// fit it is [Decoded.Undecodable].
    public RecordDecoder readAs(ReadAs key, ReadAs value) {
        keyAs = key == null ? ReadAs.AUTO : key;
        valueAs = value == null ? ReadAs.AUTO : value;
        return this;
    }

    /// @param values receives each value that was decoded with a schema, before it is converted to text
    public RecordDecoder watchedBy(Consumer<Object> values) {
        watcher = values;
        return this;
    }

    public ReadAs keyAs() {
        return keyAs;
    }

    public ReadAs valueAs() {
        return valueAs;
    }

    /// @return null if there is nothing to decode
    public Decoded key(Received record) {
        return decode(record, record.key(), SchemaMark.KEY, keyAs, null);
    }

    /// @return null if there is nothing to decode
    public Decoded value(Received record) {
        return decode(record, record.value(), SchemaMark.VALUE, valueAs, null);
    }

    /// As [#value], for a reader of its fields: an Avro value comes also as [Decoded.Text#evolved].
    public Decoded valueBy(LatestSchemas latest, Received record) {
        assert spelling == JsonSpelling.PLAIN : spelling;
        return decode(record, record.value(), SchemaMark.VALUE, valueAs, latest);
    }

    /// The schema of the key or value that was decoded last; null if there is none.
    public ParsedSchema lastSchema() {
        return lastSchema;
    }

    /// Returns the reader schema to which the last value was converted, or null if it was not converted.
    public ParsedSchema lastReaderSchema() {
        return lastReaderSchema;
    }

    /// The Protobuf message of the value that [#valueBy] or a watched decoder has just read; null for another format.
    public String lastMessage() {
        return lastMessage;
    }

    /// The record with text in the place of what was decoded.
    public static Received readable(Received record, Decoded key, Decoded value) {
        return with(record, key, value, Decoded.Text::text);
    }

    /// The record as [Where] should see it.
    static Received searchable(Received record, Decoded key, Decoded value) {
        return with(record, key, value, Decoded.Text::searched);
    }

    private static Received with(Received record, Decoded key, Decoded value, Function<Decoded.Text, String> text) {
        return new Received(record.topic(), record.partition(), record.offset(), record.timestampMs(),
                record.appendTime(), bytes(key, text, record.key()), bytes(value, text, record.value()),
                record.headers(), record.leaderEpoch());
    }

    private static byte[] bytes(Decoded decoded, Function<Decoded.Text, String> text, byte[] otherwise) {
        return decoded instanceof Decoded.Text it ? text.apply(it).getBytes(StandardCharsets.UTF_8) : otherwise;
    }

    /// @param latest null to read only by the writer's schema
    private Decoded decode(Received record, byte[] bytes, SchemaMark part, ReadAs choice, LatestSchemas latest) {
        lastSchema = null;
        lastReaderSchema = null;
        lastMessage = null;
        if (bytes == null) return null;
        if (!choice.followsSchemas()) return choice.read(bytes, meter);
        ByteBuffer payload = ByteBuffer.wrap(bytes);
        ByteBuffer header = part.inHeader(record.headers());
        UUID guid = header == null ? null : SchemaMark.guid(header);
        int id = guid != null ? SchemaMark.NONE : part.read(header == null ? payload : header, record.headers());
        if (guid == null && id == SchemaMark.NONE) {
            boolean isGuessedKey = part == SchemaMark.KEY && choice == ReadAs.AUTO;
            return isGuessedKey ? PackedJson.recognizeKey(bytes, meter) : choice.read(bytes, meter);
        }
        // The rest of the header is the beginning of the payload: the indexes of a Protobuf message.
        if (header != null && header.hasRemaining()) {
            payload = ByteBuffer.allocate(header.remaining() + bytes.length).put(header).put(bytes).flip();
        }
        var named = new Named(part.subject(record.topic()), id, guid);
        Found found = find(named);
        if (lastSchema == null) return found.failure;
        Evolution evolution = null;
        if (latest != null && found.type.equals(AVRO)) {
            evolution = evolution(named, latest, record.topic());
            if (evolution == null) return silence.failure;
        }
        try {
            if (latest != null || watcher != null) lastMessage = lastSchema.messageOf(payload);
            Object value = lastSchema.decode(payload, spelling, meter);
            if (watcher != null) watcher.accept(value);
            Decoded.Text written = text(value, found.type, id);
            if (evolution == null || evolution.ofValue == null || !written.isStructure()) return written;
            // The evolved value is a second tree and a second text.
            meter.need(2 * PlainJson.treeBytes(written.text().getBytes(StandardCharsets.UTF_8)));
            lastReaderSchema = evolution.reader;
            return new Decoded.Text(written.text(), AVRO, id, true, written.searched(),
                    text(evolution.ofValue.apply(value), AVRO, id));
        } catch (IllegalArgumentException e) {
            return new Decoded.Undecodable("the data does not match schema " + named + ": " + e.getMessage());
        }
    }

    private Decoded.Text text(Object value, String format, int id) {
        String text = lastSchema.isString() ? (String) value : PlainJson.write(value);
        return new Decoded.Text(text, format, id, value instanceof Map || value instanceof List,
                NamedBranch.occursIn(value) ? PlainJson.write(NamedBranch.unnamed(value)) : text, null);
    }

    /// Returns the conversion from [#lastSchema] to the topic's latest schema. Returns null if the registry is
    /// unavailable, with the failure in `silence`.
    private Evolution evolution(Named named, LatestSchemas latest, String topic) {
        Reference<Evolution> kept = evolutions.get(named);
        Evolution evolution = kept == null ? null : kept.get();
        if (evolution != null || silence != null && silence.isFailing()) return evolution;
        try {
            ParsedSchema reader = latest.of(topic);
            UnaryOperator<Object> ofValue = reader == null ? null : reader.evolutionFrom(lastSchema, meter);
            evolution = new Evolution(ofValue == null ? null : reader, ofValue);
            evolutions.put(named, new SoftReference<>(evolution));
        } catch (RegistryError e) {
            silence = new Found(null, null, new Decoded.Unanswered(e), System.nanoTime());
        }
        return evolution;
    }

    /// Looks up a schema in the cache or the registry, and sets [#lastSchema].
    private Found find(Named named) {
        Found found = schemas.get(named);
        lastSchema = found == null || found.schema == null ? null : found.schema.get();
        if (lastSchema != null || found != null && found.isFailing()) return found;
        if (silence != null && silence.isFailing()) return silence;
        try {
            SchemaDefinition definition = named.guid == null ? registry.byId(named.id, named.subject)
                    : registry.byGuid(named.guid);
            lastSchema = registry.parse(definition, SubjectNames.USUAL_CONTEXT);
            found = new Found(new SoftReference<>(lastSchema), definition.type(), null, 0);
        } catch (RegistryError e) {
            boolean isOfSchema = e.status() == RegistryError.NO_PATH || e.code() == RegistryError.INVALID_SCHEMA;
            found = new Found(null, null, isOfSchema ? new Decoded.Undecodable(e.getMessage())
                    : new Decoded.Unanswered(e), System.nanoTime());
            if (e.status() >= 500) silence = found;
        }
        schemas.put(named, found);
        if (schemas.size() > SCHEMAS_MAX) evolutions.remove(schemas.pollFirstEntry().getKey());
        return found;
    }
}
