package moldau.proxy;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import moldau.records.key.KeyForm;
import moldau.records.subject.RegistryError;
import moldau.wire.batch.SchemaMark;

/// Finds the schema with which one caller's keys are encoded. New keys are spelled as the topic's stored keys are, or
/// they would go to other partitions and replace nothing in a compacted topic. Thread-safe.
final class KeySchemas {
    private static final long TRUST_NANOS = Duration.ofMinutes(1).toNanos();
    private static final int TOPICS_MAX = 100;

    /// @param serializes as for [KeyForm#of]
    /// @param hasSubject whether `TOPIC-key` exists, so that a new one takes effect at once
    private record Writer(String topic, boolean serializes, boolean hasSubject) {}

    /// @param schema null unless the keys are serialized
    private record Choice(KeyForm form, RegisteredSchema schema, long atNanos) {
        boolean isStale() {
            return System.nanoTime() - atNanos >= TRUST_NANOS;
        }
    }

    private final ProxyCaller caller;
    private final Map<Writer, Choice> choices = new ConcurrentHashMap<>();

    KeySchemas(ProxyCaller caller) {
        this.caller = caller;
    }

    /// @return null if keys are stored as text
    RegisteredSchema of(String topic, boolean serializes) {
        RegisteredSchema latest = null;
        try {
            latest = caller.latestSchema(SchemaMark.KEY.subject(topic));
        } catch (RegistryError e) {
            // A request without schemas needs no registry, as long as the topic's keys name none either.
            if (serializes) throw e;
        }
        var writer = new Writer(topic, serializes, latest != null);
        Choice known = choices.get(writer);
        Choice choice = known == null || known.isStale() ? renew(writer, latest) : known;
        if (!(choice.form instanceof KeyForm.Ambiguous(String schema, String why))) return choice.schema;
        throw new ProxyError(ProxyError.INVALID, why + "; add key_schema=" + schema + " to the query of a JSON body, or"
                + " key_schema=none for text");
    }

    /// One request at a time reads, because no request is charged for the fetched batches.
    private synchronized Choice renew(Writer writer, RegisteredSchema latest) {
        Choice known = choices.get(writer);
        if (known != null && !known.isStale()) return known;
        String subject = SchemaMark.KEY.subject(writer.topic);
        KeyForm form = KeyForm.of(caller.keyReader(writer.topic), caller::schemas, writer.topic, writer.serializes);
        long now = System.nanoTime();
        Choice choice = switch (form) {
            case KeyForm.Serialized(String schema) -> new Choice(form, schema.equals(subject) ? latest
                    : RegisteredSchema.ofId(caller.schemas(), Integer.parseInt(schema), subject), now);
            // A writer that can no longer see the keys goes on as it has begun.
            case KeyForm.Ambiguous _ when known != null && writer.serializes ->
                    new Choice(known.form, known.schema, now);
            case KeyForm.Ambiguous _, KeyForm.Text _ -> new Choice(form, null, now);
        };
        if (choices.size() >= TOPICS_MAX) choices.values().removeIf(Choice::isStale);
        if (choices.size() >= TOPICS_MAX) choices.clear();
        choices.put(writer, choice);
        return choice;
    }
}
