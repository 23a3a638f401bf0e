package moldau.cli.kafka.groups;

import java.io.PrintStream;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import moldau.base.failure.Exit;
import moldau.cli.kafka.tool.Tool;
import moldau.cli.options.Arguments;
import moldau.cli.options.Grammar;
import moldau.cli.session.ClusterClients;
import moldau.cli.terminal.Terminal;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.common.Node;
import moldau.client.engine.admin.AdminGroups;
import moldau.client.engine.admin.AdminShareOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.GroupConversion;
import moldau.wire.Errors;
import moldau.wire.message.ListGroupsResponse;
import moldau.wire.message.ShareGroupDescribeResponse;

/// `kafka-share-groups.sh`.
public final class KafkaShareGroups {
    private static final List<String> ACTIONS =
            List.of("--list", "--describe", "--delete", "--reset-offsets", "--delete-offsets");
    private static final List<String> STATES = List.of("Empty", "Stable", "Dead");

    private final Terminal terminal;
    private final PrintStream out;
    private final Arguments given;
    private final ClusterClients cluster;
    private final AdminGroups groups;

    private KafkaShareGroups(Terminal terminal, Arguments given, ClusterClients cluster) {
        this.terminal = terminal;
        this.out = terminal.out();
        this.given = given;
        this.cluster = cluster;
        this.groups = cluster.admin().groups();
    }

    private static Grammar grammar() {
        return OffsetReset.options(
                Tool.grammar("kafka-share-groups.sh --list|--describe|--reset-offsets|--delete|--delete-offsets")
                        .flag("--list", "list the names")
                        .flag("--describe", "show the start offsets and lag of share groups")
                        .flag("--delete", "delete groups")
                        .flag("--reset-offsets", "reset the start offsets of share groups that have no active members")
                        .flag("--delete-offsets", "delete a group's offsets for the given topics")
                        .value("--group", "group", "the name to act on; can be repeated")
                        .flag("--all-groups", "act on all share groups")
                        .value("--topic", "topic[:0,1]", "the name to act on; can be repeated").flag("--all-topics",
                                "act on all topics of the group")
                        .flag("--members", "with --describe, show the members")
                        .flag("--offsets", "with --describe, show the offsets (default)")
                        .optional("--state", "state", "with --describe, show the state; with --list, show the states"
                                + " or list only groups in these states")
                        .flag("--verbose", "show more columns"))
                .value("--timeout", "ms", "how long to wait for a response");
    }

    public static int run(Terminal terminal, List<String> words) {
        Arguments given = Tool.read(terminal, grammar(), words);
        if (given == null) return Exit.OK;
        if (ACTIONS.stream().filter(given::has).count() != 1) {
            throw given.grammar().misused("Choose one action: " + String.join(", ", ACTIONS) + ".");
        }
        KafkaConsumerGroups.checkActions(terminal, given);
        try (ClusterClients cluster = Tool.open(terminal, given)) {
            cluster.patient(terminal.err(), given.number("--timeout", -1));
            new KafkaShareGroups(terminal, given, cluster).act();
        } catch (Refused | Unreachable | IllegalArgumentException e) {
            // The exit code stays 0, as Kafka's tool has it.
            terminal.out().println("\nError: Executing share group command failed due to " + Tool.words(e));
            terminal.err().println(Tool.words(e));
        }
        return Exit.OK;
    }

    private void act() {
        var names = new TreeSet<>(given.all("--group"));
        if (given.has("--all-groups")) for (ListGroupsResponse.Group each : all()) names.add(each.groupId());
        if (given.has("--list")) list();
        else if (given.has("--describe")) describe(names);
        else if (given.has("--delete")) delete(names);
        else if (given.has("--delete-offsets")) deleteOffsets(given.get("--group", ""));
        else new OffsetReset(given, cluster.admin(), OffsetReset.Kind.SHARE).run(terminal, List.copyOf(names));
    }

    private List<ListGroupsResponse.Group> all() {
        return groups.list(List.of(), List.of()).stream()
                .filter(each -> each.groupType().equalsIgnoreCase("share")).toList();
    }

    private void list() {
        List<String> states = KafkaConsumerGroups.filter(given, "--state", STATES, "state");
        List<ListGroupsResponse.Group> found = all().stream()
                .filter(each -> states.isEmpty()
                        || states.contains(each.groupState().toLowerCase(Locale.ROOT))).toList();
        if (!given.has("--state")) {
            for (ListGroupsResponse.Group each : found) out.println(each.groupId());
            return;
        }
        String format = column(found.stream().map(ListGroupsResponse.Group::groupId)) + " %s%n";
        out.printf(format, "GROUP", "STATE");
        for (ListGroupsResponse.Group each : found) out.printf(format, each.groupId(), each.groupState());
    }

    private void describe(Set<String> names) {
        ClusterAdmin admin = cluster.admin();
        var found = admin.groups().describeShare(names, false).await();
        boolean showsOffsets = !given.has("--state") && !given.has("--members");
        var offsets = admin.shareOffsets()
                .offsets(showsOffsets ? found.successes().keySet() : Set.of(), _ -> null).await();
        for (String name : names) {
            ShareGroupDescribeResponse.Group group = found.get(name).value();
            if (!showsOffsets && group.members().isEmpty()) {
                terminal.err().println("\nShare group '" + name + "' has no active members.");
            }
            if (showsOffsets) offsets(name, offsets.get(name));
            else if (given.has("--state")) state(group, found.get(name).coordinator());
            else if (!group.members().isEmpty()) members(group);
        }
    }

    private void offsets(String name, Map<TopicPartition, AdminShareOffsets.Standing> offsets) {
        if (offsets.isEmpty()) {
            out.println("\nShare group '" + name + "' has no offset information.");
            return;
        }
        String format = "%n" + column(Stream.of(name)) + " "
                + column(offsets.keySet().stream().map(TopicPartition::topic))
                + " %-10s " + (given.has("--verbose") ? "%4$-13s " : "") + "%5$-13s %6$s";
        out.printf(format, "GROUP", "TOPIC", "PARTITION", "LEADER-EPOCH", "START-OFFSET", "LAG");
        offsets.forEach((each, it) -> out.printf(format, name, each.topic(), each.partition(),
                GroupTables.dash(it.start() < 0 ? -1 : it.leaderEpoch()), GroupTables.dash(it.start()),
                GroupTables.dash(it.lag())));
        out.println();
    }

    private void state(ShareGroupDescribeResponse.Group group, Node at) {
        String coordinator = at.host() + ":" + at.port() + "  (" + at.id() + ")";
        String format = "%n" + column(Stream.of(group.groupId())) + " %-" + Math.max(25, coordinator.length())
                + "s %-15s "
                + (given.has("--verbose") ? "%4$-12s %5$-17s " : "") + "%6$s";
        out.printf(format, "GROUP", "COORDINATOR (ID)", "STATE", "GROUP-EPOCH", "ASSIGNMENT-EPOCH", "#MEMBERS");
        out.printf(format, group.groupId(), coordinator, group.groupState(), group.groupEpoch(),
                group.assignmentEpoch(),
                group.members().size());
        out.println();
    }

    private void members(ShareGroupDescribeResponse.Group group) {
        List<ShareGroupDescribeResponse.Member> all = group.members();
        String format = "%n" + column(Stream.of(group.groupId()))
                + " " + column(all.stream().map(ShareGroupDescribeResponse.Member::memberId))
                + " " + column(all.stream().map(ShareGroupDescribeResponse.Member::clientHost))
                + " " + column(all.stream().map(ShareGroupDescribeResponse.Member::clientId))
                + " %-12s " + (given.has("--verbose") ? "%6$-13s " : "") + "%7$s";
        out.printf(format, "GROUP", "CONSUMER-ID", "HOST", "CLIENT-ID", "#PARTITIONS", "MEMBER-EPOCH", "ASSIGNMENT");
        for (ShareGroupDescribeResponse.Member each : all) {
            List<TopicPartition> has = List.copyOf(GroupConversion.assigned(each));
            out.printf(format, group.groupId(), each.memberId(), each.clientHost(), each.clientId(), has.size(),
                    each.memberEpoch(), GroupTables.assignment(has));
        }
        out.println();
    }

    /// Deletes share groups, and refuses to delete a group of any other type.
    private void delete(Set<String> names) {
        var existing = new TreeSet<>(all().stream().map(ListGroupsResponse.Group::groupId).toList());
        existing.retainAll(names);
        var deleted = cluster.admin().groups().delete(existing).await();
        KafkaConsumerGroups.printDeletions(out, "share", names, name -> {
            if (!existing.contains(name)) {
                throw new Refused(Errors.GROUP_ID_NOT_FOUND, "", "Group '" + name + "' is not a share group.");
            }
            deleted.get(name);
        });
    }

    private void deleteOffsets(String name) {
        var topics = new TreeSet<>(given.all("--topic"));
        SortedMap<String, Refused> refusals = cluster.admin().shareOffsets().delete(name, topics);
        String format = "%n" + column(topics.stream()) + " %s";
        out.printf(format, "TOPIC", "STATUS");
        for (String each : topics) {
            out.printf(format, each, refusals.containsKey(each) ? "Error: "
                    + refusals.get(each).words() : "Successful");
        }
        out.println();
    }

    /// Returns the `printf` format of a column that is wide enough for all of these cells.
    static String column(Stream<String> cells) {
        return "%-" + Math.max(15, cells.mapToInt(String::length).max().orElse(0)) + "s";
    }
}
