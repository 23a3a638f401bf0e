package moldau.apply;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import moldau.records.json.JsonFields;
import moldau.records.subject.RegistryError;
import moldau.records.subject.SchemaDefinition;
import moldau.records.subject.SubjectNames;
import moldau.records.subject.SubjectVersion;
import moldau.registry.rest.RegistryClient;
import moldau.registry.rest.RegistrySnapshot;
import moldau.registry.rule.Candidate;
import moldau.registry.rule.CompatibilityLevel;
import moldau.registry.rule.Deletions;
import moldau.registry.rule.SchemaCache;
import moldau.registry.rule.SubjectSettings;
import moldau.registry.store.Ruling;
import moldau.registry.store.SchemaRecord;
import moldau.registry.store.Subjects;

/// Plans changes of the registry by making them in a copy, under the registry's own rules. The API could not validate
/// a schema that follows or refers to another new one.
final class SchemaRehearsal {
    /// A version in the file, counted from 1.
    private record Position(String subject, int index) {}

    private final TargetCluster cluster;
    private final RegistryClient registry;
    private final Map<String, SchemaSection.Scope> scopes;
    private final SchemaCache cache = new SchemaCache();
    private final List<PlannedChange> plan = new ArrayList<>();
    private final Set<Position> begun = new HashSet<>();
    /// The version numbers in the copy. While the plan is carried out, the registry's own replace them.
    private final Map<Position, Integer> numbers = new HashMap<>();
    private final RegistrySnapshot snapshot;
    private final Subjects original;
    private Subjects copy;

    SchemaRehearsal(TargetCluster cluster, Map<String, SchemaSection.Scope> scopes) {
        this.cluster = cluster;
        this.registry = cluster.registry();
        this.scopes = scopes;
        this.snapshot = RegistrySnapshot.of(registry);
        this.original = LiveSubjects.of(snapshot, scopes.keySet()).with(modes(scopes.keySet()));
        this.copy = original;
    }

    private List<SchemaRecord> modes(Collection<String> written) {
        return snapshot.modes(written).entrySet().stream()
                .map(each -> SchemaRecord.mode(each.getKey(), each.getValue())).toList();
    }

    List<PlannedChange> plan() {
        return plan;
    }

    void setLevel(String name) {
        SchemaSection.Scope scope = scopes.get(name);
        Object own = copy.config(name) == null ? null : copy.config(name).get(SubjectSettings.LEVEL);
        if (scope.level() == null || scope.level().name().equals(own)) return;
        YamlValue at = scope.at().get(SchemaSection.COMPATIBILITY);
        rehearseLevel(at, name, scope.level());
        String line = "~ " + (name.isEmpty() ? "all subjects" : "subject " + name) + ": compatibility "
                + Objects.toString(own, "(default)") + " -> " + scope.level();
        plan.add(PlannedChange.of(at, List.of(line), () -> registry.setLevel(name, scope.level().name())));
    }

    void registerAll(String subject) {
        SchemaSection.Scope scope = scopes.get(subject);
        if (scope.versions().isEmpty()) return;
        String meant = SubjectSettings.unaliased(copy, subject);
        if (!meant.equals(subject)) throw scope.at().problem(subject + " is an alias: list " + meant + " instead");
        int last = number(new Position(subject, scope.versions().size()));
        int latest = copy.latest(subject, false).version();
        if (last == latest) return;
        if (original.version(subject, latest) == null) {
            throw scope.at().problem("an earlier schema of " + subject + " is not registered, and would become its"
                    + " latest version: move that schema to the end of the list, or remove it");
        }
        cluster.warnings().accept("subject " + subject + " keeps version " + latest + " as its latest; the file ends"
                + " with version " + last);
    }

    /// Registers the versions of a subject up to this one, unless that has happened, and returns its number.
    private int number(Position position) {
        for (int i = 1; !numbers.containsKey(position); i++) {
            var next = new Position(position.subject, i);
            if (!numbers.containsKey(next)) register(next);
        }
        return numbers.get(position);
    }

    private void register(Position position) {
        String subject = position.subject;
        DeclaredSchema schema = scopes.get(subject).versions().get(position.index - 1);
        if (!begun.add(position)) throw schema.at().problem("the references of this schema lead back to it");
        SchemaDefinition definition = resolved(subject, schema);
        if (rehearse(schema.at(), () -> existing(subject, definition)) instanceof SubjectVersion existing) {
            numbers.put(position, existing.version());
            return;
        }
        boolean isUnchecked = schema.isUnchecked() || isHistory(subject, schema, definition);
        CompatibilityLevel level = copy.config(subject) == null ? null : SubjectSettings.level(copy, subject);
        if (isUnchecked) rehearseLevel(schema.at(), subject, CompatibilityLevel.NONE);
        numbers.put(position, rehearse(schema.at(), () -> new Candidate(copy, cache, subject, definition, false)
                .register(Candidate.NEXT, Candidate.NEXT)).version());
        if (isUnchecked) rehearseLevel(schema.at(), subject, level);

        String line = "+ subject " + subject + ": the " + (isUnchecked ? "unchecked " : "")
                + definition.type() + " schema of line " + schema.at().line();
        plan.add(PlannedChange.of(schema.at(), List.of(line), () -> {
            if (isUnchecked) registry.setLevel(subject, CompatibilityLevel.NONE.name());
            try {
                numbers.put(position, registry.register(subject, resolved(subject, schema), false, Map.of()).version());
            } finally {
                if (isUnchecked) registry.setLevel(subject, level == null ? null : level.name());
            }
        }));
    }

    /// A subject that the file creates has no stored values, so its listed versions may change what values mean.
    /// The export of a registry that allowed this has no marks on them.
    private boolean isHistory(String subject, DeclaredSchema schema, SchemaDefinition definition) {
        return original.latest(subject, false) == null && rehearse(schema.at(), () ->
                new Ruling<>(List.of(), new Candidate(copy, cache, subject, definition, false).onlyChangesValues()));
    }

    /// Finds the registered version with this definition. An exact match is preferred, because in the registry's lookup
    /// a schema without metadata also matches versions that have metadata.
    private Ruling<SubjectVersion> existing(String subject, SchemaDefinition definition) {
        return new Ruling<>(List.of(), copy.withText(subject, definition.text(), false).stream()
                .filter(each -> each.definition().equals(definition)).findFirst()
                .orElseGet(() -> new Candidate(copy, cache, subject, definition, false).existing(false)));
    }

    /// Turns the positions in a schema's references into version numbers.
    private SchemaDefinition resolved(String subject, DeclaredSchema schema) {
        return schema.definition().withReferences(schema.definition().references().stream().map(use -> {
            String target = SubjectNames.in(SubjectNames.context(subject), use.subject());
            int listed = scopes.containsKey(target) ? scopes.get(target).versions().size() : 0;
            if (listed == 0) return use;
            if (use.version() > listed) {
                throw schema.at().problem("the reference " + use.name() + " is to version " + use.version() + " of "
                        + target + ", but the file lists only " + listed);
            }
            return new SchemaDefinition.Use(use.name(), use.subject(), number(new Position(target, use.version())));
        }).toList());
    }

    void deleteUnlisted(YamlValue at, Ownership owned, SparedTopics spared) {
        var left = new TreeSet<>(copy.names(false));
        left.removeIf(each -> scopes.containsKey(each) || !owned.hasName(each));
        for (String each : copy.names(false)) {
            if (!scopes.containsKey(each) && spared.usesSubject(each)) keep(each, left);
        }
        copy = copy.with(modes(left));
        var unreferenced = new TreeSet<>(left);
        unreferenced.removeIf(this::isReferredTo);
        while (!left.isEmpty()) {
            // Unreferenced subjects are deleted first. If there is none, the simulated deletion fails with an error
            // that names the reference.
            String subject = unreferenced.isEmpty() ? left.getFirst() : unreferenced.removeFirst();
            List<String> referred = referredSubjects(subject);
            left.remove(subject);
            rehearse(at, () -> Deletions.subject(copy, subject, false));
            referred.stream().filter(each -> left.contains(each) && !isReferredTo(each)).forEach(unreferenced::add);
            plan.add(PlannedChange.of(at, List.of("- subject " + subject), () -> registry.delete(subject, null, false))
                    .losing("subject " + subject + " is not listed, and is soft-deleted"));
        }
    }

    /// Takes a subject out of `unlisted`, together with those that it refers to.
    private void keep(String subject, Set<String> unlisted) {
        if (!unlisted.remove(subject)) return;
        cluster.warnings().accept("subject " + subject + " is not pruned, because a topic that pruning keeps needs it");
        referredSubjects(subject).forEach(each -> keep(each, unlisted));
    }

    private List<String> referredSubjects(String subject) {
        return copy.versions(subject, false).stream().flatMap(each -> each.referredSubjects().stream()).distinct()
                .toList();
    }

    private boolean isReferredTo(String subject) {
        return copy.referringTo(subject).anyMatch(user -> !user.isDeleted() && !user.subject().equals(subject)
                && copy.newestFirst(subject, false).anyMatch(user::refersTo));
    }

    /// @param level null to remove the scope's own settings
    private void rehearseLevel(YamlValue at, String scope, CompatibilityLevel level) {
        rehearse(at, () -> level == null ? SubjectSettings.unconfigure(copy, scope) : SubjectSettings.configure(
                copy, scope, new JsonFields(Map.of(SubjectSettings.WANTED_LEVEL, level.name()))));
    }

    private <T> T rehearse(YamlValue at, Supplier<Ruling<T>> decision) {
        try {
            Ruling<T> ruling = decision.get();
            copy = copy.with(ruling.records());
            return ruling.answer();
        } catch (RegistryError e) {
            throw at.problem(e.getMessage());
        }
    }
}
