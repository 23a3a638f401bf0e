package moldau.apply;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import moldau.records.json.PlainJson;
import moldau.records.subject.RegistryError;
import moldau.records.subject.SchemaDefinition;
import moldau.records.subject.SubjectNames;
import moldau.records.subject.SubjectVersion;
import moldau.registry.rest.RegistrySnapshot;
import moldau.registry.rule.Candidate;
import moldau.registry.rule.SchemaCache;
import moldau.registry.rule.SubjectSettings;
import moldau.registry.store.Subjects;

/// Writes the section `schemas`. It has neither ids nor version numbers, because each registry gives its own.
final class SchemaExport {
    private final Subjects subjects;
    private final SchemaCache cache = new SchemaCache();

    private SchemaExport(Subjects subjects) {
        this.subjects = subjects;
    }

    static Object of(TargetCluster cluster) {
        Subjects subjects = LiveSubjects.withAllConfigs(RegistrySnapshot.of(cluster.registry()));
        var leftOut = new TreeSet<String>();
        subjects.scopesWithConfig().forEach(each -> leftOut.addAll(subjects.config(each).keySet()));
        leftOut.remove(SubjectSettings.LEVEL);
        if (!leftOut.isEmpty()) {
            cluster.warnings().accept("the file does not hold the registry's settings " + String.join(", ", leftOut));
        }
        if (!subjects.names(false).isEmpty()) {
            cluster.warnings().accept("another registry gives these schemas other ids: to copy records with their"
                    + " schemas, use a mirror or a backup");
        }
        return new SchemaExport(subjects).section();
    }

    private Object section() {
        var entries = new TreeMap<String, Object>();
        Stream.concat(subjects.names(false).stream(), subjects.scopesWithConfig().stream())
                .filter(each -> !each.equals(SubjectNames.ALL))
                .forEach(each -> entries.computeIfAbsent(each, this::subject));
        return PlainJson.object(SchemaSection.COMPATIBILITY, level(SubjectNames.ALL), SchemaSection.SUBJECTS, entries);
    }

    private Object subject(String name) {
        List<SubjectVersion> versions = subjects.versions(name, false);
        var entries = new ArrayList<>();
        boolean needsLevel = subjects.config(name) != null;
        for (int i = 0; i < versions.size(); i++) {
            boolean isUnchecked = breaksLevel(versions.get(i), versions.subList(0, i));
            needsLevel |= isUnchecked;
            entries.add(DeclaredSchema.entry(withPositions(versions.get(i)), isUnchecked));
        }
        return PlainJson.object(SchemaSection.COMPATIBILITY, needsLevel ? level(name) : null,
                SchemaSection.VERSIONS, entries.isEmpty() ? null : entries);
    }

    private String level(String scope) {
        return SubjectSettings.level(subjects, scope).name().toLowerCase(Locale.ROOT);
    }

    /// Whether a version violates its subject's current compatibility level, which may have changed since the version
    /// was registered.
    private boolean breaksLevel(SubjectVersion version, List<SubjectVersion> earlier) {
        if (earlier.isEmpty()) return false;
        boolean isTransitive = SubjectSettings.level(subjects, version.subject()).isTransitive();
        try {
            return !new Candidate(subjects, cache, version.subject(), version.definition(), false)
                    .conflicts(isTransitive ? earlier : List.of(earlier.getLast())).isEmpty();
        } catch (RegistryError _) {
            // Another vendor's registry may hold a schema that cannot be parsed here.
            return true;
        }
    }

    private SchemaDefinition withPositions(SubjectVersion version) {
        return version.definition().withReferences(version.definition().references().stream().map(use -> {
            int index = subjects.versions(SubjectNames.in(version.context(), use.subject()), false).stream()
                    .map(SubjectVersion::version).toList().indexOf(use.version());
            if (index >= 0) return new SchemaDefinition.Use(use.name(), use.subject(), index + 1);
            throw new RegistryError(RegistryError.INVALID_SCHEMA, "subject " + version.subject() + " refers to version "
                    + use.version() + " of " + use.subject() + ", which is deleted or hidden from this user");
        }).toList());
    }
}
