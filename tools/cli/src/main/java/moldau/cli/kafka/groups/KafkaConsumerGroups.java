package moldau.cli.kafka.groups;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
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
import moldau.state.group.consumer.TopicPatterns;
import moldau.status.GroupPosition;
import moldau.wire.Errors;
import moldau.wire.message.ListGroupsResponse;

/// `kafka-consumer-groups.sh`.
public final class KafkaConsumerGroups {
    private static final List<String> ACTIONS = List.of("--list", "--describe", "--delete", "--reset-offsets",
            "--delete-offsets", "--validate-regex");
    /// As Kafka's tool counts them up.
    private static final List<String> STATES = List.of("CompletingRebalance", "Reconciling", "Empty", "Stable",
            "Dead", "Assigning", "PreparingRebalance");
    private static final List<String> TYPES = List.of("Consumer", "Classic");

    private KafkaConsumerGroups() {}

    private static Grammar grammar() {
        return OffsetReset.options(Tool.grammar(
                        "kafka-consumer-groups.sh --list|--describe|--reset-offsets|--delete|--delete-offsets")
                .flag("--list", "list the names").flag("--describe", "show the offsets and consumer lag of groups")
                .flag("--delete", "delete groups")
                .flag("--reset-offsets", "reset the offsets of groups that have no active members")
                .flag("--delete-offsets", "delete a group's offsets for the given topics")
                .value("--validate-regex", "regex", "check whether a regular expression is valid for a subscription")
                .value("--group", "group", "the name to act on; can be repeated")
                .flag("--all-groups", "act on all groups")
                .value("--topic", "topic[:0,1]", "the name to act on; can be repeated")
                .flag("--all-topics", "act on all topics of the group")
                .flag("--members", "with --describe, show the members")
                .flag("--offsets", "with --describe, show the offsets (default)")
                .optional("--state", "state", "with --describe, show the state; with --list, show the states or list"
                        + " only groups in these states")
                .optional("--type", "type", "with --list, show the types or list only groups of these types")
                .flag("--verbose", "show more columns"))
                .value("--timeout", "ms", "how long to wait for a response");
    }

    public static int run(Terminal terminal, List<String> words) {
        Arguments given = Tool.readAny(terminal, grammar(), words);
        if (given == null) return Exit.OK;
        if (!given.has("--validate-regex")) Tool.needs(given, "--bootstrap-server");
        checkActions(terminal, given);
        if (ACTIONS.stream().filter(given::has).count() != 1) {
            throw given.grammar().misused("Choose one action: " + String.join(", ", ACTIONS));
        }
        if (given.has("--validate-regex")) return validate(terminal.out(), given.get("--validate-regex", ""));
        try (ClusterClients cluster = Tool.open(terminal, given)) {
            cluster.patient(terminal.err(), given.number("--timeout", -1));
            act(terminal, given, cluster);
        } catch (Refused | Unreachable | IllegalArgumentException e) {
            // The exit code stays 0, as Kafka's tool has it.
            terminal.out().println("\nError: Executing consumer group command failed due to " + Tool.words(e));
        }
        return Exit.OK;
    }

    /// Which options go together.
    static void checkActions(Terminal terminal, Arguments given) {
        if (given.has("--describe")) checkDescribe(given);
        if (given.has("--delete")) {
            needsGroup(given, "--delete");
            if (given.has("--topic")) {
                throw given.grammar().misused(
                        "--delete removes whole groups and takes no --topic. Use --delete-offsets to delete the"
                                + " offsets of a topic.");
            }
        }
        if (given.has("--delete-offsets") && !(given.has("--group") && given.has("--topic"))) {
            throw given.grammar().misused("--delete-offsets needs --group and --topic.");
        }
        if (given.has("--reset-offsets")) OffsetReset.check(terminal, given, OffsetReset.Kind.CONSUMER);
        Tool.conflicts(given, "--group", "--all-groups", "--list");
        Tool.conflicts(given, "--topic", "--list", "--describe");
    }

    static void checkDescribe(Arguments given) {
        needsGroup(given, "--describe");
        if (List.of("--members", "--offsets", "--state").stream().filter(given::has).count() > 1) {
            throw given.grammar().misused(
                    "--describe takes only one of --members, --offsets and --state.");
        }
        if (!given.get("--state", "").isEmpty()) {
            throw given.grammar().misused("With --describe, --state takes no value.");
        }
    }

    static void needsGroup(Arguments given, String action) {
        if (given.has("--group") || given.has("--all-groups")) return;
        throw given.grammar().misused(
                "Option " + Tool.label(action) + " needs --group or --all-groups.");
    }

    private static int validate(PrintStream out, String regex) {
        String why = TopicPatterns.complaint(regex);
        out.println("The regular expression `" + regex + "` is "
                + (why.isEmpty() ? "valid." : "invalid: " + why + "."));
        return Exit.OK;
    }

    private static void act(Terminal terminal, Arguments given, ClusterClients cluster) {
        AdminGroups groups = cluster.admin().groups();
        if (given.has("--list")) {
            list(terminal.out(), given, groups);
            return;
        }
        var names = new TreeSet<>(given.all("--group"));
        if (given.has("--all-groups")) {
            for (ListGroupsResponse.Group each : all(groups)) names.add(each.groupId());
        }
        if (given.has("--describe")) {
            new GroupTables(terminal, given, cluster).describe(names);
        } else if (given.has("--delete")) {
            var deleted = cluster.admin().groups().delete(names).await();
            printDeletions(terminal.out(), "consumer", names, deleted::get);
        } else if (given.has("--reset-offsets")) {
            new OffsetReset(given, cluster.admin(), OffsetReset.Kind.CONSUMER).run(terminal, List.copyOf(names));
        } else {
            var missing = new ArrayList<String>();
            List<TopicPartition> partitions = Topics.named(given, cluster.admin(), missing);
            deleteOffsets(terminal.out(), cluster.admin(), given.get("--group", ""), partitions, missing);
        }
    }

    /// What `--state` or `--type` ask for, in lower case; empty for all.
    static List<String> filter(Arguments given, String option, List<String> known, String what) {
        String text = given.get(option, "").trim();
        var wanted = new ArrayList<String>();
        if (text.isEmpty()) return wanted;
        for (String each : text.split(",")) {
            String one = each.trim().toLowerCase(Locale.ROOT);
            if (known.stream().noneMatch(one::equalsIgnoreCase)) {
                throw given.grammar().misused("Invalid " + what + " list '" + text + "'. Valid "
                        + (what.endsWith("s") ? what : what + "s") + " are: " + String.join(", ", known));
            }
            wanted.add(one);
        }
        return wanted;
    }

    /// Groups of consumers of either protocol; filtered here, since older brokers do not.
    private static List<ListGroupsResponse.Group> all(AdminGroups groups) {
        return groups.list(List.of(), List.of()).stream().filter(KafkaGroups::isOfConsumers).toList();
    }

    private static void list(PrintStream out, Arguments given, AdminGroups groups) {
        boolean withState = given.has("--state");
        boolean withType = given.has("--type");
        List<String> states = filter(given, "--state", STATES, "state");
        List<String> types = filter(given, "--type", TYPES, "types");
        List<ListGroupsResponse.Group> found = new ArrayList<>();
        int width = 15;
        // The brokers filter by state, so that one that lists no states is not taken to have no such groups.
        for (ListGroupsResponse.Group listed : groups.list(states, List.of())) {
            ListGroupsResponse.Group each = GroupPosition.withoutBlanks(listed);
            boolean isWanted = KafkaGroups.isOfConsumers(each)
                    && (types.isEmpty() || types.contains(each.groupType().toLowerCase(Locale.ROOT)));
            if (!isWanted) continue;
            found.add(each);
            width = Math.max(width, each.groupId().length());
        }
        if (!withState && !withType) {
            for (ListGroupsResponse.Group each : found) out.println(each.groupId());
            return;
        }
        String format = "%-" + (width + 10) + "s" + (withType ? " %2$-20s" : "") + (withState ? " %3$-20s" : "") + "%n";
        out.printf(format, "GROUP", "TYPE", "STATE");
        for (ListGroupsResponse.Group each : found) {
            out.printf(format, each.groupId(), KafkaGroups.type(each), each.groupState());
        }
    }

    /// @param kind of the groups, as a word
    /// @param outcome throws the refusal of a group that was not deleted
    static void printDeletions(PrintStream out, String kind, Collection<String> names, Consumer<String> outcome) {
        var done = new ArrayList<String>();
        var failed = new TreeMap<String, String>();
        for (String each : names) {
            try {
                outcome.accept(each);
                done.add(each);
            } catch (Refused refused) {
                failed.put(each, refused.words());
            }
        }
        String quoted = "'" + String.join("', '", done) + "'";
        if (failed.isEmpty()) {
            out.println("Deletion of requested " + kind + " groups (" + quoted + ") was successful.");
            return;
        }
        out.println("\nError: Deletion of some " + kind + " groups failed:");
        failed.forEach((name, why) -> out.println("* Group '" + name + "' could not be deleted due to: " + why));
        if (!done.isEmpty()) out.println("\nThese " + kind + " groups were deleted successfully: " + quoted);
    }

    /// @param missing topics that were named and do not exist
    static void deleteOffsets(
            PrintStream out, ClusterAdmin admin, String name, List<TopicPartition> partitions, List<String> missing) {
        SortedMap<TopicPartition, Short> codes = new TreeMap<>();
        Refused why = null;
        try {
            if (!partitions.isEmpty()) codes = admin.groupOffsets().delete(name, partitions);
        } catch (Refused refused) {
            why = refused;
            for (TopicPartition each : partitions) codes.put(each, refused.code());
        }
        boolean isAll = codes.values().stream().allMatch(code -> code == Errors.NONE);
        if (why != null) out.println("\nError: " + why.words());
        else if (isAll) out.println("Request succeeded for deleting offsets from group " + name + ".");
        else out.println("\nError: Encountered some partition-level error, see the follow-up details.");
        String format = "%-15s %-10s %-15s%n";
        out.println();
        out.printf(format, "TOPIC", "PARTITION", "STATUS");
        codes.forEach((each, code) -> out.printf(format, each.topic(), each.partition(),
                code == Errors.NONE ? "Successful" : "Error: " + Errors.message(code)));
        for (String each : missing) {
            out.printf(format, each, "-", "Error: " + Errors.message(Errors.UNKNOWN_TOPIC_OR_PARTITION));
        }
    }
}
