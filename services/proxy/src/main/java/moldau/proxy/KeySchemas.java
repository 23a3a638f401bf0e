package moldau.proxy;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import moldau.records.key.KeyForm;
import moldau.wire.batch.SchemaMark;

/// Finds the schema with which one caller's keys are encoded. New keys are spelled as the topic's stored keys are, or
/// they would go to other partitions and replace nothing in a compacted topic. Thread-safe.
final class KeySchemas {
    private static final long TRUST_NANOS = Duration.ofMinutes(1).toNanos();
    private static final int TOPICS_MAX = 100;

    /// @param schema null if the keys are text
    /// @param doubt null unless the form is presumed
    private record Choice(RegisteredSchema schema, String doubt, long atNanos) {
        Choice(RegisteredSchema schema, String doubt) {
            this(schema, doubt, System.nanoTime());
        }

        boolean isStale() {
            return System.nanoTime() - atNanos >= TRUST_NANOS;
        }
    }

    private final ProxyCaller caller;
    private final Map<String, Choice> choices = new ConcurrentHashMap<>();

    KeySchemas(ProxyCaller caller) {
        this.caller = caller;
    }

    /// Only a topic that has the subject `TOPIC-key` is read.
    ///
    /// @return null if keys are stored as text
    RegisteredSchema of(String topic, Consumer<String> notices) {
        RegisteredSchema latest = caller.latestSchema(SchemaMark.KEY.subject(topic));
        if (latest == null) return null;
        Choice known = choices.get(topic);
        Choice choice = known == null || known.isStale() ? renew(topic, latest) : known;
        if (choice.doubt != null) notices.accept(choice.doubt);
        return choice.schema;
    }

    /// One request at a time reads, because no request is charged for the fetched batches.
    private synchronized Choice renew(String topic, RegisteredSchema latest) {
        Choice known = choices.get(topic);
        if (known != null && !known.isStale()) return known;
        String subject = SchemaMark.KEY.subject(topic);
        String remedy = "; add key_schema=none or key_schema=" + subject + " to the query";
        Choice choice = switch (KeyForm.of(caller.admin(), caller.schemas(), topic)) {
            case KeyForm.Text _ -> new Choice(null, null);
            case KeyForm.AsStored(int id) -> new Choice(RegisteredSchema.ofId(caller.schemas(), id, subject), null);
            case KeyForm.First _ -> new Choice(latest, null);
            case KeyForm.Presumed _, KeyForm.Unknown _ when known != null -> new Choice(known.schema, known.doubt);
            case KeyForm.Presumed _ -> new Choice(latest, KeyForm.presumption(topic) + remedy);
            case KeyForm.Unknown _ -> new Choice(null, KeyForm.doubt(topic) + remedy);
        };
        if (choices.size() >= TOPICS_MAX) choices.values().removeIf(Choice::isStale);
        if (choices.size() >= TOPICS_MAX) choices.clear();
        choices.put(topic, choice);
        return choice;
    }
}
