package moldau.cli.sql;

import java.util.function.Supplier;
import moldau.registry.format.ParsedSchema;
import moldau.registry.rest.RegistryClient;
import moldau.registry.rule.RegistryError;
import moldau.registry.store.SubjectNames;
import moldau.wire.batch.SchemaMark;

/// The latest schema of a topic's values. It is looked up once, when a record first needs it, so that all threads of
/// a query read by the same version.
final class LatestSchema implements Supplier<ParsedSchema> {
    private final Supplier<RegistryClient> registry;
    private final String subject;
    private boolean isLookedUp;
    private ParsedSchema schema;
    private String refusal;

    LatestSchema(Supplier<RegistryClient> registry, String topic) {
        this.registry = registry;
        this.subject = SchemaMark.VALUE.subject(topic);
    }

    /// @return null if the topic has none, or the registry refuses to give it
    @Override
    public synchronized ParsedSchema get() {
        if (isLookedUp) return schema;
        try {
            RegistryClient client = registry.get();
            schema = client.parse(client.version(subject, RegistryClient.LATEST).definition(),
                    SubjectNames.USUAL_CONTEXT);
        } catch (RegistryError e) {
            if (e.status() >= 500) throw e;
            if (e.status() != RegistryError.NO_PATH) refusal = e.getMessage();
        }
        isLookedUp = true;
        return schema;
    }

    /// Why the registry did not give the schema; null if it has not refused.
    synchronized String refusal() {
        return refusal;
    }
}
