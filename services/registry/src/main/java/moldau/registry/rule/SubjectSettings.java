package moldau.registry.rule;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import moldau.records.json.JsonFields;
import moldau.records.subject.RegistryError;
import moldau.records.subject.SubjectNames;
import moldau.registry.store.Ruling;
import moldau.registry.store.SchemaRecord;
import moldau.registry.store.Subjects;

/// Configs and modes. What a subject does not set comes from its context, and then from what is set for all.
public final class SubjectSettings {
    /// The compatibility level's field in a stored config. A request that sets it uses [#WANTED_LEVEL].
    public static final String LEVEL = "compatibilityLevel";
    public static final String WANTED_LEVEL = "compatibility";

    static final String GROUP = "compatibilityGroup";
    private static final String ALIAS = "alias";
    private static final String NORMALIZE = "normalize";
    private static final String VALIDATE_FIELDS = "validateFields";
    private static final String POLICY = "compatibilityPolicy";
    private static final String LENIENT = "LENIENT";

    private SubjectSettings() {}

    /// Returns the scopes whose settings apply to a subject, from the global one to the subject itself.
    private static List<String> scopes(String subject) {
        String global = SubjectNames.in(SubjectNames.GLOBAL_CONTEXT, "");
        if (subject.equals(global)) return List.of(global);
        return Stream.of(global, SubjectNames.ALL, SubjectNames.in(SubjectNames.context(subject), ""), subject)
                .distinct().toList();
    }

    /// The config in effect.
    public static JsonFields config(Subjects subjects, String scope) {
        var config = new LinkedHashMap<String, Object>(Map.of(LEVEL, CompatibilityLevel.BACKWARD.name()));
        for (String each : scopes(scope)) if (subjects.config(each) != null) config.putAll(subjects.config(each));
        return new JsonFields(config);
    }

    public static CompatibilityLevel level(Subjects subjects, String subject) {
        return CompatibilityLevel.named(config(subjects, subject).text(LEVEL));
    }

    static boolean normalizes(Subjects subjects, String subject) {
        return config(subjects, subject).flag(NORMALIZE);
    }

    static boolean validatesFields(Subjects subjects, String subject) {
        return config(subjects, subject).flag(VALIDATE_FIELDS);
    }

    static boolean isLenient(Subjects subjects, String subject) {
        return LENIENT.equals(config(subjects, subject).all().get(POLICY));
    }

    /// The other names of each subject that has some.
    public static Map<String, List<String>> aliases(Subjects subjects) {
        return subjects.scopesWithConfig().stream().filter(each -> !unaliased(subjects, each).equals(each))
                .collect(Collectors.groupingBy(each -> unaliased(subjects, each)));
    }

    /// The subject that a name stands for: itself, unless its config says otherwise.
    public static String unaliased(Subjects subjects, String subject) {
        Map<String, Object> own = subjects.config(subject);
        return own != null && own.get(ALIAS) instanceof String alias && !alias.isEmpty()
                ? SubjectNames.in(SubjectNames.context(subject), alias) : subject;
    }

    /// The mode in effect.
    public static RegistryMode mode(Subjects subjects, String scope) {
        RegistryMode mode = RegistryMode.READWRITE;
        for (String each : scopes(scope)) {
            if (subjects.mode(each) != null && mode != RegistryMode.READONLY_OVERRIDE) {
                mode = RegistryMode.named(subjects.mode(each));
            }
        }
        return mode;
    }

    static void checkWritable(Subjects subjects, String scope) {
        RegistryMode mode = mode(subjects, scope);
        if (mode == RegistryMode.READWRITE || mode == RegistryMode.IMPORT) return;
        throw new RegistryError(RegistryError.NOT_PERMITTED, named(scope) + " is in " + mode + " mode");
    }

    private static String named(String scope) {
        return scope.equals(SubjectNames.ALL) ? "the registry" : "'" + scope + "'";
    }

    /// Updates the fields of a config that the request names, and keeps the others.
    ///
    /// @return the records to write, and the request's body as the response
    public static Ruling<Object> configure(Subjects subjects, String scope, JsonFields wanted) {
        checkWritable(subjects, scope);
        var config = new LinkedHashMap<String,
                Object>(subjects.config(scope) == null ? Map.of() : subjects.config(scope));
        if (wanted.has(WANTED_LEVEL)) config.put(LEVEL, CompatibilityLevel.named(wanted.text(WANTED_LEVEL)).name());
        if (wanted.has(POLICY)) config.put(POLICY, policy(wanted.text(POLICY)));
        for (String each : List.of(NORMALIZE, VALIDATE_FIELDS)) {
            if (wanted.has(each)) config.put(each, wanted.flag(each));
        }
        for (String each : List.of(ALIAS, GROUP)) if (wanted.has(each)) config.put(each, wanted.text(each));
        for (String each : List.of("defaultMetadata", "overrideMetadata", "defaultRuleSet", "overrideRuleSet")) {
            if (!wanted.has(each)) continue;
            throw new RegistryError(RegistryError.NOT_PERMITTED,
                    "this registry does not support " + each + ": send metadata and rule sets with each schema");
        }
        if (Stream.of(WANTED_LEVEL, POLICY, NORMALIZE, VALIDATE_FIELDS, ALIAS, GROUP).noneMatch(wanted::has)) {
            throw new RegistryError(RegistryError.INVALID_LEVEL,
                    "the request sets nothing: expected a body such as {\"" + WANTED_LEVEL + "\": \"FULL\"}");
        }
        boolean isSame = config.equals(subjects.config(scope));
        return new Ruling<>(isSame ? List.of() : List.of(SchemaRecord.config(scope, config)), wanted.all());
    }

    private static String policy(String wanted) {
        String policy = wanted.toUpperCase(Locale.ROOT);
        if (policy.equals("STRICT") || policy.equals(LENIENT)) return policy;
        throw new RegistryError(RegistryError.INVALID_LEVEL,
                POLICY + " must be STRICT or " + LENIENT + ", not '" + wanted + "'");
    }

    /// @return the config that was in effect
    public static Ruling<Object> unconfigure(Subjects subjects, String scope) {
        checkWritable(subjects, scope);
        boolean isSet = subjects.config(scope) != null;
        if (!isSet && !scope.equals(SubjectNames.ALL)) throw RegistryError.noSubject(scope);
        return new Ruling<>(isSet ? subjects.tombstones(SchemaRecord.configKey(scope)) : List.of(),
                config(subjects, scope).all());
    }

    /// @param force whether an import may begin where there are schemas
    public static Ruling<RegistryMode> setMode(Subjects subjects, String scope, RegistryMode mode, boolean force) {
        boolean beginsImport = mode == RegistryMode.IMPORT && mode(subjects, scope) != mode;
        if (beginsImport && !force && subjects.names(false).stream().anyMatch(it -> SubjectNames.covers(scope, it))) {
            throw new RegistryError(RegistryError.NOT_PERMITTED,
                    named(scope) + " already has schemas: IMPORT mode requires that there are none, or force=true");
        }
        return new Ruling<>(List.of(SchemaRecord.mode(scope, mode.name())), mode);
    }

    /// @return the mode that was set
    public static Ruling<RegistryMode> unsetMode(Subjects subjects, String scope) {
        return unsetMode(subjects, scope, false);
    }

    /// @param isRecursive whether the modes of a context's subjects are removed too
    /// @return the mode that was set; if only subjects had one, the mode that is in effect for their context
    public static Ruling<RegistryMode> unsetMode(Subjects subjects, String scope, boolean isRecursive) {
        boolean isOfContext = isRecursive && SubjectNames.bare(scope).isEmpty();
        List<SchemaRecord> records = subjects.scopesWithMode().stream()
                .filter(each -> each.equals(scope) || isOfContext && SubjectNames.hasPrefix(each, scope))
                .flatMap(each -> subjects.tombstones(SchemaRecord.modeKey(each)).stream()).toList();
        if (records.isEmpty()) throw RegistryError.noSubject(scope);
        return new Ruling<>(records,
                subjects.mode(scope) == null ? mode(subjects, scope) : RegistryMode.named(subjects.mode(scope)));
    }
}
