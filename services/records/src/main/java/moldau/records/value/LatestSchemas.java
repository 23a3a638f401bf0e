package moldau.records.value;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Supplier;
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

    /// @param schema null to read values as they were written
    /// @param doubt why the latest schema is not known; otherwise null
    /// @param rivals the schemas that may be the latest; empty if not even these are known
    record Latest(ParsedSchema schema, String doubt, List<ParsedSchema> rivals) {
        static final Latest NONE = new Latest(null, null, List.of());
    }

    private final Supplier<SchemaLookup> registry;
    private final boolean isFixed;
    /// By subject; a value is null if the subject has no version.
    private final Map<String, SubjectVersion> fixed = new HashMap<>();
    /// The subjects that the registry has refused to give, with its reasons.
    private final Map<String, String> refused = new HashMap<>();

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
    /// @throws RegistryError if the registry does not answer
    synchronized Latest of(String topic, int id, UUID guid, ParsedSchema writer) {
        String usual = SchemaMark.VALUE.subject(topic);
        SchemaLookup client = registry.get();
        List<String> subjects = Objects.requireNonNullElse(unlessRefused(usual,
                () -> client.subjectsWith(guid == null ? id : client.idOf(guid), usual)), List.of());
        List<String> owners = likeliest(subjects, topic, writer.recordName());
        if (owners.isEmpty() || owners.contains(usual)) return found(parsed(latest(usual)), List.of(usual));
        List<SubjectVersion> latest = owners.stream().limit(SUBJECTS_COMPARED_MAX).map(this::latest)
                .filter(Objects::nonNull).toList();
        boolean areAlike = latest.stream().map(SubjectVersion::id).distinct().count() <= 1;
        if (areAlike && !latest.isEmpty() && latest.getFirst().id() != id) {
            return found(parsed(latest.getFirst()), owners);
        }
        // The subject of a copied topic may begin with a later version than its first records have.
        ParsedSchema ofTopic = parsed(latest(usual));
        if (ofTopic != null && Objects.equals(ofTopic.recordName(), writer.recordName())) return found(ofTopic, owners);
        if (areAlike) return found(null, owners);
        return new Latest(null, "is not known: the value's schema is in subjects with different latest versions, such"
                + " as " + String.join(", ", owners.subList(0, 2)) + "; register the one that counts as " + usual,
                latest.stream().map(this::parsed).filter(Objects::nonNull).toList());
    }

    private Latest found(ParsedSchema schema, List<String> subjects) {
        String why = subjects.stream().map(refused::get).filter(Objects::nonNull).findFirst().orElse(null);
        return new Latest(schema, schema != null || why == null ? null : "cannot be read: " + why, List.of());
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
        } catch (RegistryError _) {
            return null;
        }
    }

    private SubjectVersion latest(String subject) {
        if (fixed.containsKey(subject)) return fixed.get(subject);
        SubjectVersion version = unlessRefused(subject, () -> registry.get().version(subject, SchemaLookup.LATEST));
        if (isFixed) fixed.put(subject, version);
        return version;
    }

    private ParsedSchema parsed(SubjectVersion version) {
        if (version == null) return null;
        return unlessRefused(version.subject(), () -> registry.get().parse(version.definition(), version.context()));
    }

    private <T> T unlessRefused(String subject, Supplier<T> request) {
        try {
            return request.get();
        } catch (RegistryError e) {
            if (e.status() >= 500) throw e;
            if (e.status() != RegistryError.NO_PATH) refused.put(subject, e.getMessage());
            return null;
        }
    }
}
