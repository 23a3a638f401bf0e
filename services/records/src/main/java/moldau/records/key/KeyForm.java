package moldau.records.key;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.records.key.KeyEvidence.Sight;
import moldau.records.subject.RegistryError;
import moldau.records.subject.SchemaLookup;
import moldau.wire.batch.SchemaMark;

/// The decision whether a writer that names no schema for its keys has to serialize them. A key's bytes decide its
/// partition, and what compaction takes for the same key, so they must stay the same for as long as the topic exists.
public sealed interface KeyForm {
    record Text() implements KeyForm {}

    /// @param schema the id that the stored keys name, which is part of their bytes and so counts for more than a later
    ///     version; or the subject, for the topic's first key
    record Serialized(String schema) implements KeyForm {}

    /// Only the user can choose between text and this schema.
    record Ambiguous(String schema, String why) implements KeyForm {}

    /// Blocks. It asks the registry only if the stored keys leave that open.
    ///
    /// @param serializes whether the writer applies the topic's schemas without being told which
    static KeyForm of(ClusterAdmin admin, Supplier<? extends SchemaLookup> registry, String topic, boolean serializes) {
        String subject = SchemaMark.KEY.subject(topic);
        StoredKeys stored = StoredKeys.of(admin, topic);
        List<byte[]> newest = stored.newest().stream().limit(KeyEvidence.KEYS).toList();
        List<Integer> ids = newest.stream().map(each -> SchemaMark.KEY.read(ByteBuffer.wrap(each), List.of()))
                .filter(each -> each != SchemaMark.NONE).toList();
        // Binary keys, such as numbers, may only seem to name a schema.
        boolean areSerialized = !ids.isEmpty() && 2 * ids.size() >= newest.size()
                && exists(() -> registry.get().byId(ids.getFirst(), subject));
        return decide(stored.evidence().sight(), areSerialized ? ids.getFirst() : SchemaMark.NONE, subject, serializes,
                () -> exists(() -> registry.get().version(subject, SchemaLookup.LATEST)));
    }

    /// A writer of text is not simply given the stored keys' schema, because it would go back to text once retention
    /// has emptied the topic.
    private static KeyForm decide(
            Sight sight, int storedId, String subject, boolean serializes, BooleanSupplier hasSubject) {
        if (storedId != SchemaMark.NONE) {
            return serializes ? new Serialized("" + storedId)
                    : new Ambiguous("" + storedId, "the key is text, but the topic's keys are serialized");
        }
        if (!serializes || sight == Sight.NEWEST || sight == Sight.ALL || !hasSubject.getAsBoolean()) return new Text();
        if (sight == Sight.NONE) return new Serialized(subject);
        return new Ambiguous(subject, "it is unknown whether the topic's keys are serialized, because "
                + (sight == Sight.GONE ? "it has no recent key" : "you may not read it"));
    }

    /// A schema that the user may not read counts as none, because plain keys need no permission.
    private static boolean exists(Runnable lookUp) {
        try {
            lookUp.run();
            return true;
        } catch (RegistryError e) {
            if (e.status() >= 500) throw e;
            return false;
        }
    }
}
