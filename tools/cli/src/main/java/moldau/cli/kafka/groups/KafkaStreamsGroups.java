package moldau.cli.kafka.groups;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import moldau.cli.kafka.tool.Tool;
import moldau.cli.options.Arguments;
import moldau.cli.options.Grammar;
import moldau.cli.session.ClusterClients;
import moldau.cli.stream.InternalTopics;
import moldau.cli.terminal.Exit;
import moldau.cli.terminal.Terminal;
import moldau.client.Admin;
import moldau.client.Groups;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.wire.Errors;
import moldau.wire.message.ListGroupsResponse;

/// `kafka-streams-groups.sh`.
public final class KafkaStreamsGroups {
    private static final List<String> ACTIONS =
            List.of("--list", "--describe", "--delete", "--reset-offsets", "--delete-offsets");
    private static final List<String> STATES = List.of("Empty", "NotReady", "Stable", "Assigning", "Reconciling",
            "Dead");
    private static final String SOME_INTERNAL = "--delete-internal-topic";
    private static final String ALL_INTERNAL = "--delete-all-internal-topics";

    private final Terminal terminal;
    private final PrintStream out;
    private final Arguments given;
    private final Admin admin;
    private final Groups groups;

    private KafkaStreamsGroups(Terminal terminal, Arguments given, Admin admin) {
        this.terminal = terminal;
        this.out = terminal.out();
        this.given = given;
        this.admin = admin;
        this.groups = admin.groups();
    }

    private static Grammar grammar() {
        return OffsetReset.options(
                Tool.grammar("kafka-streams-groups.sh --list|--describe|--reset-offsets|--delete|--delete-offsets")
                        .flag("--list", "list the names").flag("--describe",
                                "show the offsets and lag of streams groups").flag("--delete", "delete groups")
                        .flag("--reset-offsets", "reset the offsets of groups that have no active members")
                        .flag("--delete-offsets", "delete a group's offsets for the given topics")
                        .value("--group", "group", "the name to act on; can be repeated")
                        .flag("--all-groups", "act on all streams groups")
                        .value("--input-topic", "topic[:0,1]", "the name to act on; can be repeated")
                        .flag("--all-input-topics", "act on all source topics of the topology")
                        .value(SOME_INTERNAL, "topic",
                                "with --reset-offsets --execute, delete this internal topic; can be repeated")
                        .flag(ALL_INTERNAL, "with --delete or --reset-offsets --execute, delete all internal topics")
                        .flag("--members", "with --describe, show the members")
                        .flag("--offsets", "with --describe, show the offsets (default)")
                        .flag("--topology", "with --describe, show the topology, if a broker plug-in stores it")
                        .optional("--state", "state", "with --describe, show the state; with --list, show the states"
                                + " or list only groups in these states")
                        .flag("--verbose", "show more columns"))
                .value("--timeout", "ms", "how long to wait for a response");
    }

    public static int run(Terminal terminal, List<String> words) {
        Arguments given = Tool.read(terminal, grammar(), words);
        if (given == null) return Exit.OK;
        check(terminal, given);
        try (ClusterClients cluster = Tool.open(terminal, given)) {
            cluster.patient(terminal.err(), given.number("--timeout", -1));
            return new KafkaStreamsGroups(terminal, given, cluster.admin()).act() ? Exit.OK : Exit.FAILED;
        } catch (Refused | Unreachable | IllegalArgumentException e) {
            return Tool.failed(terminal, "\nError: Executing streams group command failed due to ", e);
        }
    }

    /// Rejects invalid combinations of options.
    private static void check(Terminal terminal, Arguments given) {
        if (ACTIONS.stream().filter(given::has).count() != 1) {
            throw given.grammar().misused(
                    "Choose one action: --list, --describe, --delete, --reset-offsets or --delete-offsets.");
        }
        if (given.has("--describe")) KafkaConsumerGroups.checkDescribe(given);
        if (given.has("--delete")) KafkaConsumerGroups.needsGroup(given, "--delete");
        if (given.has("--reset-offsets")) OffsetReset.check(terminal, given, OffsetReset.Kind.STREAMS);
        boolean namesInputs = given.has("--input-topic") || given.has("--all-input-topics");
        if (given.has("--delete-offsets") && (given.all("--group").size() != 1 || !namesInputs)) {
            throw given.grammar().misused(
                    "--delete-offsets needs --group, and either --input-topic or --all-input-topics.");
        }
        boolean resets = given.has("--reset-offsets") && given.has("--execute");
        if (given.has(SOME_INTERNAL) && !resets || given.has(ALL_INTERNAL) && !resets && !given.has("--delete")) {
            throw given.grammar().misused(
                    "To delete internal topics, use --reset-offsets with --execute, or --delete for all of them.");
        }
        Tool.conflicts(given, "--group", "--all-groups", "--list");
        Tool.conflicts(given, "--input-topic", "--all-input-topics", "--list", "--describe", "--delete");
        Tool.conflicts(given, "--topology", "--members", "--offsets", "--state", "--list");
        Tool.conflicts(given, SOME_INTERNAL, ALL_INTERNAL);
    }

    /// Runs the chosen action. Returns false only if a group cannot be described. As in Kafka's tool, a change that is
    /// rejected for one group does not fail the command.
    private boolean act() {
        var names = new TreeSet<>(given.all("--group"));
        if (given.has("--all-groups")) for (ListGroupsResponse.Group each : all()) names.add(each.groupId());
        if (given.has("--describe")) return describe(names);
        if (given.has("--delete")) delete(List.copyOf(names));
        else if (given.has("--reset-offsets")) reset(List.copyOf(names));
        else if (given.has("--delete-offsets")) deleteOffsets(names.getFirst());
        else list();
        return true;
    }

    private boolean describe(SortedSet<String> names) {
        boolean isAll = true;
        for (String each : names) isAll &= new StreamsGroupTables(terminal, given, admin, each).describe();
        return isAll;
    }

    private List<ListGroupsResponse.Group> all() {
        return groups.list(List.of(), List.of()).stream()
                .filter(each -> each.groupType().equalsIgnoreCase("streams")).toList();
    }

    private void list() {
        List<String> states = KafkaConsumerGroups.filter(given, "--state", STATES, "state");
        List<ListGroupsResponse.Group> found = all().stream()
                .filter(each -> states.isEmpty() || states.contains(each.groupState().toLowerCase(Locale.ROOT)))
                .toList();
        String format = !given.has("--state") ? "%s%n"
                : KafkaShareGroups.column(found.stream().map(ListGroupsResponse.Group::groupId)) + " %s%n";
        if (given.has("--state")) out.printf(format, "GROUP", "STATE");
        for (ListGroupsResponse.Group each : found) out.printf(format, each.groupId(), each.groupState());
    }

    /// The partitions of its source topics that a group has offsets for.
    static List<TopicPartition> committedInputs(Groups groups, String name) {
        var sources = new TreeSet<String>();
        for (var each : groups.streams().describe(name).subtopologies()) sources.addAll(each.sourceTopics());
        return groups.committed(name).keySet().stream().filter(each -> sources.contains(each.topic())).toList();
    }

    /// Returns the topology's repartition and changelog topics that have the names of internal topics. A source topic
    /// can serve as a changelog, and is excluded so that it is never deleted.
    private SortedSet<String> internalTopics(String name) {
        var named = new TreeSet<String>();
        var sources = new TreeSet<String>();
        for (var each : groups.streams().describe(name).subtopologies()) {
            sources.addAll(each.sourceTopics());
            for (var topic : each.repartitionSourceTopics()) named.add(topic.name());
            for (var topic : each.stateChangelogTopics()) named.add(topic.name());
        }
        named.removeAll(sources);
        return InternalTopics.of(name, List.of(), named);
    }

    /// Deletes the topics, and returns false as soon as a deletion fails.
    private boolean deleteTopics(String name, SortedSet<String> topics) {
        for (String each : topics) {
            try {
                admin.deleteTopic(each);
            } catch (Refused refused) {
                if (refused.code() == Errors.UNKNOWN_TOPIC_OR_PARTITION) continue;
                out.println("\nError: Deleting internal topics for group '" + name + "' failed due to "
                        + refused.words());
                return false;
            }
        }
        return true;
    }

    private void delete(List<String> names) {
        var existing = all().stream().map(ListGroupsResponse.Group::groupId).toList();
        var deleted = new TreeMap<String, SortedSet<String>>();
        KafkaConsumerGroups.delete(out, "streams", names, name -> {
            if (!existing.contains(name)) {
                throw new Refused(Errors.GROUP_ID_NOT_FOUND, "",
                        "Group '" + name + "' does not exist or is not a streams group.");
            }
            SortedSet<String> topics = given.has(ALL_INTERNAL) ? internalTopics(name) : new TreeSet<>();
            groups.delete(name);
            deleted.put(name, topics);
        });
        List<String> cleared = deleted.keySet().stream().filter(each -> deleteTopics(each, deleted.get(each))).toList();
        if (given.has(ALL_INTERNAL) && !cleared.isEmpty()) {
            out.println("Deletion of associated internal topics of the streams groups ('"
                    + String.join("', '", cleared) + "') was successful.");
        }
    }

    private void reset(List<String> names) {
        // Validate the internal topic names before resetting offsets, so that a wrong name changes nothing.
        var doomed = new TreeMap<String, SortedSet<String>>();
        var strange = new TreeSet<>(given.all(SOME_INTERNAL));
        for (String each : names) {
            SortedSet<String> topics =
                    given.has(ALL_INTERNAL) || given.has(SOME_INTERNAL) ? internalTopics(each) : new TreeSet<>();
            if (given.has(SOME_INTERNAL)) topics.retainAll(given.all(SOME_INTERNAL));
            strange.removeAll(topics);
            doomed.put(each, topics);
        }
        if (!strange.isEmpty()) {
            throw new IllegalArgumentException(strange.first() + " is not an internal topic of "
                    + String.join(", ", names));
        }
        var done = new OffsetReset(given, admin, OffsetReset.Kind.STREAMS).run(terminal, names);
        for (String each : done) deleteTopics(each, doomed.get(each));
    }

    private void deleteOffsets(String name) {
        var missing = new ArrayList<String>();
        List<TopicPartition> partitions = given.has("--all-input-topics") ? committedInputs(groups, name)
                : Topics.named(given, given.all("--input-topic"), admin, missing);
        KafkaConsumerGroups.deleteOffsets(out, groups, name, partitions, missing);
    }
}
