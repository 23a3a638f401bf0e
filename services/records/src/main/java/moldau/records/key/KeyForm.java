package moldau.records.key;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.records.subject.RegistryError;
import moldau.records.subject.SchemaLookup;
import moldau.wire.batch.SchemaMark;

/// Whether a writer that names no schema for its keys has to serialize them. A key's bytes decide its partition, and
/// what compaction takes for the same key, so they must stay the same for as long as the topic exists.
public sealed interface KeyForm {
    /// @param why null if the topic has no schema for keys at all
    record Text(String why) implements KeyForm {}

    /// The stored keys name this schema. Its id is part of their bytes, so it counts for more than a later version.
    record AsStored(int schemaId) implements KeyForm {}

    /// The topic has never had a key, so the first gets the latest version of the subject.
    record First() implements KeyForm {}

    /// The keys that would show the form are gone. The topic's values have a subject too, so its writers use a
    /// registry's serializers, and keys get the latest version of theirs.
    record Presumed() implements KeyForm {}

    /// The keys that would show the form are gone, and only they have a subject. Its writers seem to use no
    /// registry, so keys stay text.
    record Unknown() implements KeyForm {}

    /// Blocks.
    static KeyForm of(ClusterAdmin admin, SchemaLookup registry, String topic) {
        String subject = SchemaMark.KEY.subject(topic);
        StoredKeys stored = StoredKeys.of(admin, topic);
        // Binary keys, such as numbers, may only seem to name a schema.
        Optional<Integer> id = stored.newest().stream()
                .map(each -> SchemaMark.KEY.read(ByteBuffer.wrap(each), List.of()))
                .filter(each -> each != SchemaMark.NONE).findFirst()
                .filter(each -> exists(() -> registry.byId(each, subject)));
        if (id.isPresent()) return new AsStored(id.get());
        if (!exists(() -> registry.version(subject, SchemaLookup.LATEST))) return new Text(null);
        // A writer must not need the permission to read in order to keep its keys as they are.
        if (!stored.isReadable()) return new Text("you may not read those in " + topic);
        if (!stored.newest().isEmpty()) return new Text("those in " + topic + " name no schema");
        if (!stored.mayHaveMissedAll()) return new First();
        return exists(() -> registry.version(SchemaMark.VALUE.subject(topic), SchemaLookup.LATEST))
                ? new Presumed() : new Unknown();
    }

    /// The sentence with which a writer is told of [Unknown].
    static String doubt(String topic) {
        return "keys are sent as text, but " + topic + " has the subject " + SchemaMark.KEY.subject(topic)
                + ", and no recent key that shows whether earlier ones were serialized";
    }

    /// The sentence with which a writer is told of [Presumed].
    static String presumption(String topic) {
        return "keys are serialized with the schema " + SchemaMark.KEY.subject(topic) + ", but " + topic
                + " has no recent key that shows whether earlier ones were";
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
