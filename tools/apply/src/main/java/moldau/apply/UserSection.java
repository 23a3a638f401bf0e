package moldau.apply;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import moldau.base.failure.InputLimit;
import moldau.base.settings.Secret;
import moldau.client.engine.admin.UserAccount;
import moldau.wire.ScramMechanism;

/// The section `users`: SCRAM credentials.
final class UserSection implements FileSection {
    private static final String PASSWORD = "password";
    private static final String MECHANISMS = "mechanisms";
    private static final List<String> SOURCES = List.of("file", "env");

    /// @param password null to keep the one that the user has
    /// @param mechanisms with their iterations; null to keep those that the user has
    private record Declared(YamlValue at, Secret password, Map<ScramMechanism, Integer> mechanisms) {}

    private final YamlValue section;
    private final Map<String, Declared> users = new LinkedHashMap<>();

    UserSection(YamlValue section, FileInputs inputs) {
        this.section = section;
        section.entries().forEach((name, at) -> users.put(name, new Declared(at.withKeys(List.of(PASSWORD, MECHANISMS)),
                at.find(PASSWORD).map(it -> password(it, inputs)).orElse(null),
                at.find(MECHANISMS).map(UserSection::mechanisms).orElse(null))));
    }

    private static Secret password(YamlValue at, FileInputs inputs) {
        if (!at.isMap()) throw at.problem("a password cannot stand in this file: write {file: PATH} or {env: NAME}");
        YamlValue source = at.withKeys(SOURCES).exactlyOne(SOURCES);
        String password = source.name().equals("env") ? inputs.variable(source)
                : inputs.read(source, InputLimit.KEY_FILE).lines().findFirst().orElse("");
        if (password.isEmpty()) throw source.problem("the password in " + source.text() + " is empty");
        return new Secret(password);
    }

    private static Map<ScramMechanism, Integer> mechanisms(YamlValue at) {
        List<String> names = Stream.of(ScramMechanism.values()).map(ScramMechanism::saslName).toList();
        var mechanisms = new TreeMap<ScramMechanism, Integer>();
        if (at.isMap()) {
            at.withKeys(names).entries().forEach((name, iterations) -> mechanisms.put(ScramMechanism.of(name),
                    iterations.integer(ScramMechanism.ITERATIONS_MIN, ScramMechanism.ITERATIONS_MAX)));
        } else {
            at.oneOrMore().forEach(it -> mechanisms.put(ScramMechanism.of(it.oneOf(names)), UserAccount.ITERATIONS));
        }
        if (mechanisms.isEmpty()) throw at.problem("a user needs at least one mechanism");
        return mechanisms;
    }

    @Override
    public void checkOwnedBy(Ownership owned) {
        users.forEach((name, user) -> Ownership.check(owned.hasUser(name), user.at, "user " + name));
    }

    @Override
    public List<PlannedChange> plan(PlanDraft draft) {
        TargetCluster cluster = draft.cluster;
        var listed = new CredentialChanges(cluster.admin());
        Map<String, Map<ScramMechanism, Integer>> existing = cluster.admin().users().describe(List.of());
        var passwords = new PasswordComparison(cluster);
        var plan = new ArrayList<PlannedChange>();
        users.forEach((name, user) -> {
            Map<ScramMechanism, Integer> now = existing.getOrDefault(name, Map.of());
            Map<ScramMechanism, Integer> wanted = user.mechanisms != null ? user.mechanisms
                    : now.isEmpty() ? Map.of(ScramMechanism.SHA_512, UserAccount.ITERATIONS) : now;
            wanted.forEach((mechanism, iterations) ->
                    upsertion(listed, passwords, user, mechanism, now.get(mechanism), iterations).ifPresent(plan::add));
            now.keySet().stream().filter(each -> !wanted.containsKey(each))
                    .forEach(each -> plan.add(removal(draft, listed, user.at, name, each)));
        });
        // No user is pruned before all listed ones have their credentials.
        var pruned = new CredentialChanges(cluster.admin());
        existing.forEach((name, now) -> {
            if (!draft.prunes || !draft.owned.hasUser(name) || users.containsKey(name)) return;
            draft.deletedUsers.add(name);
            now.keySet().forEach(each -> plan.add(removal(draft, pruned, section, name, each)));
        });
        return plan.stream().map(each -> each.checkedBy(draft::checkMayAlter)).toList();
    }

    /// @param before the iterations of the stored credential; null if there is none
    private static Optional<PlannedChange> upsertion(CredentialChanges changes, PasswordComparison passwords,
            Declared user, ScramMechanism mechanism, Integer before, int iterations) {
        String name = user.at.name();
        String credential = "user " + name + ": " + mechanism.saslName();
        Function<String, PlannedChange> step = line ->
                changes.set(new PlanDraft.Credential(user.at, name, mechanism), line, iterations, user.password);
        if (before == null || before != iterations) {
            if (user.password == null) {
                throw user.at.problem("user " + name + " gets a new credential, which needs a password: add"
                        + " 'password: {file: PATH}' or 'password: {env: NAME}'");
            }
            return Optional.of(step.apply(before == null ? "+ " + credential
                    : "~ " + credential + " iterations " + before + " -> " + iterations));
        }
        if (user.password == null) return Optional.empty();
        return switch (passwords.compare(name, mechanism, user.password)) {
            case SAME -> Optional.empty();
            case DIFFERENT -> Optional.of(step.apply("~ " + credential + " password"));
            case UNKNOWN -> Optional.of(
                    step.apply("~ " + credential + " password (it cannot be compared, so it is set)").unverifiable());
        };
    }

    private static PlannedChange removal(
            PlanDraft draft, CredentialChanges changes, YamlValue at, String name, ScramMechanism mechanism) {
        String credential = "the " + mechanism.saslName() + " credential of user " + name;
        TargetCluster cluster = draft.cluster;
        boolean isOwn = mechanism.saslName().equals(cluster.login().get("sasl.mechanism"))
                && name.equals(cluster.loginName());
        if (isOwn) throw at.problem(credential + " is not listed, but this command logs in with it");
        var removed = new PlanDraft.Credential(at, name, mechanism);
        draft.removedCredentials.add(removed);
        return changes.remove(removed, "- user " + name + ": " + mechanism.saslName())
                .losing(credential + " is not listed, and is deleted");
    }

    static Object export(TargetCluster cluster) {
        var exported = new TreeMap<String, Object>();
        cluster.admin().users().describe(List.of()).forEach((name, mechanisms) -> {
            var iterations = new TreeMap<String, Integer>();
            mechanisms.forEach((mechanism, count) -> iterations.put(mechanism.saslName(), count));
            exported.put(name, Map.of(MECHANISMS, iterations));
        });
        if (!exported.isEmpty()) {
            cluster.warnings().accept("passwords cannot be exported: add them before you create these users elsewhere");
        }
        return exported;
    }
}
