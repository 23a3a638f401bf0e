package moldau.cli.kafka;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.cli.kafka.tool.Tool;
import moldau.cli.options.Arguments;
import moldau.cli.options.Grammar;
import moldau.cli.session.ClusterClients;
import moldau.cli.terminal.Terminal;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.engine.admin.AdminTopics;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.message.CreateTopicsRequest;
import moldau.wire.message.MetadataResponse;

/// `kafka-topics.sh`.
final class KafkaTopics {
    private static final List<String> ACTIONS =
            List.of("--list", "--describe", "--create", "--alter", "--delete");

    private KafkaTopics() {}

    private static Grammar grammar() {
        return Tool.grammar("kafka-topics.sh --create|--list|--describe|--alter|--delete")
                .flag("--create", "create a topic").flag("--list", "list the names")
                .flag("--describe", "show the partitions, replicas and settings of topics")
                .flag("--alter", "add partitions to topics").flag("--delete", "delete topics")
                .value("--topic", "topic", "the topic; a regular expression, except with --create")
                .value("--topic-id", "topic-id", "with --describe, the id of the topic")
                .value("--partitions", "count", "the number of partitions")
                .value("--replication-factor", "count", "the number of replicas of each partition")
                .value("--replica-assignment", "1:2,2:3",
                        "the broker ids of each partition's replicas, such as 1:2,2:3")
                .value("--config", "name=value", "a setting of the new topic; can be repeated")
                .value("--delete-config", "name", "no longer supported; use kafka-configs.sh")
                .value("--partition-size-limit-per-response", "count", "accepted for compatibility, and ignored")
                .flag("--if-exists", "do not fail if the topic does not exist")
                .flag("--if-not-exists", "do not fail if the topic already exists")
                .flag("--exclude-internal", "leave out internal topics")
                .flag("--under-replicated-partitions", "describe only partitions with a replica that is out of sync")
                .flag("--unavailable-partitions", "describe only partitions without a leader")
                .flag("--under-min-isr-partitions",
                        "describe only partitions with fewer in-sync replicas than min.insync.replicas")
                .flag("--at-min-isr-partitions", "describe only partitions with exactly min.insync.replicas in sync")
                .flag("--topics-with-overrides", "with --describe, show only topics that override settings");
    }

    static int run(Terminal terminal, List<String> words) {
        Arguments given = Tool.readAny(terminal, grammar(), words);
        if (given == null) return Exit.OK;
        check(given);
        try (ClusterClients cluster = Tool.open(terminal, given)) {
            act(terminal, given, cluster);
            return Exit.OK;
        } catch (Refused | Unreachable | Failure | IllegalArgumentException e) {
            return Tool.failed(terminal, "Error while executing topic command : ", e);
        }
    }

    /// Which options go together.
    private static void check(Arguments given) {
        if (ACTIONS.stream().filter(given::has).count() != 1) {
            throw given.grammar().misused(
                    "Choose one action: --list, --describe, --create, --alter or --delete.");
        }
        if (!given.has("--bootstrap-server")) throw given.grammar().misused("Give --bootstrap-server.");
        if (given.has("--describe") && given.has("--if-exists") && !given.has("--topic") && !given.has("--topic-id")) {
            throw given.grammar().misused("--describe with --if-exists needs --topic or --topic-id.");
        }
        if (!given.has("--list") && !given.has("--describe")) Tool.needs(given, "--topic");
        if (given.has("--delete-config")) {
            throw given.grammar().misused("delete-config option is no longer supported and deprecated since version 4.0."
                    + " The config will be fully removed in future releases.");
        }
        if (given.has("--alter")) {
            if (given.has("--config")) {
                throw given.grammar().misused(
                        "--alter takes no --config. Use kafka-configs.sh to change the settings of a topic.");
            }
            Tool.needs(given, "--partitions");
        }
        only(given, "--config", "--create");
        only(given, "--partitions", "--create", "--alter");
        only(given, "--replication-factor", "--create");
        only(given, "--replica-assignment", "--create", "--alter");
        if (given.has("--create")) {
            Tool.conflicts(given, "--replica-assignment", "--partitions", "--replication-factor");
        }
        for (String each : TopicDescriptions.FILTERS) {
            only(given, each, "--describe");
            Tool.conflicts(given, each,
                    TopicDescriptions.FILTERS.stream().filter(other -> !other.equals(each)).toArray(String[]::new));
        }
        only(given, "--if-exists", "--alter", "--delete", "--describe");
        only(given, "--if-not-exists", "--create");
        only(given, "--exclude-internal", "--list", "--describe");
    }

    /// An option that has a meaning with some actions only.
    private static void only(Arguments given, String option, String... with) {
        Tool.conflicts(given, option, ACTIONS.stream().filter(each -> !List.of(with).contains(each)).toArray(String[]::new));
    }

    private static void act(Terminal terminal, Arguments given, ClusterClients cluster) {
        PrintStream out = terminal.out();
        ClusterAdmin admin = cluster.admin();
        if (given.has("--create")) {
            create(out, given, admin);
            return;
        }
        List<MetadataResponse.Topic> topics = topics(given, admin);
        if (given.has("--list")) {
            // An empty list is an empty line.
            out.println(String.join(System.lineSeparator(),
                    topics.stream().map(MetadataResponse.Topic::name).toList()));
            return;
        }
        boolean wantsOne = given.has("--topic") || given.has("--topic-id");
        if (wantsOne && topics.isEmpty() && !given.has("--if-exists")) {
            String what = given.has("--topic-id")
                    ? "TopicId '" + given.get("--topic-id", "") : "Topic '" + given.get("--topic", "");
            throw new Refused(Errors.UNKNOWN_TOPIC_OR_PARTITION, "", what + "' does not exist as expected");
        }
        if (given.has("--describe")) {
            TopicDescriptions.print(terminal, given, admin, topics.stream().map(MetadataResponse.Topic::name).toList());
        } else if (given.has("--delete")) {
            admin.topics().deleteAll(topics.stream().map(MetadataResponse.Topic::name).toList()).all();
        } else {
            var growths = new LinkedHashMap<String, AdminTopics.Growth>();
            for (MetadataResponse.Topic each : topics) {
                List<List<Integer>> assignment = assignment(given);
                int old = each.partitions().size();
                growths.put(each.name(), new AdminTopics.Growth(given.integer("--partitions", old),
                        assignment.size() > old ? assignment.subList(old, assignment.size()) : null));
            }
            admin.topics().createPartitions(growths, false).await().all();
        }
    }

    private static void create(PrintStream out, Arguments given, ClusterAdmin admin) {
        String name = given.get("--topic", "");
        if (name.indexOf('.') >= 0 || name.indexOf('_') >= 0) {
            out.println("WARNING: Due to limitations in metric names, topics with a period ('.') or underscore"
                    + " ('_') could collide. To avoid issues it is best to use either, but not both.");
        }
        try {
            admin.topics().create(wanted(name, given), false);
        } catch (Refused refused) {
            if (refused.code() == Errors.TOPIC_ALREADY_EXISTS && given.has("--if-not-exists")) return;
            throw refused;
        }
        out.println("Created topic " + name + ".");
    }

    private static CreateTopicsRequest.Topic wanted(String name, Arguments given) {
        var configs = new ArrayList<CreateTopicsRequest.Config>();
        for (String each : given.all("--config")) {
            int equals = each.indexOf('=');
            if (equals <= 0) {
                throw Failure.usage("requirement failed: Invalid topic config: all configs to be added must be in the"
                        + " format \"key=val\".");
            }
            configs.add(new CreateTopicsRequest.Config(each.substring(0, equals).trim(),
                    each.substring(equals + 1).trim()));
        }
        int partitions = given.integer("--partitions", -1);
        if (given.has("--partitions") && partitions < 1) throw Failure.usage("The partitions must be greater than 0");
        long replicas = given.number("--replication-factor", -1);
        if (given.has("--replication-factor") && (replicas < 1 || replicas > Short.MAX_VALUE)) {
            throw Failure.usage("The replication factor must be between 1 and " + Short.MAX_VALUE + " inclusive");
        }
        var assignments = new ArrayList<CreateTopicsRequest.Assignment>();
        for (List<Integer> each : assignment(given)) {
            assignments.add(new CreateTopicsRequest.Assignment(assignments.size(), each));
        }
        return CreateTopicsRequest.Topic.DEFAULT.withName(name)
                .withNumPartitions(partitions).withReplicationFactor((short) replicas)
                .withAssignments(assignments).withConfigs(configs);
    }

    /// `1:2,2:3`: the brokers of partition 0, then those of partition 1.
    private static List<List<Integer>> assignment(Arguments given) {
        var partitions = new ArrayList<List<Integer>>();
        if (!given.has("--replica-assignment")) return partitions;
        for (String partition : given.get("--replica-assignment", "").split(",")) {
            var brokers = new ArrayList<Integer>();
            for (String each : partition.split(":")) {
                int broker = Integer.parseInt(each.trim());
                if (brokers.contains(broker)) {
                    throw Failure.usage("Partition replica lists may not contain duplicate entries: " + broker);
                }
                brokers.add(broker);
            }
            partitions.add(brokers);
        }
        return partitions;
    }

    private static List<MetadataResponse.Topic> topics(Arguments given, ClusterAdmin admin) {
        Pattern wanted = given.has("--topic") ? pattern(given.get("--topic", "")) : null;
        Uuid id = given.has("--topic-id") ? Uuid.parse(given.get("--topic-id", "")) : null;
        var found = new ArrayList<MetadataResponse.Topic>();
        for (MetadataResponse.Topic each : admin.topics().list()) {
            boolean isWanted = id != null ? each.topicId().equals(id)
                    : wanted == null || wanted.matcher(each.name()).matches();
            if (isWanted && !(given.has("--exclude-internal") && each.isInternal())) found.add(each);
        }
        return found;
    }

    /// Quotes around it do no harm, and a comma is an "or".
    static Pattern pattern(String text) {
        String regex = text.trim().replace(',', '|').replace(" ", "").replaceAll("^[\"']+", "").replaceAll("[\"']+$",
                "");
        try {
            return Pattern.compile(regex);
        } catch (PatternSyntaxException e) {
            throw Failure.usage(regex + " is an invalid regex.");
        }
    }
}
