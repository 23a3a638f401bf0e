package moldau.cli.kafka;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import moldau.apply.AclRules;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.cli.kafka.tool.Tool;
import moldau.cli.options.Arguments;
import moldau.cli.options.Grammar;
import moldau.cli.session.ClusterClients;
import moldau.cli.terminal.Lines;
import moldau.cli.terminal.Terminal;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.state.cluster.Acl;
import moldau.state.cluster.AclFilter;
import moldau.status.AclFlaws;
import moldau.wire.acl.AclOperation;
import moldau.wire.acl.AclPermission;
import moldau.wire.acl.PatternType;
import moldau.wire.acl.PrincipalName;
import moldau.wire.acl.ResourceType;

/// `kafka-acls.sh`: adds, removes and lists access rules.
final class KafkaAcls {
    private static final Map<ResourceType, Set<AclOperation>> VALID_OPERATIONS = Map.of(
            ResourceType.TOPIC, Set.of(AclOperation.READ, AclOperation.WRITE, AclOperation.CREATE,
                    AclOperation.DESCRIBE, AclOperation.DELETE, AclOperation.ALTER, AclOperation.DESCRIBE_CONFIGS,
                    AclOperation.ALTER_CONFIGS),
            ResourceType.GROUP, Set.of(AclOperation.READ, AclOperation.DESCRIBE, AclOperation.DELETE,
                    AclOperation.DESCRIBE_CONFIGS, AclOperation.ALTER_CONFIGS),
            ResourceType.CLUSTER, Set.of(AclOperation.CREATE, AclOperation.CLUSTER_ACTION,
                    AclOperation.DESCRIBE_CONFIGS, AclOperation.ALTER_CONFIGS, AclOperation.IDEMPOTENT_WRITE,
                    AclOperation.ALTER, AclOperation.DESCRIBE),
            ResourceType.TRANSACTIONAL_ID, Set.of(AclOperation.DESCRIBE, AclOperation.WRITE,
                    AclOperation.TWO_PHASE_COMMIT),
            ResourceType.DELEGATION_TOKEN, Set.of(AclOperation.DESCRIBE),
            ResourceType.USER, Set.of(AclOperation.CREATE_TOKENS, AclOperation.DESCRIBE_TOKENS));

    /// An ACL without its resource, like Kafka's `AccessControlEntry`.
    private record Entry(String principal, String host, AclOperation operation, AclPermission permission) {
        static Entry of(Acl acl) {
            return new Entry(acl.principal(), acl.host(), AclOperation.of(acl.operation()),
                    AclPermission.of(acl.permissionType()));
        }

        @Override
        public String toString() {
            return "(principal=" + principal + ", host=" + host + ", operation=" + operation
                    + ", permissionType=" + permission + ")";
        }
    }

    private record Resource(ResourceType type, String name, PatternType pattern) {
        Acl with(Entry entry) {
            return new Acl(type.code(), name, pattern.code(), entry.principal(), entry.host(),
                    entry.operation().code(), entry.permission().code());
        }

        AclFilter any() {
            return new AclFilter(type, name, pattern, null, null, AclOperation.ANY, AclPermission.ANY);
        }

        AclFilter only(Entry entry) {
            return new AclFilter(type, name, pattern, entry.principal(), entry.host(), entry.operation(),
                    entry.permission());
        }

        @Override
        public String toString() {
            return "ResourcePattern(resourceType=" + type + ", name=" + name + ", patternType=" + pattern + ")";
        }
    }

    private final Terminal terminal;
    private final Arguments given;
    private final Lines answers;

    private KafkaAcls(Terminal terminal, Arguments given) {
        this.terminal = terminal;
        this.given = given;
        this.answers = new Lines(terminal.in());
    }

    static int run(Terminal terminal, List<String> words) {
        Arguments given = Tool.readAny(terminal, grammar(), words);
        if (given == null) return Exit.OK;
        check(given);
        var tool = new KafkaAcls(terminal, given);
        try (ClusterClients cluster = Tool.openEither(terminal, given)) {
            if (given.has("--add")) tool.add(cluster);
            else if (given.has("--remove")) tool.remove(cluster);
            else tool.list(cluster);
            return Exit.OK;
        } catch (Refused | Unreachable e) {
            return Tool.failed(terminal, "Error while executing ACL command: ", e);
        }
    }

    private static Grammar grammar() {
        return new Grammar("kafka-acls.sh --bootstrap-server host:port --list|--add|--remove ...",
                Grammar.Voice.KAFKAS)
                .connection("--bootstrap-server", "host:port,...", "the brokers to connect to")
                .connection("--bootstrap-controller", "host:port,...",
                        "connect to these controllers instead of brokers")
                .connection("--command-config", "file", "a properties file with client settings, such as TLS and SASL")
                .flag("--add", "add ACLs")
                .flag("--remove", "remove the given ACLs, or all ACLs of a resource")
                .flag("--list", "list the ACLs of the given resources, or all ACLs")
                .value("--topic", "topic", "a topic, or * for all topics; can be repeated")
                .value("--group", "group", "a group, or * for all groups; can be repeated")
                .value("--transactional-id", "id", "a transactional id, or * for all; can be repeated")
                .value("--delegation-token", "token", "a delegation token, or * for all; can be repeated")
                .value("--user-principal", "user", "a user, for ACLs on that user's delegation tokens")
                .flag("--cluster", "the cluster resource")
                .value("--resource-pattern-type", "ANY|MATCH|LITERAL|PREFIXED",
                        "how resource names are matched (default: literal); any and match work only with --list and"
                                + " --remove")
                .value("--operation", "operation", "the operation to allow or deny: Read, Write, Create, Delete,"
                        + " Alter, Describe, ClusterAction, DescribeConfigs, AlterConfigs, IdempotentWrite,"
                        + " CreateTokens, DescribeTokens, TwoPhaseCommit or All (default)")
                .value("--allow-principal", "User:name", "the principal to allow, such as User:alice")
                .value("--deny-principal", "User:name", "the principal to deny")
                .value("--allow-host", "address", "the client address to allow (default: *)")
                .value("--deny-host", "address", "the client address to deny (default: *)")
                .value("--principal", "User:name", "list only the ACLs of this principal")
                .flag("--producer", "the ACLs that a producer needs: Write, Describe and Create on its topics")
                .flag("--consumer",
                        "the ACLs that a consumer needs: Read and Describe on its topics, and Read on its group")
                .flag("--idempotent", "with --producer: IdempotentWrite on the cluster")
                .flag("--force", "do not ask for confirmation")
                .flag("--help", "show this help");
    }

    private static void check(Arguments given) {
        Grammar grammar = given.grammar();
        boolean servers = given.has("--bootstrap-server");
        boolean controllers = given.has("--bootstrap-controller");
        if (servers && controllers) {
            throw grammar.misused("--bootstrap-server and --bootstrap-controller cannot be used together.");
        }
        if (!servers && !controllers) {
            throw grammar.misused("Give --bootstrap-server or --bootstrap-controller.");
        }
        if (List.of("--add", "--remove", "--list").stream().filter(given::has).count() != 1) {
            throw grammar.misused("Choose one action: --list, --add or --remove.");
        }
        Tool.conflicts(given, "--list", "--producer", "--consumer", "--allow-host", "--allow-principal",
                "--deny-host", "--deny-principal");
        Tool.conflicts(given, "--producer", "--operation", "--deny-principal", "--deny-host");
        Tool.conflicts(given, "--consumer", "--operation", "--deny-principal", "--deny-host");
        if (given.has("--principal") && !given.has("--list")) {
            throw grammar.misused("--principal works only with --list.");
        }
        if (given.has("--producer") && !given.has("--topic")) {
            throw grammar.misused("--producer needs --topic.");
        }
        if (given.has("--idempotent") && !given.has("--producer")) {
            throw grammar.misused("--idempotent works only with --producer.");
        }
        boolean isConsumer = given.has("--topic") && given.has("--group")
                && (given.has("--producer") || !given.has("--cluster") && !given.has("--transactional-id"));
        if (given.has("--consumer") && !isConsumer) {
            throw grammar.misused("--consumer needs --topic and --group. Without --producer, it takes no --cluster or"
                    + " --transactional-id.");
        }
    }

    private void add(ClusterClients cluster) {
        PatternType pattern = pattern();
        if (pattern != PatternType.LITERAL && pattern != PatternType.PREFIXED) {
            throw given.grammar().misused("--add cannot use the resource pattern type '" + pattern
                    + "'. Use literal or prefixed.");
        }
        Map<Resource, Set<Entry>> rules = rules();
        if (rules.values().stream().anyMatch(Set::isEmpty)) {
            throw given.grammar().misused(
                    "--add needs --allow-principal or --deny-principal.");
        }
        // Apache Kafka's script accepts ACLs that can match no client, so this script only warns about them.
        AclFlaws flaws = AclFlaws.of(cluster.admin());
        rules.values().stream().flatMap(Set::stream).flatMap(each -> flaws.find(each.principal, each.host).stream())
                .distinct().forEach(flaw -> terminal.err().println("warning " + flaw.text()));
        var admin = cluster.admin();
        rules.forEach((resource, entries) -> {
            List<Acl> there = AclRules.find(admin, resource.any());
            var missing = new ArrayList<Entry>();
            for (Entry each : entries) {
                if (!there.contains(resource.with(each))) missing.add(each);
                else terminal.out().println("Acl (pattern=" + resource + ", entry=" + each + ") already exists.");
            }
            if (missing.isEmpty()) return;
            terminal.out().println("Adding ACLs for resource `" + resource + "`: \n " + lines(missing) + "\n");
            AclRules.add(admin, missing.stream().map(resource::with).toList());
        });
    }

    private void remove(ClusterClients cluster) {
        var admin = cluster.admin();
        rules().forEach((resource, entries) -> {
            if (entries.isEmpty()) {
                if (isConfirmed("Are you sure you want to delete all ACLs for resource filter `" + resource
                        + "`? (y/n)")) {
                    AclRules.remove(admin, List.of(resource.any()));
                }
            } else if (isConfirmed("Are you sure you want to remove ACLs: \n " + lines(entries)
                    + "\n from resource filter `" + resource + "`? (y/n)")) {
                AclRules.remove(admin, entries.stream().map(resource::only).toList());
            }
        });
    }

    private boolean isConfirmed(String question) {
        if (given.has("--force")) return true;
        terminal.out().println(question);
        terminal.out().flush();
        byte[] answer = answers.next();
        if (answer == null) throw Failure.usage("There is no answer, so these ACLs stay. In a script, add --force.");
        return answer.length == 1 && (answer[0] == 'y' || answer[0] == 'Y');
    }

    private void list(ClusterClients cluster) {
        var admin = cluster.admin();
        Set<Resource> wanted = resources(false);
        var found = new LinkedHashSet<Acl>();
        if (wanted.isEmpty()) found.addAll(AclRules.find(admin, AclRules.ALL));
        for (Resource each : wanted) found.addAll(AclRules.find(admin, each.any()));
        if (!given.has("--principal")) {
            print(found, null);
            return;
        }
        for (String principal : principals("--principal")) {
            terminal.out().println("ACLs for principal `" + principal + "`");
            print(found, principal);
        }
    }

    private void print(Set<Acl> rules, String principal) {
        var byResource = new LinkedHashMap<Resource, List<Entry>>();
        for (Acl each : rules) {
            if (principal != null && !each.principal().equals(principal)) continue;
            var resource = new Resource(ResourceType.of(each.resourceType()), each.resourceName(),
                    PatternType.of(each.patternType()));
            byResource.computeIfAbsent(resource, _ -> new ArrayList<>()).add(Entry.of(each));
        }
        byResource.forEach((resource, entries) -> terminal.out().println(
                "Current ACLs for resource `" + resource + "`:\n" + lines(entries) + "\n"));
    }

    private static String lines(Iterable<Entry> entries) {
        var lines = new ArrayList<String>();
        for (Entry each : entries) lines.add("\t" + each);
        return String.join("\n", lines);
    }

    // The methods below translate the command's options into ACLs.

    private Map<Resource, Set<Entry>> rules() {
        var rules = new LinkedHashMap<Resource, Set<Entry>>();
        Set<Resource> resources = resources(true);
        if (!given.has("--producer") && !given.has("--consumer")) {
            Set<AclOperation> operations = new LinkedHashSet<>();
            for (String each : given.all("--operation")) operations.add(AclRules.operation(each));
            if (operations.isEmpty()) operations.add(AclOperation.ALL);
            for (Resource each : resources) rules.put(each, entries(operations));
        }
        if (given.has("--producer")) {
            for (Resource each : resources) {
                if (each.type() == ResourceType.TOPIC) {
                    put(rules, each, AclOperation.WRITE, AclOperation.DESCRIBE, AclOperation.CREATE);
                } else if (each.type() == ResourceType.TRANSACTIONAL_ID) {
                    put(rules, each, AclOperation.WRITE, AclOperation.DESCRIBE);
                }
            }
            if (given.has("--idempotent")) put(rules, cluster(), AclOperation.IDEMPOTENT_WRITE);
        }
        if (given.has("--consumer")) {
            for (Resource each : resources) {
                if (each.type() == ResourceType.TOPIC) put(rules, each, AclOperation.READ, AclOperation.DESCRIBE);
                else if (each.type() == ResourceType.GROUP) put(rules, each, AclOperation.READ);
            }
        }
        rules.forEach(this::checkOperations);
        return rules;
    }

    private void put(Map<Resource, Set<Entry>> rules, Resource resource, AclOperation... operations) {
        rules.computeIfAbsent(resource, _ -> new LinkedHashSet<>())
                .addAll(entries(new LinkedHashSet<>(List.of(operations))));
    }

    private void checkOperations(Resource resource, Set<Entry> entries) {
        Set<AclOperation> all = VALID_OPERATIONS.getOrDefault(resource.type(), Set.of());
        for (Entry each : entries) {
            if (each.operation() == AclOperation.ALL || all.contains(each.operation())) continue;
            var names = new TreeMap<String, AclOperation>();
            for (AclOperation one : all) names.put(one.name(), one);
            names.put(AclOperation.ALL.name(), AclOperation.ALL);
            throw given.grammar().misused("ResourceType " + resource.type() + " only supports operations "
                    + names.keySet().stream().collect(Collectors.joining(", ", "[", "]")));
        }
    }

    private Set<Entry> entries(Set<AclOperation> operations) {
        var entries = new LinkedHashSet<Entry>();
        add(entries, operations, "--allow-principal", "--allow-host", AclPermission.ALLOW);
        add(entries, operations, "--deny-principal", "--deny-host", AclPermission.DENY);
        return entries;
    }

    private void add(Set<Entry> to, Set<AclOperation> operations, String whom, String from, AclPermission permission) {
        List<String> hosts = given.has(from) ? given.all(from).stream().map(String::strip).toList() : List.of(Acl.ANY);
        for (String principal : principals(whom)) {
            for (AclOperation operation : operations) {
                for (String host : hosts) to.add(new Entry(principal, host, operation, permission));
            }
        }
    }

    private List<String> principals(String option) {
        List<String> principals = given.all(option).stream().map(String::strip).toList();
        for (String each : principals) {
            if (PrincipalName.parse(each) != null) continue;
            throw Failure.usage("expected a string in format principalType:principalName but got " + each);
        }
        return principals;
    }

    private PatternType pattern() {
        String text = given.get("--resource-pattern-type", "LITERAL").toUpperCase(Locale.ROOT);
        for (PatternType each : PatternType.values()) {
            if (each != PatternType.UNKNOWN && each.name().equals(text)) return each;
        }
        throw given.grammar().misused("Cannot parse argument '" + given.get("--resource-pattern-type", "")
                + "' of option resource-pattern-type");
    }

    private static Resource cluster() {
        return new Resource(ResourceType.CLUSTER, ResourceType.CLUSTER_NAME, PatternType.LITERAL);
    }

    private Set<Resource> resources(boolean isNeeded) {
        PatternType pattern = pattern();
        var resources = new LinkedHashSet<Resource>();
        for (String each : given.all("--topic")) resources.add(new Resource(ResourceType.TOPIC, each.strip(), pattern));
        boolean ofCluster = given.has("--cluster") || given.has("--idempotent");
        if (pattern == PatternType.LITERAL && ofCluster) resources.add(cluster());
        for (String each : given.all("--group")) resources.add(new Resource(ResourceType.GROUP, each.strip(), pattern));
        for (String each : given.all("--transactional-id")) {
            resources.add(new Resource(ResourceType.TRANSACTIONAL_ID, each, pattern));
        }
        for (String each : given.all("--delegation-token")) {
            resources.add(new Resource(ResourceType.DELEGATION_TOKEN, each.strip(), pattern));
        }
        for (String each : given.all("--user-principal")) {
            resources.add(new Resource(ResourceType.USER, each.strip(), pattern));
        }
        if (resources.isEmpty() && isNeeded) {
            throw given.grammar().misused("Name a resource with --topic, --group, --cluster, --transactional-id,"
                    + " --delegation-token or --user-principal.");
        }
        return resources;
    }
}
