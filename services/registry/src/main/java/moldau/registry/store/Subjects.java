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
import moldau.registry.json.JsonFields;
import moldau.registry.store.SchemaRecord.KeyType;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// What the records of `_schemas` add up to. It never changes: more records make another.
public final class Subjects {
    public static final Subjects NONE = new Subjects();

    private static final Logger LOG = LoggerFactory.getLogger(Subjects.class);

    private record Id(String context, int id) {}

    /// The inner maps are shared with the one before, and copied before they are changed.
    private final TreeMap<String, NavigableMap<Integer, SubjectVersion>> versions = new TreeMap<>();
    private final Map<String, Map<String, Object>> configs = new HashMap<>();
    private final Map<String, String> modes = new HashMap<>();
    private final SortedSet<String> contexts = new TreeSet<>(Set.of(SubjectNames.USUAL_CONTEXT));
    private final Map<String, Integer> highestIds = new TreeMap<>();
    /// By our key, the other ways in which it was spelt: compaction goes by the bytes.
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

    /// What takes a key out of the topic for good, however it was spelt.
    public List<SchemaRecord> tombstones(String key) {
        return Stream.concat(spellings.getOrDefault(key, Set.of()).stream().sorted(), Stream.of(key))
                .map(each -> new SchemaRecord(each, null)).toList();
    }

    /// By subject and version, the deleted ones too.
    public Stream<SubjectVersion> all() {
        return versions.values().stream().flatMap(each -> each.values().stream());
    }

    public List<String> names(boolean withDeleted) {
        return versions.keySet().stream().filter(each -> withDeleted || latest(each, false) != null).toList();
    }

    /// The oldest first.
    public List<SubjectVersion> versions(String subject, boolean withDeleted) {
        return versions.getOrDefault(subject, Collections.emptyNavigableMap()).values().stream()
                .filter(each -> withDeleted || !each.isDeleted()).toList();
    }

    /// Null if there is none.
    public SubjectVersion latest(String subject, boolean withDeleted) {
        for (SubjectVersion each : versions.getOrDefault(subject,
                Collections.emptyNavigableMap()).reversed().values()) {
            if (withDeleted || !each.isDeleted()) return each;
        }
        return null;
    }

    /// Deleted or not; null if there is none.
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

    /// In any context.
    public boolean hasId(int id) {
        for (String each : highestIds.keySet()) if (byId.containsKey(new Id(each, id))) return true;
        return false;
    }

    /// The highest ever given, by context.
    public Map<String, Integer> highestIds() {
        return Collections.unmodifiableMap(highestIds);
    }

    public List<String> contexts() {
        return List.copyOf(contexts);
    }

    /// What is set under exactly this name; null if nothing is.
    public Map<String, Object> config(String scope) {
        return configs.get(scope);
    }

    /// As [#config].
    public String mode(String scope) {
        return modes.get(scope);
    }

    /// Characters of all versions.
    public long size() {
        return size;
    }
}
