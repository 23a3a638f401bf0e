package moldau.registry.rest;

import java.util.List;
import java.util.Map;
import moldau.registry.json.JsonFields;
import moldau.registry.rule.RegistryError;
import moldau.registry.rule.SubjectSettings;
import moldau.registry.store.Ruling;
import moldau.registry.store.SchemaRecord;
import moldau.registry.store.SchemaStore;
import moldau.registry.store.SubjectNames;
import moldau.registry.store.SubjectVersion;
import moldau.registry.store.Subjects;

/// Copies the schemas of another registry over its REST API, with their ids and versions, because records name their
/// schemas by id. It also copies soft deletions and compatibility levels. It blocks, and can be repeated at any time.
public final class SchemaImport {
    private final RegistryClient source;
    private final SchemaStore store;

    private SchemaImport(RegistryClient source, SchemaStore store) {
        this.source = source;
        this.store = store;
    }

    /// @throws RegistryError if the source fails, or if an id or a version means another schema here
    public static void run(Registry source, SchemaStore store) {
        var copy = new SchemaImport(new RegistryClient(source), store);
        copy.store.current();
        copy.level(SubjectNames.ALL);
        for (String subject : copy.source.subjects()) copy.subject(subject);
    }

    private void subject(String subject) {
        List<Integer> live = live(subject);
        for (int number : source.versions(subject, true)) {
            SubjectVersion here = store.known().version(subject, number);
            // The newest version is read every time, so that one that was registered here is noticed.
            boolean isNewest = !live.isEmpty() && number == live.getLast();
            if (here != null && here.isDeleted() != live.contains(number) && !isNewest) continue;
            SubjectVersion theirs = source.version(subject, Integer.toString(number));
            var wanted = new SubjectVersion(subject, number, theirs.id(), theirs.definition(), !live.contains(number));
            if (records(store.known(), wanted).isEmpty()) continue;
            store.change(now -> new Ruling<>(records(now, wanted), true));
        }
        if (!live.isEmpty()) level(subject);
    }

    private List<Integer> live(String subject) {
        try {
            return source.versions(subject, false);
        } catch (RegistryError e) {
            if (e.status() == RegistryError.NO_PATH) return List.of();
            throw e;
        }
    }

    private static List<SchemaRecord> records(Subjects now, SubjectVersion wanted) {
        SubjectVersion here = now.version(wanted.subject(), wanted.version());
        boolean isIdTaken = now.withId(wanted.context(), wanted.id()).stream()
                .anyMatch(each -> !each.definition().text().equals(wanted.definition().text()));
        if (isIdTaken || here != null && here.id() != wanted.id()) {
            throw new RegistryError(RegistryError.NOT_PERMITTED, "version " + wanted.version() + " of '"
                    + wanted.subject() + "' with id " + wanted.id() + " conflicts with a schema in this cluster");
        }
        if (here != null && here.isDeleted() == wanted.isDeleted()) return List.of();
        return now.contexts().contains(wanted.context()) ? List.of(SchemaRecord.of(wanted))
                : List.of(SchemaRecord.context(wanted.context()), SchemaRecord.of(wanted));
    }

    private void level(String scope) {
        String level = source.level(scope);
        if (SubjectSettings.level(store.known(), scope).name().equals(level)) return;
        store.change(now -> SubjectSettings.configure(
                now, scope, new JsonFields(Map.of(SubjectSettings.WANTED_LEVEL, level))));
    }
}
