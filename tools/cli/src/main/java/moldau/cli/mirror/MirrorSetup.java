package moldau.cli.mirror;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import moldau.base.Printable;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.base.settings.Quantities;
import moldau.broker.config.BrokerSettings;
import moldau.cli.options.Arguments;
import moldau.cli.options.Grammar;
import moldau.cli.session.RegistryLogins;
import moldau.cli.session.RegistryOption;
import moldau.cli.session.Session;
import moldau.cli.terminal.Terminal;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.ConfigOp;
import moldau.registry.rest.RegistryClient;
import moldau.registry.rest.RemoteRegistry;
import moldau.status.MirrorStatus;
import moldau.wire.mirror.MirrorDefinition;
import moldau.wire.mirror.MirrorPhase;

/// `moldau mirror create` and `alter`.
final class MirrorSetup {
    private static final String FILE = "--credentials-file";
    private static final String ACCEPT_SOURCE = "--accept-source";
    private static final String CONFIG = "--command-config";

    private MirrorSetup() {}

    private static Grammar grammar(String usage) {
        return SourceOptions.grammar(usage)
                .value("--from", "host:port,...", "brokers of the source cluster")
                .value(FILE, "name", "a file in the brokers' moldau.mirrors.credentials.dir with the source's TLS and"
                        + " SASL settings; --command-config is then not stored")
                .value("--topics", "regex", "the topics to copy, by their whole names (default: all but internal ones)")
                .value("--copy", "list", "what to copy beside the topics: some of groups,acls,quotas, or none"
                        + " (default: all three, but in a cluster in use no quotas, and only the topics' own ACLs)")
                .value("--schemas-from", "url", "import schemas from this registry instead of copying the topic"
                        + " _schemas; its login is read from --command-config")
                .value("--throttle", "size", "the most that each broker fetches per second, such as 50MB, or none")
                .flag("--failback", "continue topics that the source once mirrored from this cluster")
                .flag(MirrorCommand.DRY_RUN, "read both clusters, and only list the changes");
    }

    static int create(Terminal terminal, List<String> words) {
        Grammar grammar = grammar("moldau mirror create NAME --from HOST:PORT [--topics REGEX]");
        Arguments given = Session.read(terminal, grammar, words);
        if (given == null) return Exit.OK;
        String name = given.onlyWord("a name for the mirror");
        if (!given.has("--from")) throw grammar.misused("needs --from, the address of the source cluster");
        return SourceOptions.atTarget(terminal, given, cluster -> {
            Map<String, String> fields = fields(terminal, given);
            fields.put(MirrorDefinition.STATE, MirrorDefinition.state(1, MirrorPhase.RUNNING));
            MirrorDefinition wanted = parse(given, name, fields);
            if (MirrorDefinition.fields(MirrorStatus.settings(cluster.admin())).containsKey(name)) {
                throw Failure.of(Exit.FAILED, MirrorCommand.FAILED, "mirror '" + name + "' exists already")
                        .hint("to change it", "moldau mirror alter " + name);
            }
            if (given.has(MirrorCommand.DRY_RUN)) {
                store(cluster.admin(), name, fields, true);
                return dryRun(terminal, given, cluster.admin(), wanted, "create", wanted.registry());
            }
            store(cluster.admin(), name, fields, true);
            // Without a connection from here, the brokers note the id of the first cluster that answers them.
            fields.put(MirrorDefinition.SOURCE_CLUSTER_ID, null);
            check(given, cluster.admin(), wanted, source -> {
                fields.put(MirrorDefinition.SOURCE_CLUSTER_ID, SourceOptions.clusterId(source));
                warn(terminal, source, cluster.admin(), wanted);
            });
            store(cluster.admin(), name, fields, false);
            terminal.out().println("created mirror " + name + " from " + Printable.escape(wanted.sourceText()));
            terminal.out().println("  watch it: moldau mirror status " + name);
            return Exit.OK;
        });
    }

    static int alter(Terminal terminal, List<String> words) {
        Grammar grammar = grammar("moldau mirror alter NAME [--topics REGEX] [--throttle SIZE]")
                .value(ACCEPT_SOURCE, "cluster-id", "copy from now on from this cluster, which has replaced the source"
                        + " at its address");
        Arguments given = Session.read(terminal, grammar, words);
        if (given == null) return Exit.OK;
        String name = given.onlyWord("the name of a mirror");
        return SourceOptions.atTarget(terminal, given, cluster -> {
            MirrorStatus status = MirrorCommand.active(cluster.admin(), name);
            MirrorDefinition was = status.definition();
            Map<String, String> changes = fields(terminal, given);
            if (given.has(ACCEPT_SOURCE)) {
                changes.put(MirrorDefinition.SOURCE_CLUSTER_ID, acceptedSource(given, cluster.admin()));
            } else if (given.has("--from") && !was.sourceText().equals(changes.get(MirrorDefinition.SOURCE))) {
                // Whoever names another address may mean another cluster.
                changes.put(MirrorDefinition.SOURCE_CLUSTER_ID, null);
            }
            if (changes.isEmpty() && !given.has(CONFIG)) throw grammar.misused("needs something to change");
            var after = new TreeMap<>(MirrorDefinition.fields(MirrorStatus.settings(cluster.admin())).get(name));
            boolean replacesCredentials = given.has(CONFIG) || given.has(FILE);
            if (replacesCredentials) {
                for (String key : was.client().keySet()) {
                    String field = MirrorDefinition.CLIENT + key;
                    if (!field.equals(MirrorDefinition.REGISTRY)) changes.putIfAbsent(field, null);
                }
            }
            changes.forEach((field, value) -> after.compute(field, (_, _) -> value));
            MirrorDefinition wanted = parse(given, name, after);
            if (given.has(MirrorCommand.DRY_RUN)) {
                store(cluster.admin(), name, changes, true);
                return dryRun(terminal, given, cluster.admin(), wanted, "change",
                        given.has("--schemas-from") ? wanted.registry() : status.registry());
            }
            if (replacesCredentials) check(given, cluster.admin(), wanted, _ -> {});
            store(cluster.admin(), name, changes, false);
            if (was.hasCredentialsFile() && !wanted.hasCredentialsFile()) {
                terminal.err().println("note: the credentials are stored in the cluster's metadata now, because " + FILE
                        + " was not given");
            }
            terminal.out().println("changed mirror " + name);
            return Exit.OK;
        });
    }

    private static String acceptedSource(Arguments given, ClusterAdmin target) {
        String id = given.get(ACCEPT_SOURCE, "").strip();
        if (id.isEmpty()) throw given.grammar().misused(ACCEPT_SOURCE + " takes the cluster id that status names");
        if (id.equals(SourceOptions.clusterId(target))) throw ownId(id);
        return id;
    }

    private static Map<String, String> fields(Terminal terminal, Arguments given) {
        var fields = new TreeMap<String, String>();
        if (given.has("--from")) fields.put(MirrorDefinition.SOURCE, Session.withPorts(given.get("--from", "")));
        if (given.has("--topics")) fields.put(MirrorDefinition.TOPICS, given.get("--topics", ""));
        if (given.has("--copy")) fields.put(MirrorDefinition.COPIES, given.get("--copy", "").replaceAll("^none$", ""));
        if (given.has("--failback")) fields.put(MirrorDefinition.FAILBACK, "true");
        if (given.has("--throttle")) {
            String text = given.get("--throttle", "");
            long rate = text.equals("none") ? 0 : (long) Quantities.bytesPerSecondOrNone(text);
            if (rate < 0) throw given.grammar().misused("--throttle takes a size such as 50MB, or none");
            fields.put(MirrorDefinition.THROTTLE, Long.toString(rate));
        }
        if (given.has("--schemas-from")) {
            String url = given.get("--schemas-from", "");
            // With a credentials file, only the brokers have the registry's password, so the connection is not tested.
            if (!given.has(FILE)) {
                url = RegistryLogins.addTo(url, terminal, given);
                new RegistryClient(RegistryOption.at(terminal, given, url)).level("");
            }
            fields.put(MirrorDefinition.REGISTRY, url);
        }
        if (given.has(FILE)) fields.put(MirrorDefinition.CREDENTIALS_FILE, given.get(FILE, ""));
        else SourceOptions.client(given).forEach((key, value) -> fields.put(MirrorDefinition.CLIENT + key, value));
        return fields;
    }

    private static MirrorDefinition parse(Arguments given, String name, Map<String, String> fields) {
        try {
            return MirrorDefinition.parse(name, fields);
        } catch (IllegalArgumentException wrong) {
            throw given.grammar().misused(wrong.getMessage());
        }
    }

    /// @param verb what the command would do with the mirror itself
    /// @param registry the URL of the source's schema registry; null if none is known
    private static int dryRun(
            Terminal terminal, Arguments given, ClusterAdmin target, MirrorDefinition mirror, String verb,
            String registry) {
        try (ClusterAdmin source = connect(given, target, mirror)) {
            PlanFindings found = plan(source, target, mirror, RegistryOption.at(terminal, given, registry));
            // What would hold up a promotion today is named, but a mirror can begin to copy all the same.
            boolean isComplete = found.isComplete();
            new SourceReadiness(source, found).check();
            var changes = new ArrayList<>(found.changes());
            changes.addFirst(verb + " mirror " + mirror.name() + " from " + mirror.sourceText());
            MirrorCommand.printDryRun(terminal, changes);
            for (String each : found.lines()) MirrorCommand.say(terminal, each);
            return isComplete ? Exit.OK : Exit.FAILED;
        }
    }

    private static PlanFindings plan(ClusterAdmin source, ClusterAdmin target, MirrorDefinition mirror,
            RemoteRegistry registry) {
        return MirrorPlan.of(source, target, mirror, new ClusterTopics(target), registry);
    }

    /// Prints what a dry run would find. The mirror is created all the same, because it copies the rest meanwhile.
    private static void warn(Terminal terminal, ClusterAdmin source, ClusterAdmin target, MirrorDefinition mirror) {
        try {
            PlanFindings found = plan(source, target, mirror, null);
            new SourceReadiness(source, found).check();
            for (String each : found.lines()) terminal.err().println(MirrorCommand.printable(each));
            if (found.hasLeftOut()) terminal.err().println("warning: as things stand, a promotion would wait");
        } catch (Refused | Unreachable e) {
            terminal.err().println("not compared: the clusters: " + Printable.escape(e.getMessage()));
        }
    }

    /// Before the mirror is stored, checks the brokers' credentials directory and, if possible, the source connection.
    private static void check(Arguments given, ClusterAdmin target, MirrorDefinition mirror,
            Consumer<ClusterAdmin> withSource) {
        if (given.has(FILE)) requireDirectory(target);
        if (given.has(FILE) && !given.has(CONFIG)) return;
        try (ClusterAdmin source = connect(given, target, mirror)) {
            withSource.accept(source);
        }
    }

    private static void requireDirectory(ClusterAdmin target) {
        String key = BrokerSettings.MOLDAU_MIRRORS_CREDENTIALS_DIR.key();
        List<Integer> brokers = target.nodes().describe().brokers().stream().map(each -> each.brokerId()).toList();
        var described = target.configs().describe(AdminConfigs.BROKER, brokers, List.of(key)).await();
        for (int broker : brokers) {
            if (described.get(broker).stream().anyMatch(it -> it.value() != null && !it.value().isEmpty())) continue;
            throw Failure.of(Exit.FAILED, MirrorCommand.FAILED, "broker " + broker + " has no " + key)
                    .hint("on every broker", "set it to the directory of the file, and restart");
        }
    }

    /// Connects to the source, and checks that it is another cluster.
    private static ClusterAdmin connect(Arguments given, ClusterAdmin target, MirrorDefinition mirror) {
        String own = SourceOptions.clusterId(target);
        ClusterAdmin source = SourceOptions.open(target, mirror, SourceOptions.client(given));
        if (!Objects.equals(own, SourceOptions.clusterId(source))) return source;
        source.close();
        throw ownId(own);
    }

    private static Failure ownId(String own) {
        return Failure.of(Exit.FAILED, MirrorCommand.FAILED, "the source has this cluster's own id, " + own)
                .hint("to name the cluster that copies", "add -b host:port");
    }

    /// @param fields a null value removes the field
    private static void store(ClusterAdmin admin, String name, Map<String, String> fields, boolean validateOnly) {
        admin.configs().alter(AdminConfigs.BROKER, "", fields.entrySet().stream().map(each -> new ConfigOp(
                MirrorDefinition.key(name, each.getKey()),
                each.getValue() == null ? ConfigOp.DELETE : ConfigOp.SET, each.getValue())).toList(),
                validateOnly);
    }
}
