package moldau.apply;

import java.util.ArrayList;
import java.util.Collection;
import java.util.TreeSet;
import java.util.stream.Stream;
import moldau.records.subject.SubjectNames;
import moldau.records.subject.SubjectVersion;
import moldau.registry.rest.RegistrySnapshot;
import moldau.registry.store.SchemaRecord;
import moldau.registry.store.Subjects;

/// The part of a registry that a cluster file describes: the versions that are not deleted, and the configs.
final class LiveSubjects {
    private LiveSubjects() {}

    /// @param configured the subjects and contexts whose configs matter. Those that they inherit from are read too.
    static Subjects of(RegistrySnapshot registry, Collection<String> configured) {
        var records = new ArrayList<>(versions(registry).map(SchemaRecord::of).toList());
        var scopes = new TreeSet<>(configured);
        scopes.add(SubjectNames.ALL);
        for (String each : configured) scopes.add(SubjectNames.in(SubjectNames.context(each), ""));
        registry.configs(scopes)
                .forEach((scope, config) -> config.ifPresent(it -> records.add(SchemaRecord.config(scope, it))));
        return Subjects.NONE.with(records);
    }

    static Subjects withAllConfigs(RegistrySnapshot registry) {
        return of(registry, versions(registry).map(SubjectVersion::subject).toList());
    }

    private static Stream<SubjectVersion> versions(RegistrySnapshot registry) {
        return registry.versions().stream().filter(each -> !each.isDeleted());
    }
}
