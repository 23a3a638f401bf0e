package moldau.apply;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import moldau.records.subject.SubjectNames;
import moldau.registry.rule.CompatibilityLevel;
import moldau.status.BrokerVendor;

/// The `schemas` section of a cluster file: compatibility levels, and the schema versions that subjects must have.
final class SchemaSection implements FileSection {
    static final String COMPATIBILITY = "compatibility";
    static final String SUBJECTS = "subjects";
    static final String VERSIONS = "versions";

    /// The file's declaration for a subject, a context or the whole registry.
    ///
    /// @param level the compatibility level, or null to leave it unchanged
    /// @param versions the schemas, oldest first
    record Scope(YamlValue at, CompatibilityLevel level, List<DeclaredSchema> versions) {}

    private final YamlValue section;
    private final Map<String, Scope> scopes = new LinkedHashMap<>();

    SchemaSection(YamlValue section, FileInputs inputs) {
        this.section = section.withKeys(List.of(COMPATIBILITY, SUBJECTS));
        scopes.put(SubjectNames.ALL, scope(section, inputs));
        section.find(SUBJECTS).map(YamlValue::entries).orElse(Map.of()).forEach((name, at) -> {
            Scope scope = scope(at.withKeys(List.of(COMPATIBILITY, VERSIONS)), inputs);
            if (scopes.put(SubjectNames.in(SubjectNames.USUAL_CONTEXT, name), scope) instanceof Scope first) {
                throw at.problem("this subject is already in line " + first.at.line());
            }
        });
    }

    private static Scope scope(YamlValue at, FileInputs inputs) {
        CompatibilityLevel level =
                at.find(COMPATIBILITY).map(it -> it.oneOf(List.of(CompatibilityLevel.values()))).orElse(null);
        List<DeclaredSchema> versions = at.find(VERSIONS).stream().flatMap(it -> it.items().stream())
                .map(each -> DeclaredSchema.read(each, inputs)).toList();
        // Compatibility checking is switched off while an unchecked version is registered. If the run is interrupted
        // then, the next run needs a declared level to restore.
        if (level == null && versions.stream().anyMatch(DeclaredSchema::isUnchecked)) {
            throw at.problem("a subject with an unchecked version needs the key " + COMPATIBILITY);
        }
        return new Scope(at, level, versions);
    }

    @Override
    public void checkOwnedBy(Ownership owned) {
        scopes.forEach((name, scope) -> {
            if (!name.equals(SubjectNames.ALL)) Ownership.check(owned.hasName(name), scope.at, "subject " + name);
        });
        section.find(COMPATIBILITY)
                .ifPresent(at -> Ownership.check(owned.isEverything(), at, "the level of the whole registry"));
    }

    @Override
    public List<PlannedChange> plan(PlanDraft draft) {
        TargetCluster cluster = draft.cluster;
        var rehearsal = new SchemaRehearsal(cluster, scopes);
        scopes.keySet().forEach(rehearsal::setLevel);
        scopes.keySet().forEach(rehearsal::registerAll);
        section.find(SUBJECTS).filter(at -> draft.prunes && at.isMap())
                .ifPresent(at -> rehearsal.deleteUnlisted(at, draft.owned, SparedTopics.of(cluster.admin())));
        if (!rehearsal.plan().isEmpty() && cluster.registry().isLocal() && BrokerVendor.isOtherKafka(cluster.admin())) {
            throw section.problem("these brokers have no built-in schema registry: name one with --registry");
        }
        return rehearsal.plan();
    }
}
