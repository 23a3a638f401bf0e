package moldau.registry.store;

import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;
import moldau.base.Printable;
import moldau.records.json.JsonFields;
import moldau.records.subject.SchemaDefinition;
import moldau.records.subject.SubjectNames;
import moldau.records.subject.SubjectVersion;
import moldau.registry.store.SchemaRecord.KeyType;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// An immutable snapshot of the registry, built from the records of `_schemas`. Applying more records returns a new
/// snapshot, which shares with the earlier one all that they do not change.
public final class Subjects {
    public static final Subjects NONE = new Subjects();

    private static final Logger LOG = LoggerFactory.getLogger(Subjects.class);
    private static final SharedMap<Integer, SubjectVersion> NO_VERSIONS = new SharedMap<>();

    // The fields change only while `with` builds a snapshot.
    private SharedMap<String, SharedMap<Integer, SubjectVersion>> versions = new SharedMap<>();
    private SharedMap<String, Map<String, Object>> configs = new SharedMap<>();
    private SharedMap<String, String> modes = new SharedMap<>();
    private final SortedSet<String> contexts = new TreeSet<>(Set.of(SubjectNames.USUAL_CONTEXT));
    private final Map<String, Integer> highestIds = new TreeMap<>();
    /// For each canonical record key, the other JSON spellings of it in the topic. Each needs its own tombstone,
    /// because compaction compares bytes.
    private SharedMap<String, Set<String>> spellings = new SharedMap<>();
    private VersionIndex<Integer> byId = new VersionIndex<>(each -> List.of(each.id()));
    private VersionIndex<UUID> byGuid = new VersionIndex<>(each -> List.of(each.guid()));
    private VersionIndex<Integer> byTextHash = new VersionIndex<>(each -> List.of(each.definition().text().hashCode()));
    private VersionIndex<String> byReferredSubject = new VersionIndex<>(SubjectVersion::referredSubjects);
    private long size;

    private Subjects() {}

    private Subjects(Subjects earlier) {
        versions = earlier.versions;
        configs = earlier.configs;
        modes = earlier.modes;
        contexts.addAll(earlier.contexts);
        highestIds.putAll(earlier.highestIds);
        spellings = earlier.spellings;
        byId = earlier.byId;
        byGuid = earlier.byGuid;
        byTextHash = earlier.byTextHash;
        byReferredSubject = earlier.byReferredSubject;
        size = earlier.size;
    }

    public Subjects with(List<SchemaRecord> records) {
        if (records.isEmpty()) return this;
        var next = new Subjects(this);
        for (SchemaRecord each : records) {
            try {
                next.apply(each);
            } catch (IllegalArgumentException e) {
                LOG.warn("Skipped a record of {} ({}): {}", SchemaLog.TOPIC, Printable.of(each.key()),
                        Printable.of(e.getMessage()));
            }
        }
        return next;
    }

    private void apply(SchemaRecord record) {
        JsonFields key = JsonFields.read(record.key());
        JsonFields value = record.value() == null ? null : JsonFields.read(record.value());
        String subject = SubjectNames.in(SubjectNames.USUAL_CONTEXT, key.text("subject", SubjectNames.ALL));
        switch (KeyType.valueOf(key.text("keytype"))) {
            case SCHEMA -> {
                version(subject, key.number("version"), value, record.timestampMs());
                spelt(SchemaRecord.versionKey(subject, key.number("version")), record);
            }
            case DELETE_SUBJECT -> {
                int last = value == null ? 0 : value.number("version");
                for (SubjectVersion each : versions(subject, false)) {
                    if (each.version() <= last) put(subject, each.version(), each.deleted());
                }
            }
            case CLEAR_SUBJECT -> {
                if (value != null) clear(subject);
            }
            case CONFIG -> {
                configs = configs.with(subject, value == null ? null : settings(value));
                spelt(SchemaRecord.configKey(subject), record);
            }
            case MODE -> {
                modes = modes.with(subject, value == null ? null : value.text("mode"));
                spelt(SchemaRecord.modeKey(subject), record);
            }
            case CONTEXT -> {
                if (value != null) contexts.add(key.text("context"));
                else contexts.remove(key.text("context"));
                spelt(SchemaRecord.contextKey(key.text("context")), record);
            }
            case NOOP -> {
                JsonFields ids = value == null ? new JsonFields(Map.of()) : value.object(SchemaRecord.HIGHEST_IDS);
                for (String context : ids.all().keySet()) highestIds.merge(context, ids.number(context), Math::max);
            }
        }
    }

    /// @param value null if the version is gone
    private void version(String subject, int number, JsonFields value, long timestampMs) {
        if (value == null) {
            put(subject, number, null);
            return;
        }
        String context = SubjectNames.context(subject);
        // An id counts as given even if the rest cannot be read.
        highestIds.merge(context, value.number("id"), Math::max);
        put(subject, number, SubjectVersion.of(subject, number, value, timestampMs));
        contexts.add(context);
    }

    /// Removes the soft-deleted versions of a subject, a context or the whole registry.
    private void clear(String scope) {
        Stream<SubjectVersion> near = SubjectNames.bare(scope).isEmpty() ? all() : of(scope).values();
        near.filter(each -> each.isDeleted() && SubjectNames.covers(scope, each.subject())).toList()
                .forEach(each -> put(each.subject(), each.version(), null));
    }

    /// @param version null if it is gone
    private void put(String subject, int number, SubjectVersion version) {
        SubjectVersion before = version(subject, number);
        SharedMap<Integer, SubjectVersion> changed = of(subject).with(number, version);
        versions = versions.with(subject, changed.isEmpty() ? null : changed);
        byId = byId.replacing(before, version);
        byGuid = byGuid.replacing(before, version);
        byTextHash = byTextHash.replacing(before, version);
        byReferredSubject = byReferredSubject.replacing(before, version);
        size += size(version) - size(before);
    }

    private static long size(SubjectVersion version) {
        return version == null ? 0 : version.subject().length() + version.definition().size();
    }

    private SharedMap<Integer, SubjectVersion> of(String subject) {
        return Objects.requireNonNullElse(versions.get(subject), NO_VERSIONS);
    }

    private static Map<String, Object> settings(JsonFields value) {
        var settings = new LinkedHashMap<>(value.all());
        settings.keySet().removeAll(List.of("subject", "offset", "ts"));
        settings.values().removeIf(each -> each == null);
        return Collections.unmodifiableMap(settings);
    }

    private void spelt(String ours, SchemaRecord record) {
        if (ours.equals(record.key())) return;
        var others = new HashSet<>(otherSpellings(ours));
        if (record.value() == null) others.remove(record.key());
        else others.add(record.key());
        spellings = spellings.with(ours, others.isEmpty() ? null : others);
    }

    private Set<String> otherSpellings(String key) {
        return Objects.requireNonNullElse(spellings.get(key), Set.of());
    }

    /// Returns a tombstone for each spelling of a key in the topic.
    public List<SchemaRecord> tombstones(String key) {
        return Stream.concat(otherSpellings(key).stream().sorted(), Stream.of(key))
                .map(each -> new SchemaRecord(each, null)).toList();
    }

    /// Returns all versions, including soft-deleted ones, ordered by subject and version.
    public Stream<SubjectVersion> all() {
        return versions.values().flatMap(SharedMap::values);
    }

    public List<String> names(boolean withDeleted) {
        return versions.keys().filter(each -> withDeleted || latest(each, false) != null).toList();
    }

    /// Returns a subject's versions, the oldest first.
    public List<SubjectVersion> versions(String subject, boolean withDeleted) {
        return of(subject).values().filter(each -> withDeleted || !each.isDeleted()).toList();
    }

    /// Returns a subject's versions lazily, the newest first.
    public Stream<SubjectVersion> newestFirst(String subject, boolean withDeleted) {
        return of(subject).valuesDescending().filter(each -> withDeleted || !each.isDeleted());
    }

    /// Returns a subject's latest version, or null if there is none.
    public SubjectVersion latest(String subject, boolean withDeleted) {
        return newestFirst(subject, withDeleted).findFirst().orElse(null);
    }

    /// Returns a version even if it is soft-deleted, or null if there is none.
    public SubjectVersion version(String subject, int number) {
        return of(subject).get(number);
    }

    /// The versions that have an id, the deleted ones too.
    public List<SubjectVersion> withId(String context, int id) {
        return byId.find(id).filter(each -> each.context().equals(context)).toList();
    }

    /// The versions of all contexts that have a GUID, the deleted ones too.
    ///
    /// @param guid null finds none
    public List<SubjectVersion> withGuid(UUID guid) {
        return guid == null ? List.of() : byGuid.find(guid).toList();
    }

    /// A subject's versions that have exactly this text, the newest first.
    public List<SubjectVersion> withText(String subject, String text, boolean withDeleted) {
        return byTextHash.find(text.hashCode(), subject)
                .filter(each -> (withDeleted || !each.isDeleted()) && each.definition().text().equals(text))
                .toList().reversed();
    }

    /// The versions of a context that have exactly this definition, the deleted ones too.
    public Stream<SubjectVersion> withDefinition(String context, SchemaDefinition definition) {
        return byTextHash.find(definition.text().hashCode())
                .filter(each -> each.definition().equals(definition) && each.context().equals(context));
    }

    /// The versions that refer to some version of a subject, the deleted ones too.
    public Stream<SubjectVersion> referringTo(String subject) {
        return byReferredSubject.find(subject);
    }

    /// The names under which a mode is set.
    public List<String> scopesWithMode() {
        return modes.keys().toList();
    }

    /// The names under which a config is set.
    public List<String> scopesWithConfig() {
        return configs.keys().toList();
    }

    /// Whether any context has a schema with this id.
    public boolean hasId(int id) {
        return byId.find(id).findAny().isPresent();
    }

    /// Returns the highest schema id ever assigned or reserved, by context.
    public Map<String, Integer> highestIds() {
        return Collections.unmodifiableMap(highestIds);
    }

    public List<String> contexts() {
        return List.copyOf(contexts);
    }

    /// Returns a scope's own config, without inherited values, or null if it has none.
    public Map<String, Object> config(String scope) {
        return configs.get(scope);
    }

    /// Returns a scope's own mode, or null if it has none.
    public String mode(String scope) {
        return modes.get(scope);
    }

    /// Returns the total size of all versions in characters.
    public long size() {
        return size;
    }
}
