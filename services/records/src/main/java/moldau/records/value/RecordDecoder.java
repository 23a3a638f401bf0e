package moldau.records.value;

import java.lang.ref.Reference;
import java.lang.ref.SoftReference;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.UUID;
import moldau.client.Received;
import moldau.records.format.JsonSpelling;
import moldau.records.format.ParsedSchema;
import moldau.records.json.FieldSelection;
import moldau.records.json.MemoryMeter;
import moldau.records.subject.RegistryError;
import moldau.records.subject.SchemaDefinition;
import moldau.records.subject.SchemaLookup;
import moldau.records.subject.SubjectNames;
import moldau.wire.batch.SchemaMark;

/// Decodes keys and values to JSON: with the registry's schema if they name one, and otherwise as CBOR or MessagePack,
/// unless [#readAs] chooses a format. The registry is first contacted when a record names a schema. Not thread-safe.
public final class RecordDecoder {
    private static final int SCHEMAS_MAX = 200;
    private static final int PLANS_MAX = 1_000;
    /// How long a failed schema lookup is cached before it is retried.
    private static final Duration DOUBT = Duration.ofSeconds(10);

    /// @param guid null if the record names an id
    private record Named(String topic, SchemaMark part, int id, UUID guid) {
        // These two run for each record, and the generated ones are slow without the optimizing compiler.
        @Override
        public boolean equals(Object other) {
            return other instanceof Named it && id == it.id && part == it.part && Objects.equals(topic, it.topic)
                    && Objects.equals(guid, it.guid);
        }

        @Override
        public int hashCode() {
            return 31 * (id + Objects.hashCode(guid)) + Objects.hashCode(topic);
        }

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

    /// @param message of Protobuf; null for other formats
    private record Planned(Named schema, String message, boolean isByLatest) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Planned it && schema.equals(it.schema) && Objects.equals(message, it.message)
                    && isByLatest == it.isByLatest;
        }

        @Override
        public int hashCode() {
            return 31 * schema.hashCode() + Objects.hashCode(message);
        }
    }

    /// Bytes whose schema has been found.
    private record Opened(TypedValue value, String format, Named schema) {}

    private final SchemaLookup registry;
    private final JsonSpelling spelling;
    private final MemoryMeter meter;
    private final JsonPlans json;
    private final SequencedMap<Named, Found> schemas = new LinkedHashMap<>(16, 0.75f, true);
    private final Map<Planned, Reference<ReadingPlan>> plans = new HashMap<>();
    /// The last failure of an unavailable registry, or null. It applies to all ids for a while, so that each does not
    /// wait for its own timeout.
    private Found silence;
    /// The schema that [#find] has found, or null. A [Found] alone would not keep it from being collected.
    private ParsedSchema lastSchema;
    /// What [#find] and [#plan] were last asked, and have answered. Most records have the schema of the one before.
    private Named lastNamed;
    private Found lastFound;
    private Planned lastPlanned;
    private ReadingPlan lastPlan;
    private ReadAs keyAs = ReadAs.AUTO;
    private ReadAs valueAs = ReadAs.AUTO;

    public RecordDecoder(SchemaLookup registry) {
        this(registry, JsonSpelling.PLAIN, MemoryMeter.UNLIMITED);
    }

    /// @param meter is charged for the memory of decoding a record and reading its fields
    public RecordDecoder(SchemaLookup registry, JsonSpelling spelling, MemoryMeter meter) {
        this.spelling = spelling;
        this.meter = meter;
        this.json = new JsonPlans(meter);
        this.registry = registry;
    }

    /// Chooses how keys and values are read from now on; null is [ReadAs#AUTO]. With any other choice, what does not
    /// fit it is [Decoded.Undecodable].
    public RecordDecoder readAs(ReadAs key, ReadAs value) {
        keyAs = key == null ? ReadAs.AUTO : key;
        valueAs = value == null ? ReadAs.AUTO : value;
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
        return decode(record, record.key(), SchemaMark.KEY, keyAs, null, null);
    }

    /// @return null if there is nothing to decode
    public Decoded value(Received record) {
        return decode(record, record.value(), SchemaMark.VALUE, valueAs, null, null);
    }

    /// As [#value], for [RecordFields].
    ///
    /// @param wanted the fields that are decoded of a value with a schema; the same object for all records, or all
    public Decoded valueBy(LatestSchemas latest, Received record, FieldSelection wanted) {
        assert spelling == JsonSpelling.PLAIN : spelling;
        return decode(record, record.value(), SchemaMark.VALUE, valueAs, latest, wanted);
    }

    /// Prepares a value for a reader of its fields. Bytes that name no schema are taken for JSON, unless they are CBOR
    /// or MessagePack.
    ///
    /// @param latest null to read the value as it was written
    /// @throws IllegalArgumentException if it is known already that it cannot be decoded
    /// @throws RegistryError if the registry does not give its schema
    public TypedValue typed(LatestSchemas latest, Received record) {
        Object found = opened(latest, record);
        if (found instanceof Opened opened) return opened.value;
        return typed(ByteBuffer.wrap(bytes((Decoded) found, record.value())));
    }

    /// As [#typed(LatestSchemas, Received)], by the writer's schema. Returns null if the value names none.
    public TypedValue bySchema(Received record) {
        return opened(null, record) instanceof Opened opened ? opened.value : null;
    }

    private Object opened(LatestSchemas latest, Received record) {
        Object found = open(record, record.value(), SchemaMark.VALUE, valueAs, latest);
        if (found instanceof Decoded.Undecodable(String why)) throw new IllegalArgumentException(why);
        if (found instanceof Decoded.Unanswered(RegistryError why)) throw why;
        return found;
    }

    /// Prepares the payload of JSON that carries a schema of Kafka Connect. Returns null for other bytes.
    ///
    /// @throws IllegalArgumentException if that schema is not valid
    public TypedValue byEmbeddedSchema(ByteBuffer bytes) {
        return json.embedded(bytes);
    }

    /// Prepares JSON that names no schema. If it carries one of Kafka Connect, its payload is the value.
    ///
    /// @param bytes backed by an array
    public TypedValue typed(ByteBuffer bytes) {
        return valueAs == ReadAs.JSON ? json.plain(bytes) : json.typed(bytes);
    }

    JsonPlans jsonPlans() {
        return json;
    }

    /// The record with text in the place of what was decoded.
    public static Received readable(Received record, Decoded key, Decoded value) {
        if (key == null && value == null) return record;
        return new Received(record.topic(), record.partition(), record.offset(), record.timestampMs(),
                record.appendTime(), bytes(key, record.key()), bytes(value, record.value()), record.headers(),
                record.leaderEpoch());
    }

    private static byte[] bytes(Decoded decoded, byte[] otherwise) {
        return decoded instanceof Decoded.Text it ? it.text().getBytes(StandardCharsets.UTF_8) : otherwise;
    }

    /// @param wanted null if the text is wanted, and not the fields
    private Decoded decode(Received record, byte[] bytes, SchemaMark part, ReadAs choice, LatestSchemas latest,
            FieldSelection wanted) {
        Object found = open(record, bytes, part, choice, latest);
        if (!(found instanceof Opened(TypedValue value, String format, Named schema))) return (Decoded) found;
        try {
            return new Decoded.Text(value, format, schema.id, spelling, wanted);
        } catch (IllegalArgumentException e) {
            return new Decoded.Undecodable(e.getMessage());
        }
    }

    /// Returns an [Opened], or the [Decoded] of bytes that have no schema.
    ///
    /// @param latest null to read only by the writer's schema
    private Object open(Received record, byte[] bytes, SchemaMark part, ReadAs choice, LatestSchemas latest) {
        if (bytes == null) return null;
        if (!choice.followsSchemas()) return choice.read(bytes, meter);
        ByteBuffer payload = ByteBuffer.wrap(bytes);
        ByteBuffer header = record.headers().isEmpty() ? null : part.inHeader(record.headers());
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
        var named = new Named(record.topic(), part, id, guid);
        if (lastSchema == null || !named.equals(lastNamed)) {
            lastFound = find(named);
            lastNamed = named;
        }
        if (lastSchema == null) return lastFound.failure;
        try {
            ReadingPlan plan = plan(named, lastSchema.messageOf(payload), latest);
            return plan == null ? silence.failure : new Opened(new TypedValue(plan, payload), lastFound.type, named);
        } catch (IllegalArgumentException e) {
            return new Decoded.Undecodable(ReadingPlan.mismatch(named.toString(), e));
        }
    }

    /// Returns the plan for [#lastSchema], or null if the registry is unavailable, with the failure in `silence`.
    private ReadingPlan plan(Named named, String message, LatestSchemas latest) {
        var key = new Planned(named, message, latest != null);
        if (lastPlan == null || !key.equals(lastPlanned)) {
            lastPlan = plan(key, latest);
            lastPlanned = key;
        }
        return lastPlan;
    }

    private ReadingPlan plan(Planned key, LatestSchemas latest) {
        Named named = key.schema;
        Reference<ReadingPlan> kept = plans.get(key);
        ReadingPlan plan = kept == null ? null : kept.get();
        if (plan != null || latest != null && silence != null && silence.isFailing()) return plan;
        try {
            plan = new ReadingPlan(named.toString(), lastSchema, latest == null ? LatestSchemas.Latest.NONE
                    : latest.of(named.topic, named.id, named.guid, lastSchema), key.message, meter);
            if (plans.size() == PLANS_MAX) plans.clear();
            plans.put(key, new SoftReference<>(plan));
        } catch (RegistryError e) {
            silence = new Found(null, null, new Decoded.Unanswered(e), System.nanoTime());
        }
        return plan;
    }

    /// Looks up a schema in the cache or the registry, and sets [#lastSchema].
    private Found find(Named named) {
        Found found = schemas.get(named);
        lastSchema = found == null || found.schema == null ? null : found.schema.get();
        if (lastSchema != null || found != null && found.isFailing()) return found;
        if (silence != null && silence.isFailing()) return silence;
        try {
            SchemaDefinition definition = named.guid == null ? registry.byId(named.id, named.part.subject(named.topic))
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
        if (schemas.size() > SCHEMAS_MAX) schemas.pollFirstEntry();
        return found;
    }
}
