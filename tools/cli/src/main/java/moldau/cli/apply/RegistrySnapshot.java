package moldau.cli.apply;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import moldau.registry.rest.RegistryClient;
import moldau.registry.rule.RegistryError;
import moldau.registry.store.SchemaRecord;
import moldau.registry.store.SubjectNames;
import moldau.registry.store.Subjects;

/// Copies a schema registry into memory through its API, so that it can be any vendor's.
final class RegistrySnapshot {
    private RegistrySnapshot() {}

    /// Reads the versions that are not deleted, and the configs of their subjects and contexts.
    ///
    /// @param written the subjects and contexts that may be changed. They get their configs and modes too.
    static Subjects read(RegistryClient registry, Set<String> written) {
        var records = new ArrayList<SchemaRecord>();
        var scopes = new TreeSet<>(written);
        scopes.add(SubjectNames.ALL);
        for (String subject : registry.subjects()) {
            for (int number : liveVersions(registry, subject)) {
                records.add(SchemaRecord.of(registry.version(subject, Integer.toString(number))));
                scopes.add(subject);
            }
        }
        scopes.addAll(scopes.stream().map(each -> SubjectNames.in(SubjectNames.context(each), "")).toList());
        for (String each : scopes) registry.config(each).ifPresent(it -> records.add(SchemaRecord.config(each, it)));
        for (String each : written) records.add(SchemaRecord.mode(each, registry.mode(each)));
        return Subjects.NONE.with(records);
    }

    private static List<Integer> liveVersions(RegistryClient registry, String subject) {
        try {
            return registry.versions(subject, false);
        } catch (RegistryError e) {
            if (e.code() == RegistryError.NO_SUBJECT) return List.of();
            throw e;
        }
    }
}
