package moldau.cli.kafka.groups;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import moldau.base.failure.Exit;
import moldau.cli.kafka.tool.Tool;
import moldau.cli.options.Arguments;
import moldau.cli.options.Grammar;
import moldau.cli.session.ClusterClients;
import moldau.cli.terminal.Terminal;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.engine.admin.AdminGroups;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.KeyedResults;
import moldau.client.engine.admin.RunningStreamsGroup;
import moldau.status.StreamsTopics;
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
    private final ClusterAdmin admin;
    private final AdminGroups groups;

    private KafkaStreamsGroups(Terminal terminal, Arguments given, ClusterAdmin admin) {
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
        if (given.has("--describe")) return StreamsGroupTables.describe(terminal, given, admin, names);
        if (given.has("--delete")) delete(List.copyOf(names));
        else if (given.has("--reset-offsets")) reset(List.copyOf(names));
        else if (given.has("--delete-offsets")) deleteOffsets(names.getFirst());
        else list();
        return true;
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
    static List<TopicPartition> committedInputs(RunningStreamsGroup group, Set<TopicPartition> committed) {
        var sources = new TreeSet<String>();
        for (var each : group.subtopologies()) sources.addAll(each.sourceTopics());
        return committed.stream().filter(each -> sources.contains(each.topic())).toList();
    }

    /// Returns the topology's repartition and changelog topics that have the names of internal topics. A source topic
    /// can serve as a changelog, and is excluded so that it is never deleted.
    private static SortedSet<String> internalTopics(RunningStreamsGroup group) {
        var named = new TreeSet<String>();
        var sources = new TreeSet<String>();
        for (var each : group.subtopologies()) {
            sources.addAll(each.sourceTopics());
            for (var topic : each.repartitionSourceTopics()) named.add(topic.name());
            for (var topic : each.stateChangelogTopics()) named.add(topic.name());
        }
        named.removeAll(sources);
        return StreamsTopics.of(group.group().groupId(), List.of(), named);
    }

    /// Describes the groups only if the options ask for a deletion of topics.
    private KeyedResults<String, SortedSet<String>> internalTopics(Collection<String> names) {
        return admin.groups().running(deletesTopics() ? names : List.of())
                .map(each -> internalTopics(each.value()));
    }

    private boolean deletesTopics() {
        return given.has(ALL_INTERNAL) || given.has(SOME_INTERNAL);
    }

    /// Deletes the topics of each group, and returns the groups whose topics are all gone.
    private List<String> deleteTopics(SortedMap<String, SortedSet<String>> topics) {
        var deleted = admin.topics().deleteAll(topics.values().stream().flatMap(Set::stream).toList());
        return topics.keySet().stream().filter(name -> areGone(name, topics.get(name), deleted)).toList();
    }

    private boolean areGone(String name, Set<String> topics, KeyedResults<String, Void> deleted) {
        for (String each : topics) {
            try {
                deleted.get(each);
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
        var existing = new TreeSet<>(all().stream().map(ListGroupsResponse.Group::groupId).toList());
        existing.retainAll(Set.copyOf(names));
        var internal = internalTopics(existing);
        var outcomes = admin.groups()
                .delete(deletesTopics() ? internal.successes().keySet() : existing).await();
        var deleted = new TreeMap<String, SortedSet<String>>();
        KafkaConsumerGroups.printDeletions(out, "streams", names, name -> {
            if (!existing.contains(name)) {
                throw new Refused(Errors.GROUP_ID_NOT_FOUND, "",
                        "Group '" + name + "' does not exist or is not a streams group.");
            }
            SortedSet<String> topics = deletesTopics() ? internal.get(name) : new TreeSet<>();
            outcomes.get(name);
            deleted.put(name, topics);
        });
        List<String> cleared = deleteTopics(deleted);
        if (given.has(ALL_INTERNAL) && !cleared.isEmpty()) {
            out.println("Deletion of associated internal topics of the streams groups ('"
                    + String.join("', '", cleared) + "') was successful.");
        }
    }

    private void reset(List<String> names) {
        // Validate the internal topic names before resetting offsets, so that a wrong name changes nothing.
        var doomed = new TreeMap<String, SortedSet<String>>();
        var strange = new TreeSet<>(given.all(SOME_INTERNAL));
        var internal = internalTopics(names);
        for (String each : names) {
            SortedSet<String> topics = deletesTopics() ? internal.get(each) : new TreeSet<>();
            if (given.has(SOME_INTERNAL)) topics.retainAll(given.all(SOME_INTERNAL));
            strange.removeAll(topics);
            doomed.put(each, topics);
        }
        if (!strange.isEmpty()) {
            throw new IllegalArgumentException(strange.first() + " is not an internal topic of "
                    + String.join(", ", names));
        }
        var done = new OffsetReset(given, admin, OffsetReset.Kind.STREAMS).run(terminal, names);
        doomed.keySet().retainAll(done);
        deleteTopics(doomed);
    }

    private void deleteOffsets(String name) {
        var missing = new ArrayList<String>();
        List<TopicPartition> partitions = given.has("--all-input-topics")
                ? committedInputs(groups.running(name), admin.groupOffsets().committed(name).keySet())
                : Topics.named(given, given.all("--input-topic"), admin, missing);
        KafkaConsumerGroups.deleteOffsets(out, admin, name, partitions, missing);
    }
}
