package moldau.cli.kafka.groups;

import static moldau.cli.kafka.groups.KafkaShareGroups.column;

import java.io.PrintStream;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import moldau.cli.options.Arguments;
import moldau.cli.terminal.Terminal;
import moldau.client.TopicPartition;
import moldau.client.common.Node;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.Committed;
import moldau.client.engine.admin.Coordinated;
import moldau.client.engine.admin.KeyedResults;
import moldau.client.engine.admin.RunningStreamsGroup;
import moldau.wire.message.StreamsGroupDescribeResponse;
import moldau.wire.message.StreamsGroupDescribeResponse.Assignment;
import moldau.wire.message.StreamsGroupDescribeResponse.Member;
import moldau.wire.message.StreamsGroupDescribeResponse.Tasks;

/// `--describe` of `kafka-streams-groups.sh`, for one group.
final class StreamsGroupTables {
    private final PrintStream out;
    private final Node coordinatedBy;
    private final String name;
    private final RunningStreamsGroup running;
    private final StreamsGroupDescribeResponse.Group group;
    private final boolean isVerbose;

    private record LogBounds(Map<TopicPartition, Long> starts, Map<TopicPartition, Long> ends) {}

    private StreamsGroupTables(Terminal terminal, Arguments given, Coordinated<RunningStreamsGroup> found) {
        this.out = terminal.out();
        this.coordinatedBy = found.coordinator();
        this.running = found.value();
        this.group = running.group();
        this.name = group.groupId();
        this.isVerbose = given.has("--verbose");
    }

    /// Prints the groups up to the first that cannot be described, and throws its error.
    ///
    /// @return false if what was asked for cannot be shown
    static boolean describe(Terminal terminal, Arguments given, ClusterAdmin admin, Collection<String> names) {
        var tables =
                admin.groups().running(names).map(each -> new StreamsGroupTables(terminal, given, each));
        if (given.has("--topology")) names.forEach(each -> tables.get(each).topology());
        else if (given.has("--state")) names.forEach(each -> tables.get(each).state());
        else if (given.has("--members")) names.forEach(each -> tables.get(each).members());
        else offsets(admin, names, tables);
        return names.isEmpty() || !given.has("--topology");
    }

    private void topology() {
        out.println("\nError: No topology description is stored for streams group '" + name + "'.");
    }

    private void state() {
        if (group.members().isEmpty()) out.println("\nError: Streams group '" + name + "' has no active members.");
        String coordinator = coordinatedBy.host() + ":" + coordinatedBy.port() + " (" + coordinatedBy.id() + ")";
        String assignor = group.assignorName() == null ? "" : group.assignorName();
        String format = column(Stream.of(name)) + " %-" + Math.max(25, coordinator.length()) + "s "
                + column(Stream.of(assignor)) + " %-25s " + (isVerbose ? "%5$-15s %6$-25s " : "") + "%7$s%n";
        out.printf(format, "GROUP", "COORDINATOR (ID)", "ASSIGNOR", "STATE", "GROUP-EPOCH", "TARGET-ASSIGNMENT-EPOCH",
                "#MEMBERS");
        out.printf(format, name, coordinator, assignor, group.groupState(), group.groupEpoch(), group.assignmentEpoch(),
                group.members().size());
    }

    private void members() {
        List<Member> all = group.members();
        if (all.isEmpty()) return;
        String format = column(Stream.of(name)) + " " + (isVerbose ? "%2$-25s %3$-15s" : "")
                + "%4$" + column(all.stream().map(Member::memberId)).substring(1) + " "
                + (isVerbose ? "%5$-15s %6$-15s " : "")
                + "%7$" + column(all.stream().map(Member::processId)).substring(1)
                + " %8$" + column(all.stream().map(Member::clientId)).substring(1) + " %9$s%n";
        out.printf(format, "GROUP", "TARGET-ASSIGNMENT-EPOCH", "TOPOLOGY-EPOCH", "MEMBER", "MEMBER-PROTOCOL",
                "MEMBER-EPOCH", "PROCESS", "CLIENT-ID", "ASSIGNMENTS");
        for (Member each : all) {
            out.printf(format, name, group.assignmentEpoch(), each.topologyEpoch(), each.memberId(),
                    each.isClassic() ? "classic" : "streams", each.memberEpoch(), each.processId(), each.clientId(),
                    tasks("", each.assignment()) + (isVerbose ? tasks("TARGET-", each.targetAssignment()) : ""));
        }
    }

    private static String tasks(String prefix, Assignment assignment) {
        return tasks(prefix + "ACTIVE", assignment.activeTasks()) + tasks(prefix + "STANDBY", assignment.standbyTasks())
                + tasks(prefix + "WARMUP", assignment.warmupTasks());
    }

    private static String tasks(String role, List<Tasks> rows) {
        return rows.isEmpty() ? "" : rows.stream()
                .map(row -> row.subtopologyId() + ":" + row.partitions().toString().replace(" ", "") + "; ")
                .collect(Collectors.joining("", role + ": ", ""));
    }

    private static void offsets(ClusterAdmin admin, Collection<String> names,
            KeyedResults<String, StreamsGroupTables> all) {
        var committed = admin.groupOffsets().committed(all.successes().keySet()).await();
        var shown = new TreeSet<TopicPartition>();
        committed.successes().forEach((name, offsets) -> shown.addAll(all.get(name).partitions(offsets)));
        var bounds = new LogBounds(admin.offsets().at(shown, AdminOffsets.EARLIEST),
                admin.offsets().at(shown, AdminOffsets.LATEST));
        for (String each : names) all.get(each).offsets(committed.get(each), bounds);
    }

    /// Returns all assigned or committed partitions, so that a stopped group shows its lag too.
    private Set<TopicPartition> partitions(Map<TopicPartition, Committed> committed) {
        var partitions = new TreeSet<>(committed.keySet());
        partitions.removeIf(each -> each.partition() >= running.partitions().getOrDefault(each.topic(), 0));
        for (Member each : group.members()) partitions.addAll(running.inputs(each.assignment()));
        return partitions;
    }

    private void offsets(Map<TopicPartition, Committed> committed, LogBounds log) {
        Set<TopicPartition> partitions = partitions(committed);
        if (partitions.isEmpty()) return;
        String format = column(Stream.of(name)) + " " + column(partitions.stream().map(TopicPartition::topic))
                + " %-10s " + (isVerbose ? "%-15s %-15s %-15s %-15s%n" : "%7$s%n");
        out.printf(format, "GROUP", "TOPIC", "PARTITION", "CURRENT-OFFSET", "LEADER-EPOCH", "LOG-END-OFFSET",
                "OFFSET-LAG");
        for (TopicPartition each : partitions) {
            Committed at = committed.get(each);
            out.printf(format, name, each.topic(), each.partition(), at == null ? "-" : at.offset(),
                    GroupTables.dash(at == null ? -1 : at.leaderEpoch()), log.ends.get(each),
                    log.ends.get(each) - (at == null ? log.starts.get(each) : at.offset()));
        }
    }
}
