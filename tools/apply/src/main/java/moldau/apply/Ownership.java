package moldau.apply;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import moldau.state.cluster.Acl;
import moldau.wire.acl.PrincipalName;
import moldau.wire.acl.ResourceType;

/// The section `owns`: the part of a cluster that a file may list, and that its pruning reaches.
///
/// @param prefixes of the names of topics, groups, subjects, transactional ids and client ids
/// @param principals each with its type, and with a final `*` if it is a prefix
record Ownership(List<String> prefixes, List<String> principals) {
    static final String KEY = "owns";
    /// Of a file without this section.
    static final Ownership EVERYTHING = new Ownership(List.of(""), List.of("*"));

    private static final String PREFIXES = "prefixes";
    private static final String PRINCIPALS = "principals";
    private static final Set<ResourceType> WITH_PREFIXES =
            Set.of(ResourceType.TOPIC, ResourceType.GROUP, ResourceType.TRANSACTIONAL_ID);

    /// Whether the file has this section.
    boolean isDeclared() {
        return !equals(EVERYTHING);
    }

    static Ownership read(YamlValue section) {
        section.withKeys(List.of(PREFIXES, PRINCIPALS));
        var owned = new Ownership(names(section, PREFIXES).map(Ownership::withoutStar).toList(),
                names(section, PRINCIPALS).map(each -> PrincipalName.typed(each).toString()).toList());
        if (!owned.prefixes.isEmpty() || !owned.principals.isEmpty()) return owned;
        throw section.problem(KEY + " needs " + PREFIXES + ", " + PRINCIPALS + " or both");
    }

    private static Stream<String> names(YamlValue section, String key) {
        return section.find(key).stream().flatMap(it -> it.oneOrMore().stream()).map(each -> {
            String name = each.shortText();
            if (name.matches("[^*]*[^*\\s]\\*?")) return name;
            throw each.problem("'" + name + "' is not the beginning of a name; a file without " + KEY
                    + " owns everything");
        });
    }

    private static String withoutStar(String name) {
        return name.endsWith("*") ? name.substring(0, name.length() - 1) : name;
    }

    boolean isEverything() {
        return equals(EVERYTHING);
    }

    boolean hasName(String name) {
        return prefixes.stream().anyMatch(name::startsWith);
    }

    boolean hasPrincipal(String principal) {
        return principals.stream().anyMatch(each ->
                each.endsWith("*") ? principal.startsWith(withoutStar(each)) : each.equals(principal));
    }

    boolean hasUser(String name) {
        return hasPrincipal(new PrincipalName(PrincipalName.USER, name).toString());
    }

    /// A quota belongs to its user, or without one to its client id. Defaults and addresses belong to no team.
    boolean hasQuota(Map<String, String> entity) {
        if (isEverything()) return true;
        if (entity.containsKey("user")) return entity.get("user") instanceof String user && hasUser(user);
        return entity.get("client-id") instanceof String client && hasName(client);
    }

    /// An ACL belongs to the owner of its resource, so that no file revokes what another team has granted on its own
    /// topics. Only a file without prefixes goes by the principal.
    boolean hasAcl(Acl acl) {
        if (isEverything() || prefixes.isEmpty()) return hasPrincipal(acl.principal());
        return WITH_PREFIXES.contains(ResourceType.of(acl.resourceType())) && hasName(acl.resourceName());
    }

    /// @throws FileProblem unless `isOwned`
    static void check(boolean isOwned, YamlValue at, String what) {
        if (!isOwned) throw at.problem(what + " is outside of what this file " + KEY);
    }
}
