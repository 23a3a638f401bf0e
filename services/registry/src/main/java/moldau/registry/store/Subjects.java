package moldau.registry.store;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import moldau.base.Printable;
import moldau.records.json.JsonFields;
import moldau.records.subject.SubjectNames;
import moldau.records.subject.SubjectVersion;
import moldau.registry.store.SchemaRecord.KeyType;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// An immutable snapshot of the registry, built from the records of `_schemas`. Applying more records returns a new
/// snapshot.
public final class Subjects {
    public static final Subjects NONE = new Subjects();

    private static final Logger LOG = LoggerFactory.getLogger(Subjects.class);

    private record Id(String context, int id) {}

    /// The versions of each subject. The inner maps are shared with the previous snapshot, and copied on write.
    private final TreeMap<String, NavigableMap<Integer, SubjectVersion>> versions = new TreeMap<>();
    private final Map<String, Map<String, Object>> configs = new HashMap<>();
    private final Map<String, String> modes = new HashMap<>();
    private final SortedSet<String> contexts = new TreeSet<>(Set.of(SubjectNames.USUAL_CONTEXT));
    private final Map<String, Integer> highestIds = new TreeMap<>();
    /// For each canonical record key, the other JSON spellings of it in the topic. Each needs its own tombstone,
    /// because compaction compares bytes.
    private final Map<String, Set<String>> spellings = new HashMap<>();
    private final Map<Id, List<SubjectVersion>> byId = new HashMap<>();
    private final Map<UUID, List<SubjectVersion>> byGuid = new HashMap<>();
    private long size;

    private Subjects() {}

    public Subjects with(List<SchemaRecord> records) {
        if (records.isEmpty()) return this;
        var next = new Subjects();
        next.versions.putAll(versions);
        next.configs.putAll(configs);
        next.modes.putAll(modes);
        next.contexts.addAll(contexts);
        next.highestIds.putAll(highestIds);
        next.spellings.putAll(spellings);
        for (SchemaRecord each : records) {
            try {
                next.apply(each);
            } catch (IllegalArgumentException e) {
                LOG.warn("Skipped a record of {} ({}): {}", SchemaLog.TOPIC, Printable.of(each.key()),
                        Printable.of(e.getMessage()));
            }
        }
        next.all().forEach(each -> {
            next.byId.computeIfAbsent(new Id(each.context(), each.id()), _ -> new ArrayList<>(1)).add(each);
            next.byGuid.computeIfAbsent(each.guid(), _ -> new ArrayList<>(1)).add(each);
            next.size += each.subject().length() + each.definition().size();
        });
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
                change(subject, each -> each.version() <= last ? each.deleted() : each);
            }
            case CLEAR_SUBJECT -> {
                for (String each : List.copyOf(versions.keySet())) {
                    if (value != null && SubjectNames.covers(subject, each)) change(each,
                            it -> it.isDeleted() ? null : it);
                }
            }
            case CONFIG -> {
                configs.compute(subject, (_, _) -> value == null ? null : settings(value));
                spelt(SchemaRecord.configKey(subject), record);
            }
            case MODE -> {
                modes.compute(subject, (_, _) -> value == null ? null : value.text("mode"));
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
        var changed = new TreeMap<>(versions.getOrDefault(subject, Collections.emptyNavigableMap()));
        if (value == null) {
            changed.remove(number);
        } else {
            String context = SubjectNames.context(subject);
            // An id counts as given even if the rest cannot be read.
            highestIds.merge(context, value.number("id"), Math::max);
            changed.put(number, SubjectVersion.of(subject, number, value, timestampMs));
            contexts.add(context);
        }
        versions.compute(subject, (_, _) -> changed.isEmpty() ? null : changed);
    }

    /// @param change gives null for a version that is gone
    private void change(String subject, UnaryOperator<SubjectVersion> change) {
        var changed = new TreeMap<Integer, SubjectVersion>();
        for (SubjectVersion each : versions(subject, true)) changed.compute(each.version(),
                (_, _) -> change.apply(each));
        versions.compute(subject, (_, _) -> changed.isEmpty() ? null : changed);
    }

    private static Map<String, Object> settings(JsonFields value) {
        var settings = new LinkedHashMap<>(value.all());
        settings.keySet().removeAll(List.of("subject", "offset", "ts"));
        settings.values().removeIf(each -> each == null);
        return Collections.unmodifiableMap(settings);
    }

    private void spelt(String ours, SchemaRecord record) {
        if (ours.equals(record.key())) return;
        var others = new HashSet<>(spellings.getOrDefault(ours, Set.of()));
        if (record.value() == null) others.remove(record.key());
        else others.add(record.key());
        spellings.compute(ours, (_, _) -> others.isEmpty() ? null : others);
    }

    /// Returns a tombstone for each spelling of a key in the topic.
    public List<SchemaRecord> tombstones(String key) {
        return Stream.concat(spellings.getOrDefault(key, Set.of()).stream().sorted(), Stream.of(key))
                .map(each -> new SchemaRecord(each, null)).toList();
    }

    /// Returns all versions, including soft-deleted ones, ordered by subject and version.
    public Stream<SubjectVersion> all() {
        return versions.values().stream().flatMap(each -> each.values().stream());
    }

    public List<String> names(boolean withDeleted) {
        return versions.keySet().stream().filter(each -> withDeleted || latest(each, false) != null).toList();
    }

    /// Returns a subject's versions, the oldest first.
    public List<SubjectVersion> versions(String subject, boolean withDeleted) {
        return versions.getOrDefault(subject, Collections.emptyNavigableMap()).values().stream()
                .filter(each -> withDeleted || !each.isDeleted()).toList();
    }

    /// Returns a subject's latest version, or null if there is none.
    public SubjectVersion latest(String subject, boolean withDeleted) {
        for (SubjectVersion each : versions.getOrDefault(subject,
                Collections.emptyNavigableMap()).reversed().values()) {
            if (withDeleted || !each.isDeleted()) return each;
        }
        return null;
    }

    /// Returns a version even if it is soft-deleted, or null if there is none.
    public SubjectVersion version(String subject, int number) {
        return versions.getOrDefault(subject, Collections.emptyNavigableMap()).get(number);
    }

    /// The versions that have an id, the deleted ones too.
    public List<SubjectVersion> withId(String context, int id) {
        return Collections.unmodifiableList(byId.getOrDefault(new Id(context, id), List.of()));
    }

    /// The versions of all contexts that have a GUID, the deleted ones too.
    public List<SubjectVersion> withGuid(UUID guid) {
        return Collections.unmodifiableList(byGuid.getOrDefault(guid, List.of()));
    }

    /// The names under which a mode is set.
    public List<String> scopesWithMode() {
        return modes.keySet().stream().sorted().toList();
    }

    /// The names under which a config is set.
    public List<String> scopesWithConfig() {
        return configs.keySet().stream().sorted().toList();
    }

    /// Whether any context has a schema with this id.
    public boolean hasId(int id) {
        for (String each : highestIds.keySet()) if (byId.containsKey(new Id(each, id))) return true;
        return false;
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
