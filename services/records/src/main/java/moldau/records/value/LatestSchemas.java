package moldau.records.value;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Supplier;
import moldau.base.Printable;
import moldau.records.format.ParsedSchema;
import moldau.records.subject.RegistryError;
import moldau.records.subject.SchemaLookup;
import moldau.records.subject.SubjectNames;
import moldau.records.subject.SubjectVersion;
import moldau.wire.batch.SchemaMark;

/// The reader's schema of a value, which is the latest version of the subject that has the value's own schema.
/// Whatever names fields reads values by it: SQL, CSV exports, conditions and charts. A whole value is shown as it was
/// written. For any thread.
public final class LatestSchemas {
    /// A schema that more subjects share is a common one, such as Avro's `string`, and belongs to none of them.
    private static final int SUBJECTS_COMPARED_MAX = 20;

    private final Supplier<SchemaLookup> registry;
    private final boolean isFixed;
    /// By subject; a value is null if the subject has no version.
    private final Map<String, SubjectVersion> fixed = new HashMap<>();
    private String doubt;

    private LatestSchemas(Supplier<SchemaLookup> registry, boolean isFixed) {
        this.registry = registry;
        this.isFixed = isFixed;
    }

    /// Looks up each subject's latest schema once, so that all threads of a query use the same version.
    public static LatestSchemas fixed(Supplier<SchemaLookup> registry) {
        return new LatestSchemas(registry, true);
    }

    /// Asks again for each writer's schema, so that a reader that follows a topic never gives a new record the
    /// defaults of an older version.
    public static LatestSchemas current(SchemaLookup registry) {
        return new LatestSchemas(() -> registry, false);
    }

    /// Returns the reader's schema for the values of a topic that were written with one schema.
    ///
    /// @param guid of the writer's schema; null if the record names its id
    /// @return null if there is none, or the registry refuses to give it
    /// @throws RegistryError if the registry does not answer
    synchronized ParsedSchema of(String topic, int id, UUID guid, ParsedSchema writer) {
        String usual = SchemaMark.VALUE.subject(topic);
        SchemaLookup client = registry.get();
        List<String> subjects = Objects.requireNonNullElse(
                unlessRefused(() -> client.subjectsWith(guid == null ? id : client.idOf(guid), usual)), List.of());
        List<String> owners = likeliest(subjects, topic, writer.recordName());
        if (owners.isEmpty() || owners.contains(usual)) return parsed(latest(usual));
        List<SubjectVersion> latest = owners.stream().limit(SUBJECTS_COMPARED_MAX).map(this::latest)
                .filter(Objects::nonNull).toList();
        boolean areAlike = latest.stream().map(SubjectVersion::id).distinct().count() <= 1;
        if (areAlike && !latest.isEmpty() && latest.getFirst().id() != id) return parsed(latest.getFirst());
        // The subject of a copied topic may begin with a later version than its first records have.
        ParsedSchema ofTopic = parsed(latest(usual));
        if (ofTopic != null && Objects.equals(ofTopic.recordName(), writer.recordName())) return ofTopic;
        if (!areAlike) {
            doubt = "is not known: their schema is in subjects with different latest versions, such as "
                    + String.join(", ", owners.subList(0, 2));
        }
        return null;
    }

    /// Of several subjects with the same schema, one that a naming strategy gives this topic's values comes first.
    private static List<String> likeliest(List<String> subjects, String topic, String record) {
        for (String name : Arrays.asList(SchemaMark.VALUE.subject(topic), topic + "-" + record, record)) {
            List<String> named = subjects.stream().filter(each -> SubjectNames.bare(each).equals(name)).toList();
            if (!named.isEmpty()) return named;
        }
        return subjects;
    }

    /// Returns the latest schema of `TOPIC-value`, for a reader that can do without: it gets null if there is none, or
    /// the registry does not answer.
    public synchronized ParsedSchema ofTopic(String topic) {
        try {
            return parsed(latest(SchemaMark.VALUE.subject(topic)));
        } catch (RegistryError e) {
            doubt = "cannot be read: " + e.getMessage();
            return null;
        }
    }

    private SubjectVersion latest(String subject) {
        if (fixed.containsKey(subject)) return fixed.get(subject);
        SubjectVersion version = unlessRefused(() -> registry.get().version(subject, SchemaLookup.LATEST));
        if (isFixed) fixed.put(subject, version);
        return version;
    }

    private ParsedSchema parsed(SubjectVersion version) {
        if (version == null) return null;
        return unlessRefused(() -> registry.get().parse(version.definition(), version.context()));
    }

    private <T> T unlessRefused(Supplier<T> request) {
        try {
            return request.get();
        } catch (RegistryError e) {
            if (e.status() >= 500) throw e;
            if (e.status() != RegistryError.NO_PATH) doubt = "cannot be read: " + e.getMessage();
            return null;
        }
    }

    /// Returns a warning for the user if a latest schema could not be found out, and otherwise null.
    public synchronized String remark() {
        return doubt == null ? null
                : "older records lack the defaults and aliases of the latest schema, which " + Printable.escape(doubt);
    }
}
