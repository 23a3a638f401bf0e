package moldau.registry.record;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import moldau.base.Printable;
import moldau.registry.format.ParsedSchema;
import moldau.registry.rest.RegistryClient;
import moldau.registry.rule.RegistryError;
import moldau.registry.store.SubjectNames;
import moldau.wire.batch.SchemaMark;

/// The reader's schema of a topic's values, which is the latest version of the subject `TOPIC-value`. Whatever names
/// fields reads values by it: SQL, CSV exports, conditions and charts. A whole value is shown as it was written.
/// For any thread.
public final class LatestSchemas {
    private final Supplier<RegistryClient> registry;
    private final boolean isFixed;
    /// By topic; a value is null if the topic has no schema.
    private final Map<String, ParsedSchema> fixed = new HashMap<>();
    private String refusal;

    private LatestSchemas(Supplier<RegistryClient> registry, boolean isFixed) {
        this.registry = registry;
        this.isFixed = isFixed;
    }

    /// Looks up each topic's latest schema once, so that all threads of a query use the same version.
    public static LatestSchemas fixed(Supplier<RegistryClient> registry) {
        return new LatestSchemas(registry, true);
    }

    /// Asks again for each writer's schema, so that a reader that follows a topic never gives a new record the
    /// defaults of an older version.
    public static LatestSchemas current(RegistryClient registry) {
        return new LatestSchemas(() -> registry, false);
    }

    /// @return null if the topic has none, or the registry refuses to give it
    /// @throws RegistryError if the registry does not answer
    synchronized ParsedSchema of(String topic) {
        if (!isFixed) return lookUp(topic);
        if (!fixed.containsKey(topic)) fixed.put(topic, lookUp(topic));
        return fixed.get(topic);
    }

    /// As [#of], for a reader that can do without: it gets null if the registry does not answer.
    public synchronized ParsedSchema ifAvailable(String topic) {
        try {
            return of(topic);
        } catch (RegistryError e) {
            refusal = e.getMessage();
            return null;
        }
    }

    private ParsedSchema lookUp(String topic) {
        try {
            RegistryClient client = registry.get();
            return client.parse(client.version(SchemaMark.VALUE.subject(topic), RegistryClient.LATEST).definition(),
                    SubjectNames.USUAL_CONTEXT);
        } catch (RegistryError e) {
            if (e.status() >= 500) throw e;
            if (e.status() != RegistryError.NO_PATH) refusal = e.getMessage();
            return null;
        }
    }

    /// Returns a warning for the user if a latest schema could not be read, and otherwise null.
    public synchronized String remark() {
        return refusal == null ? null : "older records lack the defaults and aliases of the latest schema, which"
                + " cannot be read: " + Printable.escape(refusal);
    }
}
