package moldau.registry.rest;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import moldau.records.json.JsonFields;
import moldau.records.subject.RegistryError;
import moldau.records.subject.SchemaDefinition.Use;
import moldau.records.subject.SubjectNames;
import moldau.records.subject.SubjectVersion;
import moldau.registry.rule.SubjectSettings;
import moldau.registry.store.ReservedIds;
import moldau.registry.store.Ruling;
import moldau.registry.store.SchemaRecord;
import moldau.registry.store.SchemaStore;
import moldau.registry.store.Subjects;

/// Copies the schemas of another registry over its REST API, with their versions and with the ids and GUIDs that
/// records name them by. It also copies soft deletions and compatibility levels. It blocks, and can be repeated.
public final class SchemaImport {
    private final RegistryClient source;
    private final Destination here;
    private final Predicate<String> follows;
    private final ReservedIds reserved;

    /// Where the changes go.
    private interface Destination {
        Subjects known();

        /// @param what a description of the change for the user
        void change(String what, Function<Subjects, Ruling<?>> decide);
    }

    private record Stored(SchemaStore store) implements Destination {
        @Override
        public Subjects known() {
            return store.known();
        }

        @Override
        public void change(String what, Function<Subjects, Ruling<?>> decide) {
            store.change(now -> new Ruling<>(decide.apply(now).records(), true));
        }
    }

    private static final class Listed implements Destination {
        private final List<String> changes = new ArrayList<>();
        private Subjects subjects;

        Listed(Subjects subjects) {
            this.subjects = subjects;
        }

        @Override
        public Subjects known() {
            return subjects;
        }

        @Override
        public void change(String what, Function<Subjects, Ruling<?>> decide) {
            subjects = subjects.with(decide.apply(subjects).records());
            changes.add(what);
        }
    }

    private SchemaImport(Registry source, Destination here, Predicate<String> follows, String clusterId) {
        this.source = new RegistryClient(source);
        this.here = here;
        this.follows = follows;
        this.reserved = new ReservedIds(clusterId);
    }

    /// @param follows whether a subject that exists here, or [SubjectNames#ALL], gets the source's deletions and level.
    ///     The others only get the versions that they lack.
    /// @throws RegistryError if the source fails, or if an id or a version means another schema here
    public static void run(Registry source, SchemaStore store, Predicate<String> follows) {
        store.current();
        new SchemaImport(source, new Stored(store), follows, store.clusterId()).all();
    }

    /// Returns what [#run] would import, and changes nothing.
    ///
    /// @throws RegistryError as [#run] does
    public static List<String> missing(Registry source, SchemaStore store, Predicate<String> follows) {
        return missing(source, store.current(), follows);
    }

    static List<String> missing(Registry source, Subjects here, Predicate<String> follows) {
        var listed = new Listed(here);
        new SchemaImport(source, listed, follows, "").all();
        return listed.changes;
    }

    private void all() {
        Subjects before = here.known();
        RegistrySnapshot theirs = RegistrySnapshot.of(source, before);
        Predicate<String> isFollowed = follows.or(subject -> before.latest(subject, true) == null);
        var bySubject = new LinkedHashMap<String, List<SubjectVersion>>();
        if (follows.test(SubjectNames.ALL)) bySubject.put(SubjectNames.ALL, new ArrayList<>());
        var withLevel = new LinkedHashSet<>(bySubject.keySet());
        for (SubjectVersion each : theirs.versions()) {
            bySubject.computeIfAbsent(each.subject(), _ -> new ArrayList<>()).add(each);
            if (!each.isDeleted() && isFollowed.test(each.subject())) withLevel.add(each.subject());
        }
        Map<String, String> levels;
        try {
            levels = theirs.levels(withLevel);
        } catch (RegistryError e) {
            // Mirrored records need their schemas, and no level.
            for (SubjectVersion each : theirs.versions()) version(each, isFollowed.test(each.subject()));
            throw e;
        }
        bySubject.forEach((subject, versions) -> {
            for (SubjectVersion each : versions) version(each, isFollowed.test(subject));
            if (levels.containsKey(subject)) level(subject, levels.get(subject));
        });
    }

    private void version(SubjectVersion theirs, boolean isFollowed) {
        SubjectVersion ours = here.known().version(theirs.subject(), theirs.version());
        var wanted = new SubjectVersion(theirs.subject(), theirs.version(), theirs.id(), theirs.definition(),
                (ours == null || isFollowed ? theirs : ours).isDeleted(), theirs.guid(), SchemaRecord.UNTIMED);
        if (records(here.known(), wanted).isEmpty()) return;
        here.change((wanted.isDeleted() ? "deleted " : "") + "version " + wanted.version() + " of subject "
                + wanted.subject() + " with schema id " + wanted.id(), now -> new Ruling<>(records(now, wanted), true));
    }

    private List<SchemaRecord> records(Subjects now, SubjectVersion wanted) {
        SubjectVersion here = now.version(wanted.subject(), wanted.version());
        boolean isIdTaken = now.withId(wanted.context(), wanted.id()).stream().anyMatch(it -> !readsAlike(it, wanted));
        if (isIdTaken || here != null && here.id() != wanted.id()) {
            throw new RegistryError(RegistryError.NOT_PERMITTED, "version " + wanted.version() + " of '"
                    + wanted.subject() + "' with id " + wanted.id() + " conflicts with a schema in this cluster");
        }
        boolean isSame = here != null && here.isDeleted() == wanted.isDeleted() && here.guid().equals(wanted.guid());
        if (isSame) return List.of();
        var records = new ArrayList<SchemaRecord>();
        if (!now.contexts().contains(wanted.context())) records.add(SchemaRecord.context(wanted.context()));
        records.add(SchemaRecord.of(wanted));
        records.addAll(reserved.after(now, wanted));
        return records;
    }

    /// Whether both read a record in the same way. The same text can name other types through its references.
    private static boolean readsAlike(SubjectVersion one, SubjectVersion other) {
        return one.definition().type().equals(other.definition().type())
                && one.definition().text().equals(other.definition().text())
                && references(one).equals(references(other));
    }

    private static Set<Use> references(SubjectVersion version) {
        return version.definition().references().stream()
                .map(each -> new Use(each.name(), SubjectNames.in(version.context(), each.subject()), each.version()))
                .collect(Collectors.toSet());
    }

    private void level(String scope, String level) {
        if (SubjectSettings.level(here.known(), scope).name().equals(level)) return;
        String of = scope.equals(SubjectNames.ALL) ? "the registry" : "subject " + scope;
        here.change("compatibility level " + level + " of " + of, now -> SubjectSettings.configure(
                now, scope, new JsonFields(Map.of(SubjectSettings.WANTED_LEVEL, level))));
    }
}
