package moldau.cli.kafka;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Gatherers;
import moldau.base.Printable;
import moldau.base.failure.Exit;
import moldau.cli.kafka.tool.Tool;
import moldau.cli.local.SettingsFile;
import moldau.cli.options.Arguments;
import moldau.cli.options.Grammar;
import moldau.cli.session.ClusterClients;
import moldau.cli.terminal.Terminal;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.ConfigOp;
import moldau.status.DeadLetterSetup;
import moldau.wire.Errors;
import moldau.wire.inventory.TopicState;
import moldau.wire.message.DescribeConfigsResponse;
import moldau.wire.message.MetadataResponse;

/// `kafka-configs.sh`, for topics, brokers, their loggers, groups and client metrics; [QuotaConfigs] does the rest.
final class KafkaConfigs {
    /// By the number in an answer.
    private static final List<String> SOURCES = List.of("UNKNOWN", "DYNAMIC_TOPIC_CONFIG", "DYNAMIC_BROKER_CONFIG",
            "DYNAMIC_DEFAULT_BROKER_CONFIG", "STATIC_BROKER_CONFIG", "DEFAULT_CONFIG", "DYNAMIC_BROKER_LOGGER_CONFIG",
            "DYNAMIC_CLIENT_METRICS_CONFIG", "DYNAMIC_GROUP_CONFIG");

    /// As Kafka's tool counts them up.
    private static final List<String> TYPES = List.of("broker-loggers", "topics", "clients",
            "users", "brokers", "ips", "client-metrics", "groups");
    /// Options that name a type and one of it at once, in the order in which Kafka's tool takes them.
    private static final Map<String, String> SHORTS = new LinkedHashMap<>();

    static {
        for (String each : List.of("topic", "client", "user", "broker", "broker-logger", "ip", "group")) {
            SHORTS.put("--" + each, each + "s");
        }
        SHORTS.put("--client-metrics", "client-metrics");
        for (String each : List.of("client", "user", "broker", "ip")) SHORTS.put("--" + each + "-defaults", each + "s");
    }

    /// @param name of one, empty for the default of all
    private record Entity(byte type, String kind, String name) {
        String text() {
            return name.isEmpty() ? "default " + kind + "s in the cluster" : kind + " " + name;
        }
    }

    private KafkaConfigs() {}

    private static Grammar grammar() {
        return Tool.grammar("kafka-configs.sh --describe|--alter --entity-type type --entity-name name")
                .flag("--describe", "show the settings of an entity").flag("--alter", "change the settings of an"
                        + " entity").flag("--all", "with --describe, also show inherited and default values")
                .value("--entity-type", "type", String.join(", ", TYPES))
                .value("--entity-name", "name", "the name of the entity: a topic, broker id, user, client id, IP"
                        + " address or group").flag("--entity-default",
                        "use the default entity, which applies to all users, clients, brokers or IP addresses")
                .value("--topic", "name", "the topic; short for --entity-type topics --entity-name")
                .value("--broker", "id", "the broker; short for --entity-type brokers --entity-name")
                .flag("--broker-defaults",
                        "use the defaults of all brokers")
                .value("--broker-logger", "id", "the broker whose log levels to use")
                .value("--group", "name", "the group; short for --entity-type groups --entity-name")
                .value("--client-metrics", "name", "the client metrics subscription")
                .value("--user", "name", "the user; short for --entity-type users --entity-name")
                .flag("--user-defaults", "use the default quotas of all users")
                .value("--client", "id", "the client id; short for --entity-type clients --entity-name")
                .flag("--client-defaults", "use the default quotas of all client ids")
                .value("--ip", "address", "the IP address; short for --entity-type ips --entity-name")
                .flag("--ip-defaults", "use the default quota of all IP addresses")
                .value("--add-config", "k=v,k=[a,b]", "the settings to add or change")
                .value("--add-config-file", "file", "a properties file with settings to add or change")
                .value("--delete-config", "k,k", "the settings to remove")
                .connection("--bootstrap-controller", "host:port", "connect to these controllers instead of brokers");
    }

    static int run(Terminal terminal, List<String> words) {
        Arguments given = Tool.readAny(terminal, grammar(), words);
        if (given == null) return Exit.OK;
        List<String> types = check(given);
        String type = types.getFirst();
        List<QuotaConfigs.Part> parts = QuotaConfigs.TYPES.containsKey(type) ? parts(given, types) : null;
        try (ClusterClients cluster = Tool.openEither(terminal, given)) {
            if (parts != null) {
                var quotas = new QuotaConfigs(cluster.admin(), terminal.out(), parts);
                if (given.has("--alter")) quotas.alter(set(given), unset(given));
                else quotas.describe();
                return Exit.OK;
            }
            List<Entity> entities = entities(given, type, cluster);
            if (given.has("--alter")) entities.forEach(each -> alter(terminal, given, cluster.admin(), each));
            else if (!entities.isEmpty()) describe(terminal.out(), given, cluster, entities);
            return Exit.OK;
        } catch (Refused | Unreachable e) {
            // What a user is given holds a password.
            String said = types.contains("users") ? "--entity-type users" : String.join(" ", words);
            terminal.err().println("Error while executing config command with args '" + said + "'");
            terminal.err().println(Tool.words(e));
            return Exit.FAILED;
        }
    }

    /// Which options go together.
    ///
    /// @return the one type of entities that was named, or users and clients
    private static List<String> check(Arguments given) {
        if (given.has("--describe") == given.has("--alter")) {
            throw given.grammar().misused("Choose one action: --describe or --alter.");
        }
        var types = new ArrayList<>(given.all("--entity-type"));
        SHORTS.forEach((option, type) -> {
            if (!given.has(option)) return;
            if (types.contains(type)) {
                throw given.grammar().misused("Duplicate entity type(s) specified: " + type);
            }
            types.add(type);
        });
        boolean server = given.has("--bootstrap-server");
        boolean controller = given.has("--bootstrap-controller");
        if (server && controller) {
            throw given.grammar().misused("--bootstrap-server and --bootstrap-controller cannot be used together.");
        }
        if (!server && !controller) {
            throw given.grammar().misused("Give --bootstrap-server or --bootstrap-controller.");
        }
        for (String each : types) {
            if (TYPES.contains(each)) continue;
            throw given.grammar().misused("'" + each + "' is not an entity type. Choose from "
                    + String.join(", ", TYPES) + ".");
        }
        if (types.isEmpty()) {
            throw given.grammar().misused("Give --entity-type, or an option such as --topic or --user.");
        }
        if (types.size() > 1 && !(types.size() == 2 && types.containsAll(List.of("users", "clients")))) {
            throw given.grammar().misused("Give one entity type. Only users and clients can be combined.");
        }
        if (given.has("--alter")) checkAlter(given, types.getFirst());
        return types;
    }

    /// An empty name stands for the default entity in this class. On a command line it is more likely an unset shell
    /// variable, which must not change the quota or the settings of everybody.
    private static void checkNames(Arguments given) {
        var options = new ArrayList<>(SHORTS.keySet());
        options.add("--entity-name");
        for (String option : options) {
            if (option.endsWith("defaults") || !given.all(option).contains("")) continue;
            throw given.grammar().misused("The value of " + option + " is empty. To mean the default entity, use"
                    + " --entity-default.");
        }
    }

    /// Names go with types by their order; types that are left over stand for all of theirs.
    private static List<QuotaConfigs.Part> parts(Arguments given, List<String> types) {
        var names = new ArrayList<String>();
        var written = given.all("--entity-name").iterator();
        for (String each : given.mentions()) {
            if (each.equals("--entity-name")) names.add(written.next());
            if (each.equals("--entity-default")) names.add(QuotaConfigs.DEFAULT);
        }
        List<String> shorts = SHORTS.keySet().stream().filter(given::has).toList();
        if (!shorts.isEmpty() && (given.has("--entity-type") || !names.isEmpty())) {
            throw given.grammar().misused(
                    "Options such as --user and --client cannot be mixed with --entity-type, --entity-name or"
                            + " --entity-default.");
        }
        for (String each : shorts) names.add(each.endsWith("defaults") ? QuotaConfigs.DEFAULT : given.get(each, ""));
        if (given.has("--alter") && names.size() != types.size()) {
            throw given.grammar().misused(
                    "With --alter, each --entity-type needs its own --entity-name or --entity-default.");
        }
        if (names.size() > types.size()) {
            throw given.grammar().misused("Each --entity-name or --entity-default needs its own --entity-type.");
        }
        var parts = new ArrayList<QuotaConfigs.Part>();
        for (int i = 0; i < types.size(); i++) {
            parts.add(new QuotaConfigs.Part(types.get(i), i < names.size() ? names.get(i) : null));
        }
        return parts;
    }

    private static void checkAlter(Arguments given, String type) {
        checkNames(given);
        boolean hasDefault = type.equals("brokers") || QuotaConfigs.TYPES.containsKey(type);
        boolean hasName = given.has("--entity-name") || SHORTS.keySet().stream().anyMatch(given::has)
                || given.has("--entity-default") && hasDefault;
        if (!hasName && hasDefault) {
            throw given.grammar().misused("--alter needs --entity-name, or --entity-default to change the default.");
        }
        if (!hasName) throw given.grammar().misused("--alter needs --entity-name for the entity type " + type);
        if (given.has("--add-config") && given.has("--add-config-file")) {
            throw given.grammar().misused("--add-config and --add-config-file cannot be used together.");
        }
        if (!given.has("--add-config") && !given.has("--add-config-file") && !given.has("--delete-config")) {
            throw given.grammar().misused(
                    "--alter needs something to change: --add-config, --add-config-file or --delete-config.");
        }
    }

    private static List<Entity> entities(Arguments given, String type, ClusterClients cluster) {
        String kind = type.substring(0, type.length() - 1);
        byte number = switch (type) {
            case "topics" -> AdminConfigs.TOPIC;
            case "brokers" -> AdminConfigs.BROKER;
            case "broker-loggers" -> AdminConfigs.BROKER_LOGGER;
            case "groups" -> AdminConfigs.GROUP;
            case "client-metrics" -> AdminConfigs.CLIENT_METRICS;
            default -> throw new AssertionError(type + " have quotas, and no settings");
        };
        String name = given.has("--entity-default") || given.has("--broker-defaults")
                ? "" : given.get("--entity-name", null);
        for (var each : SHORTS.entrySet()) {
            if (given.has(each.getKey()) && !each.getKey().endsWith("defaults")) name = given.get(each.getKey(), "");
        }
        if (name != null) {
            if (type.startsWith("broker") && !name.matches("-?\\d*")) {
                throw given.grammar().misused(
                        "The entity type " + type + " needs a broker id as its name, not " + name);
            }
            return List.of(new Entity(number, kind, name));
        }
        List<Entity> all = new ArrayList<>();
        if (number == AdminConfigs.TOPIC) {
            for (MetadataResponse.Topic each : cluster.admin().topics().list()) {
                all.add(new Entity(number, kind, each.name()));
            }
        } else if (number == AdminConfigs.BROKER) {
            for (String each : nodes(cluster)) all.add(new Entity(number, kind, each));
            all.add(new Entity(number, kind, ""));
        } else if (number == AdminConfigs.GROUP || number == AdminConfigs.CLIENT_METRICS) {
            for (String each : cluster.admin().configs().configured(number)) all.add(new Entity(number, kind, each));
        }
        return all;
    }

    /// Ids of the brokers, or of the controllers where those are asked.
    private static List<String> nodes(ClusterClients cluster) {
        var ids = new TreeSet<Integer>();
        for (var each : cluster.admin().nodes().describe().brokers()) ids.add(each.brokerId());
        return ids.stream().map(String::valueOf).toList();
    }

    /// Returns those of some entities of one type that exist.
    private static List<Entity> existing(ClusterClients cluster, List<Entity> entities) {
        List<String> named = entities.stream().map(Entity::name).filter(each -> !each.isEmpty()).toList();
        if (named.isEmpty()) return entities;
        Set<String> found = Set.copyOf(switch (entities.getFirst().type()) {
            case AdminConfigs.TOPIC -> cluster.admin().topics().partitions(named).await()
                    .allExcept(Errors.UNKNOWN_TOPIC_OR_PARTITION).keySet();
            case AdminConfigs.BROKER, AdminConfigs.BROKER_LOGGER -> nodes(cluster);
            case AdminConfigs.CLIENT_METRICS -> cluster.admin().configs().configured(AdminConfigs.CLIENT_METRICS);
            default -> named;
        });
        return entities.stream().filter(each -> each.name().isEmpty() || found.contains(each.name())).toList();
    }

    private static void describe(PrintStream out, Arguments given, ClusterClients cluster, List<Entity> entities) {
        // Each window is printed before the next is read, because the settings of all topics may not fit the heap.
        for (List<Entity> some : entities.stream().gather(Gatherers.windowFixed(AdminConfigs.DESCRIBED_MAX)).toList()) {
            var existing = new LinkedHashSet<>(existing(cluster, some));
            var detail = new AdminConfigs.Detail(null, true, false);
            var found = cluster.admin().configs()
                    .describe(existing, it -> new AdminConfigs.Resource(it.type(), it.name()), detail).await();
            for (Entity each : some) {
                if (existing.contains(each)) print(out, given, each, found.get(each));
                else out.println("The " + each.kind() + " '" + each.name()
                        + "' doesn't exist and doesn't have dynamic config.");
            }
        }
    }

    private static void print(
            PrintStream out, Arguments given, Entity entity, List<DescribeConfigsResponse.Config> found) {
        boolean all = given.has("--all");
        out.println(entity.name().isEmpty() ? "Default configs for " + entity.kind() + "s in the cluster are:"
                : (all ? "All" : "Dynamic") + " configs for " + entity.text() + " are:");
        var byName = new ArrayList<>(TopicState.setApart(found));
        byName.sort((a, b) -> a.name().compareTo(b.name()));
        for (DescribeConfigsResponse.Config each : byName) {
            if (!all && !isOwn(entity, SOURCES.get(each.configSource()))) continue;
            StringBuilder synonyms = new StringBuilder();
            for (DescribeConfigsResponse.Synonym one : each.synonyms()) {
                synonyms.append(synonyms.isEmpty() ? "" : ", ").append(SOURCES.get(one.source())).append(':')
                        .append(one.name()).append('=').append(one.value());
            }
            out.println("  " + each.name() + "=" + each.value() + " sensitive=" + each.isSensitive()
                    + " synonyms={" + synonyms + "}");
        }
    }

    private static boolean isOwn(Entity entity, String source) {
        return switch (entity.type()) {
            case AdminConfigs.TOPIC -> source.equals("DYNAMIC_TOPIC_CONFIG");
            case AdminConfigs.BROKER -> source.equals(
                    entity.name().isEmpty() ? "DYNAMIC_DEFAULT_BROKER_CONFIG" : "DYNAMIC_BROKER_CONFIG");
            case AdminConfigs.GROUP -> source.equals("DYNAMIC_GROUP_CONFIG");
            case AdminConfigs.CLIENT_METRICS -> source.equals("DYNAMIC_CLIENT_METRICS_CONFIG");
            default -> source.equals("DYNAMIC_BROKER_LOGGER_CONFIG");
        };
    }

    private static Map<String, String> set(Arguments given) {
        Map<String, String> set = new LinkedHashMap<>();
        if (given.has("--add-config-file")) set.putAll(SettingsFile.read(given.get("--add-config-file", "")));
        for (String each : given.all("--add-config")) set.putAll(pairs(given, each));
        return set;
    }

    private static List<String> unset(Arguments given) {
        List<String> unset = new ArrayList<>();
        for (String each : String.join(",", given.all("--delete-config")).split(",")) {
            if (!each.isBlank()) unset.add(each.trim());
        }
        return unset;
    }

    private static void alter(Terminal terminal, Arguments given, ClusterAdmin admin, Entity entity) {
        Map<String, String> set = set(given);
        List<String> unset = unset(given);
        var changes = new ArrayList<ConfigOp>();
        set.forEach((key, value) -> changes.add(new ConfigOp(key, ConfigOp.SET, value)));
        for (String key : unset) changes.add(new ConfigOp(key, ConfigOp.DELETE, null));
        admin.configs().alter(entity.type(), entity.name(), changes);
        terminal.out().println("Completed updating "
                + (entity.name().isEmpty() ? "default config for " + entity.kind() + "s in the cluster."
                : "config for " + entity.text() + "."));
        if (entity.type() != AdminConfigs.GROUP || given.has("--bootstrap-controller")) return;
        String flaw = DeadLetterSetup.flawOfName(admin, set.getOrDefault(DeadLetterSetup.TOPIC, ""));
        if (flaw != null) terminal.err().println("Warning: " + Printable.escape(flaw));
    }

    /// `a=1,b=[x,y],c=`
    private static Map<String, String> pairs(Arguments given, String text) {
        Map<String, String> pairs = new LinkedHashMap<>();
        for (int from = 0; from < text.length(); ) {
            int equals = text.indexOf('=', from);
            if (equals < 0) {
                throw given.grammar().misused("--add-config takes key=value pairs, separated by commas. Put a value"
                        + " that contains commas in brackets: key=[a,b].");
            }
            boolean isBracketed = equals + 1 < text.length() && text.charAt(equals + 1) == '[';
            int end = isBracketed ? closingBracket(text, equals) : text.indexOf(',', equals);
            if (end < 0) end = text.length();
            String value = text.substring(equals + (isBracketed ? 2 : 1), end);
            pairs.put(text.substring(from, equals).trim(), value);
            from = text.indexOf(',', end);
            from = from < 0 ? text.length() : from + 1;
        }
        return pairs;
    }

    /// A password, a pattern or an IPv6 address may have brackets too, so only one at the end of a pair closes a value.
    private static int closingBracket(String text, int from) {
        Matcher closing = Pattern.compile("]\\s*(,|$)").matcher(text);
        return closing.find(from) ? closing.start() : -1;
    }
}
