package moldau.cli.acl;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import moldau.apply.AclRules;
import moldau.base.Addresses;
import moldau.base.Printable;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.cli.options.Arguments;
import moldau.cli.options.CommandNames;
import moldau.cli.options.Grammar;
import moldau.cli.session.Session;
import moldau.cli.terminal.JsonObject;
import moldau.cli.terminal.Table;
import moldau.cli.terminal.Terminal;
import moldau.client.Refused;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.state.access.AclSubject;
import moldau.state.access.Authorizer;
import moldau.state.access.UserGroups;
import moldau.state.access.Verdict;
import moldau.state.cluster.Acl;
import moldau.state.cluster.Acls;
import moldau.status.AclFlaws;
import moldau.wire.acl.AclOperation;
import moldau.wire.acl.AclPermission;
import moldau.wire.acl.PatternType;
import moldau.wire.acl.PrincipalName;
import moldau.wire.acl.ResourceType;
import moldau.wire.inventory.TopicState;

/// `moldau acl ls|grant|revoke|explain`: manages ACLs, which are written like a sentence: `alice read topic orders`.
public final class AclCommand {
    private static final List<ResourceType> TYPES = List.of(ResourceType.TOPIC, ResourceType.GROUP,
            ResourceType.CLUSTER, ResourceType.TRANSACTIONAL_ID, ResourceType.DELEGATION_TOKEN, ResourceType.USER);

    private AclCommand() {}

    public static int run(Terminal terminal, List<String> words) {
        String verb = words.isEmpty() ? "" : words.getFirst();
        List<String> rest = words.isEmpty() ? words : words.subList(1, words.size());
        return switch (verb) {
            case "ls" -> list(terminal, rest);
            case "grant" -> grant(terminal, rest);
            case "revoke" -> revoke(terminal, rest);
            case "explain" -> explain(terminal, rest);
            default -> throw CommandNames.unknownVerb("acl", verb);
        };
    }

    private static int list(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, Session.grammar("moldau acl ls [USER] [-o json]")
                .choice("-o,--output", "json", "print one line of JSON for each entry"), words);
        if (given == null) return Exit.OK;
        String user = given.word("");
        return Session.run(terminal, given, null, cluster -> {
            List<Acl> rules = AclRules.find(cluster.admin(), AclRules.ALL).stream()
                    .filter(acl -> user.isEmpty() || PrincipalName.isMeant(acl.principal(), user)).toList();
            var table = new Table("WHO", "MAY", "WHAT", "NAME", "FROM");
            for (Acl each : rules) {
                boolean denies = each.permissionType() == AclPermission.DENY.code();
                String operation = AclRules.word(AclOperation.of(each.operation()));
                String type = AclRules.word(ResourceType.of(each.resourceType()));
                table.row(each.principal(), (denies ? "not " : "") + operation, type, AclRules.name(each), each.host());
                if (!given.has("-o")) continue;
                terminal.out().println(new JsonObject().with("principal", each.principal())
                        .with("permission", denies ? "deny" : "allow").with("operation", operation)
                        .with("resource", type).with("name", each.resourceName())
                        .with("pattern", AclRules.word(PatternType.of(each.patternType())))
                        .with("host", each.host()));
            }
            if (!given.has("-o") && !rules.isEmpty()) table.print(terminal.out());
            if (!given.has("-o") && rules.isEmpty() && terminal.outIsPerson()) terminal.out().println("no ACLs");
            return Exit.OK;
        });
    }

    private static Grammar change(String verb) {
        return Session.grammar("moldau acl " + verb + " USER OPERATION... topic|group|cluster|transactional-id [NAME]")
                .value("--host", "address", "limit the ACL to this client address, or to a network such as 10.0.0.0/8")
                .flag("--deny", "a deny ACL, which overrides every allow ACL");
    }

    private static int grant(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, change("grant"), words);
        if (given == null) return Exit.OK;
        String host = Addresses.forAcl(given.get("--host", Acl.ANY));
        List<Acl> rules = rules(given, host);
        return Session.run(terminal, given, null, cluster -> {
            checkCanMatch(terminal, cluster.admin(), rules.getFirst());
            AclRules.add(cluster.admin(), rules);
            for (Acl each : rules) terminal.out().println(AclRules.text(each));
            return Exit.OK;
        });
    }

    private static void checkCanMatch(Terminal terminal, ClusterAdmin admin, Acl acl) {
        AclFlaws.of(admin).find(acl.principal(), acl.host()).ifPresent(flaw -> {
            if (flaw.isCertain()) throw Failure.usage(flaw.text());
            terminal.err().println("warning " + flaw.text());
        });
        AclFlaws.ofName(acl.resourceType(), acl.patternType(), acl.resourceName())
                .ifPresent(flaw -> terminal.err().println("warning " + flaw));
    }

    private static int revoke(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, change("revoke"), words);
        if (given == null) return Exit.OK;
        // Other tools store an ACL's host without normalizing it, so both spellings are revoked.
        String typed = given.get("--host", Acl.ANY);
        List<Acl> rules = Stream.of(typed, Addresses.forAcl(typed)).distinct()
                .flatMap(host -> rules(given, host).stream()).toList();
        return Session.run(terminal, given, null, cluster -> {
            var admin = cluster.admin();
            int count = AclRules.remove(admin, rules.stream().map(AclRules::only).toList());
            if (count == 0) {
                throw Failure.of(Exit.NOT_FOUND, "", "no such ACL exists").hint("list them", "moldau acl ls");
            }
            terminal.out().println(count + (count == 1 ? " ACL" : " ACLs") + " removed");
            return Exit.OK;
        });
    }

    private static int explain(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, Session.grammar(
                "moldau acl explain USER OPERATION topic|group|cluster|transactional-id [NAME]")
                .value("--host", "address", "the client's address (default: one that no ACL names)")
                .value("--member-of", "group", "a group in the user's token; repeat the option for each group"), words);
        if (given == null) return Exit.OK;
        List<Acl> asked = rules(given, Acl.ANY);
        var subject = new AclSubject(asked.getFirst().principal(), Addresses.forAcl(given.get("--host", "")),
                UserGroups.of(given.all("--member-of").stream().map(AclCommand::group).toList()));
        return Session.run(terminal, given, null, cluster -> {
            checkCanMatch(terminal, cluster.admin(), asked.getFirst());
            var authorizer = new Authorizer(Acls.of(AclRules.find(cluster.admin(), AclRules.ALL)), Set.of(), false);
            boolean mayAll = true;
            for (Acl each : asked) {
                Verdict verdict = authorizer.decide(subject, AclOperation.of(each.operation()),
                        ResourceType.of(each.resourceType()), each.resourceName());
                mayAll &= verdict.isAllowed();
                terminal.out().println((verdict.isAllowed() ? "yes: " : "no: ") + why(verdict));
                for (String jobs : verdict.isAllowed() ? letterSources(cluster.admin(), each) : List.<String>of()) {
                    Verdict ofJobs = authorizer.decide(subject, AclOperation.READ, ResourceType.TOPIC, jobs);
                    mayAll &= ofJobs.isAllowed();
                    if (ofJobs.isAllowed()) continue;
                    terminal.out().println("no: it has dead letters of topic " + jobs + ", and there " + why(ofJobs));
                }
            }
            if (!given.has("--member-of")) noteGroups(terminal, authorizer.acls(), asked.getFirst());
            return mayAll ? Exit.OK : Exit.DENIED;
        });
    }

    /// Reading dead letters also needs the permission to read these topics. They are unknown to whoever may not
    /// describe the topic's settings.
    private static List<String> letterSources(ClusterAdmin admin, Acl asked) {
        if (asked.operation() != AclOperation.READ.code() || asked.resourceType() != ResourceType.TOPIC.code()) {
            return List.of();
        }
        try {
            return admin.configs().of(AdminConfigs.TOPIC, asked.resourceName(), List.of(TopicState.LETTER_SOURCES))
                    .stream().filter(each -> each.value() != null && !each.value().isBlank())
                    .flatMap(each -> Stream.of(each.value().split(","))).toList();
        } catch (Refused _) {
            return List.of();
        }
    }

    /// Warns if the resource has ACLs for user groups. Only a user's token lists the user's groups, so a verdict
    /// without `--member-of` may be wrong.
    private static void noteGroups(Terminal terminal, Acls rules, Acl asked) {
        var groups = new TreeSet<String>();
        rules.concerning(ResourceType.of(asked.resourceType()), asked.resourceName(), acl -> {
            if (acl.isForGroup()) groups.add(Printable.escape(acl.principal()));
        });
        if (groups.isEmpty() || asked.isForGroup()) return;
        terminal.err().println("warning this assumes a user in no group, but the resource has ACLs for "
                + String.join(", ", groups) + ". Name the user's groups with --member-of. A token without the"
                + " groups claim gets every deny ACL for a group.");
    }

    private static String group(String text) {
        return text.startsWith(Acl.GROUP) ? text.substring(Acl.GROUP.length()) : text;
    }

    private static String why(Verdict verdict) {
        return switch (verdict.reason()) {
            case RULE -> AclRules.text(verdict.acl());
            case NO_RULE_FITS -> "no ACL allows it (unless super.users names the user)";
            case NO_RULE_AT_ALL -> "the resource has no ACL (denied unless super.users names the user, or"
                    + " allow.everyone.if.no.acl.found is true)";
            case SUPER_USER -> throw new AssertionError("nobody is said to be one");
        };
    }

    /// Parses arguments such as `alice read write topic orders*` into one ACL per operation.
    private static List<Acl> rules(Arguments given, String host) {
        List<String> words = given.words();
        int at = 1;
        while (at < words.size() && AclRules.resourceType(words.get(at)) == ResourceType.UNKNOWN) at++;
        if (at < 2 || at >= words.size() || words.size() > at + 2) {
            throw given.grammar().misused(
                    "expected a user, operations and a resource, such as: alice read topic orders");
        }
        ResourceType type = AclRules.resourceType(words.get(at));
        if (!TYPES.contains(type)) {
            throw given.grammar().misused("this command does not manage ACLs of the resource type " + words.get(at));
        }
        String name = at + 1 < words.size() ? words.get(at + 1) : "";
        if (type == ResourceType.CLUSTER) {
            if (!List.of("", "*", ResourceType.CLUSTER_NAME).contains(name)) {
                throw given.grammar().misused("did not expect '" + name + "': the cluster needs no name");
            }
            name = ResourceType.CLUSTER_NAME;
        }
        if (name.isEmpty()) {
            throw given.grammar().misused("the name of the " + AclRules.word(type) + " is missing; '*' matches all");
        }
        boolean isPrefix = name.length() > 1 && name.endsWith("*");
        String plain = isPrefix ? name.substring(0, name.length() - 1) : name;
        byte pattern = (isPrefix ? PatternType.PREFIXED : PatternType.LITERAL).code();
        boolean denies = given.grammar().has("--deny") && given.has("--deny");
        Function<AclOperation, Acl> rule = operation -> new Acl(type.code(), plain, pattern,
                PrincipalName.typed(words.getFirst()).toString(), host, operation.code(),
                (denies ? AclPermission.DENY : AclPermission.ALLOW).code());
        var rules = new ArrayList<Acl>();
        for (String word : words.subList(1, at)) {
            AclOperation operation = AclRules.operation(word);
            if (operation == AclOperation.UNKNOWN || operation == AclOperation.ANY) {
                throw given.grammar().misused("'" + word + "' is not an ACL operation such as read, write, create,"
                        + " delete, alter, describe or all; `moldau acl grant --help` lists them");
            }
            rules.add(rule.apply(operation));
        }
        return rules;
    }
}
