package moldau.apply;

import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.records.json.PlainJson;
import moldau.state.cluster.Acl;
import moldau.state.cluster.HostRange;
import moldau.status.AclFlaws;
import moldau.wire.acl.AclOperation;
import moldau.wire.acl.AclPermission;
import moldau.wire.acl.PatternType;
import moldau.wire.acl.PrincipalName;
import moldau.wire.acl.ResourceType;
import moldau.wire.inventory.StateKind;

/// The section `acls`. An entry stands for one ACL for each of its operations.
final class AclSection implements FileSection {
    private static final String PRINCIPAL = "principal";
    private static final String PATTERN = "pattern";
    private static final String HOST = "host";
    private static final List<String> PERMISSIONS = List.of("allow", "deny");
    private static final List<String> RESOURCES =
            List.of("topic", "group", "cluster", "transactional-id", "delegation-token", "user");
    private static final List<String> KEYS =
            Stream.of(List.of(PRINCIPAL, PATTERN, HOST), PERMISSIONS, RESOURCES).flatMap(List::stream).toList();
    /// ACLs are sent in large batches, because the first ACL on the cluster resource could otherwise take away this
    /// user's permission to create the rest.
    private static final int ACLS_PER_REQUEST = 5_000;
    private static final Comparator<Acl> ORDER = Comparator.comparing(Acl::principal).thenComparing(Acl::pattern)
            .thenComparing(Acl::host).thenComparing(Acl::permissionType).thenComparing(Acl::operation);

    private final YamlValue section;
    private final Map<Acl, YamlValue> acls = new LinkedHashMap<>();

    AclSection(YamlValue section) {
        this.section = section;
        for (YamlValue at : section.items()) {
            String principal = PrincipalName.typed(at.withKeys(KEYS).get(PRINCIPAL).shortText()).toString();
            Acl.Pattern resource = resource(at);
            String host = at.find(HOST).map(AclSection::host).orElse(Acl.ANY);
            YamlValue operations = at.exactlyOne(PERMISSIONS);
            if (operations.oneOrMore().isEmpty()) throw operations.problem("the list of operations is empty");
            byte permission = AclPermission.valueOf(operations.name().toUpperCase(Locale.ROOT)).code();
            for (YamlValue each : operations.oneOrMore()) {
                acls.putIfAbsent(new Acl(resource.resourceType(), resource.name(), resource.patternType(), principal,
                        host, operation(each).code(), permission), at);
            }
        }
    }

    private static Acl.Pattern resource(YamlValue entry) {
        YamlValue at = entry.exactlyOne(RESOURCES);
        ResourceType type = AclRules.resourceType(at.name());
        String name = at.shortText();
        if (name.isEmpty()) throw at.problem("the name is empty; '*' matches all");
        if (type == ResourceType.CLUSTER && !name.equals(ResourceType.CLUSTER_NAME)) {
            throw at.problem("in an ACL, every cluster has the name " + ResourceType.CLUSTER_NAME);
        }
        Optional<PatternType> stated =
                entry.find(PATTERN).map(it -> it.oneOf(List.of(PatternType.LITERAL, PatternType.PREFIXED)));
        return stated.isEmpty() && looksLikePrefix(name)
                ? new Acl.Pattern(type.code(), PatternType.PREFIXED.code(), name.substring(0, name.length() - 1))
                : new Acl.Pattern(type.code(), stated.orElse(PatternType.LITERAL).code(), name);
    }

    private static boolean looksLikePrefix(String name) {
        return name.length() > 1 && name.endsWith("*");
    }

    private static String host(YamlValue at) {
        String host = at.shortText();
        if (!host.isEmpty() && (!host.contains("/") || HostRange.of(host) != null)) return host;
        throw at.problem("host takes an IP address or a network such as 10.0.0.0/8, not '" + host + "'");
    }

    private static AclOperation operation(YamlValue at) {
        AclOperation operation = AclRules.operation(at.text());
        if (operation != AclOperation.UNKNOWN && operation != AclOperation.ANY) return operation;
        throw at.problem("'" + at.text() + "' is not an ACL operation; write a list such as [read, write, describe]");
    }

    @Override
    public void checkOwnedBy(Ownership owned) {
        acls.forEach((acl, at) ->
                Ownership.check(owned.hasAcl(acl) || owned.hasPrincipal(acl.principal()), at, "this ACL"));
    }

    @Override
    public List<PlannedChange> plan(PlanDraft draft) {
        TargetCluster cluster = draft.cluster;
        ClusterAdmin admin = cluster.admin();
        Set<Acl> existing = read(cluster);
        List<Acl> missing = acls.keySet().stream().filter(each -> !existing.contains(each)).toList();
        if (!missing.isEmpty() && !AclRules.areObeyed(admin)) {
            throw section.problem("the cluster takes no ACLs, because its nodes have no authorizer.class.name");
        }
        var flaws = new AclFlaws(draft::brokerSettings);
        for (Acl each : missing) {
            flaws.find(each.principal(), each.host()).ifPresent(flaw -> {
                if (flaw.isCertain()) throw acls.get(each).problem(flaw.text());
                cluster.warnings().accept("line " + acls.get(each).line() + ": " + flaw.text());
            });
        }
        acls.entrySet().stream().flatMap(each -> AclFlaws
                        .ofName(each.getKey().resourceType(), each.getKey().patternType(), each.getKey().resourceName())
                        .map(flaw -> "line " + each.getValue().line() + ": " + flaw).stream())
                .distinct().forEach(cluster.warnings());
        List<Acl> surplus = draft.prunes ? surplus(draft, existing) : List.of();
        var after = new HashSet<>(existing);
        after.addAll(missing);
        surplus.forEach(after::remove);
        draft.acls = new PlanDraft.AclChange(section, existing, after);
        // New ACLs come first, so that a client whose ACL is replaced is never without one.
        return Stream.concat(steps("+", missing, some -> AclRules.add(admin, some)),
                        steps("-", surplus, some -> AclRules.remove(admin, some.stream().map(AclRules::only).toList())))
                .map(each -> each.checkedBy(draft::checkMayAlter)).toList();
    }

    private List<Acl> surplus(PlanDraft draft, Set<Acl> existing) {
        Ownership owned = draft.owned;
        Set<String> principals = acls.keySet().stream().map(Acl::principal).collect(Collectors.toSet());
        Set<Acl.Pattern> resources = acls.keySet().stream().map(Acl::pattern).collect(Collectors.toSet());
        List<Acl> unlisted = existing.stream().filter(each -> !acls.containsKey(each)).sorted(ORDER).toList();
        for (Acl each : unlisted) {
            if (owned.isEverything() && !principals.contains(each.principal()) && !resources.contains(each.pattern())) {
                draft.warn("pruning revokes ACLs of " + each.principal() + ", whom the file does not name; if the"
                        + " cluster has several files, give each the section " + Ownership.KEY);
            } else if (!owned.hasAcl(each) && owned.hasPrincipal(each.principal())) {
                draft.warn("an ACL outside of the file's prefixes is not pruned: " + AclRules.text(each));
            }
        }
        return unlisted.stream().filter(owned::hasAcl).toList();
    }

    private Stream<PlannedChange> steps(String sign, List<Acl> all, Consumer<List<Acl>> request) {
        return all.stream().gather(Gatherers.windowFixed(ACLS_PER_REQUEST)).map(some -> PlannedChange.of(section,
                some.stream().map(each -> sign + " ACL: " + AclRules.text(each)).toList(), () -> request.accept(some)));
    }

    static Set<Acl> read(TargetCluster cluster) {
        return cluster.read(StateKind.ACLS).acls().stream()
                .map(it -> new Acl((byte) it.resourceType(), it.resourceName(), (byte) it.patternType(),
                        it.principal(), it.host(), (byte) it.operation(), (byte) it.permission()))
                .collect(Collectors.toSet());
    }

    static Object export(TargetCluster cluster) {
        Map<List<?>, List<Acl>> entries = read(cluster).stream().sorted(ORDER).collect(Collectors.groupingBy(
                each -> List.of(each.principal(), each.pattern(), each.host(), each.permissionType()),
                LinkedHashMap::new, Collectors.toList()));
        return entries.values().stream().map(AclSection::entry).toList();
    }

    /// Builds one YAML entry for ACLs that differ only in their operation.
    private static Object entry(List<Acl> alike) {
        Acl first = alike.getFirst();
        ResourceType type = ResourceType.of(first.resourceType());
        PatternType pattern = PatternType.of(first.patternType());
        boolean isSpelledOut = pattern == PatternType.LITERAL ? looksLikePrefix(first.resourceName())
                : type == ResourceType.CLUSTER;
        return PlainJson.object(PRINCIPAL, first.principal(),
                AclRules.word(AclPermission.of(first.permissionType())),
                alike.stream().map(each -> AclRules.word(AclOperation.of(each.operation()))).toList(),
                AclRules.word(type), isSpelledOut ? first.resourceName() : AclRules.name(first),
                PATTERN, isSpelledOut ? AclRules.word(pattern) : null,
                HOST, first.host().equals(Acl.ANY) ? null : first.host());
    }
}
