package moldau.cli.topic;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.function.Consumer;
import moldau.base.failure.Failure;
import moldau.cli.options.Arguments;
import moldau.cli.session.ClusterClients;
import moldau.cli.session.QueueReader;
import moldau.cli.session.Session;
import moldau.cli.terminal.Stopping;
import moldau.cli.terminal.Terminal;
import moldau.client.Received;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.consumer.AcknowledgeType;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.AdminShareOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.wire.Errors;

/// `moldau consume TOPIC... --share GROUP`: prints and acknowledges records as a member of a share group.
final class ConsumeQueue {
    private ConsumeQueue() {}

    /// Rejects options that do not apply to a share group, such as a partition, an offset or an isolation level.
    static void check(Arguments given, Wanted wanted, Span span) {
        given.exclude("--share", "--group", "--partition");
        if (wanted.pattern() != null) throw given.grammar().misused("a share group reads topics by name only");
        if (!span.equals(Span.BEGINNING) && !span.equals(Span.LATEST)) {
            throw given.grammar().misused("a share group continues where it stopped, so it takes no offset")
                    .hint("to move the group", "moldau group reset --help");
        }
        if (given.has("--committed")) {
            throw given.grammar().misused("the isolation level of a share group is a group setting").hint("to set it",
                    "kafka-configs.sh --alter --entity-type groups --entity-name " + given.get("--share", "")
                            + " --add-config share.isolation.level=read_committed");
        }
    }

    /// @param fromBeginning whether partitions in which the group has no start offset are read from the earliest one
    static void run(Terminal terminal, Arguments given, ClusterClients cluster, List<String> topics,
            boolean fromBeginning, Consumer<Received> print) {
        String group = given.get("--share", "");
        var partitions = cluster.admin().topics().allPartitions(topics);
        AdminShareOffsets shares = cluster.admin().shareOffsets();
        if (fromBeginning && !beginsAtEarliest(cluster.admin(), group)) begin(cluster.admin(), group, partitions);
        var settings = new HashMap<>(cluster.settings());
        Session.choose(settings, given, "--share", "group.id", group);
        long max = given.number("--max", Long.MAX_VALUE);
        try (Stopping stopping = Stopping.onSignal(); var reader = new QueueReader(terminal, settings, topics)) {
            while (reader.count() < max && !stopping.isAsked()) {
                boolean came = reader.read(max, job -> {
                    print.accept(job.record());
                    return AcknowledgeType.ACCEPT;
                });
                if (came || !given.has("--exit")) continue;
                if (shares.offsets(group, partitions).values().stream().allMatch(each -> each.lag() == 0)) return;
            }
        }
    }

    private static boolean beginsAtEarliest(ClusterAdmin admin, String group) {
        return admin.configs().ofEach(AdminConfigs.GROUP, List.of(group), List.of("share.auto.offset.reset"))
                .getOrDefault(group, List.of()).stream().anyMatch(each -> "earliest".equals(each.value()));
    }

    private static void begin(ClusterAdmin admin, String group, List<TopicPartition> partitions) {
        AdminShareOffsets shares = admin.shareOffsets();
        var fresh = new ArrayList<TopicPartition>();
        shares.offsets(group, partitions).forEach((each, standing) -> {
            if (standing.start() < 0) fresh.add(each);
        });
        if (fresh.isEmpty()) return;
        try {
            for (Refused each : shares.alter(group,
                    admin.offsets().at(fresh, AdminOffsets.EARLIEST)).values()) throw each;
        } catch (Refused refused) {
            if (refused.code() != Errors.NON_EMPTY_GROUP) throw refused;
            throw Failure.usage("share group " + group + " has members, so its settings decide where it starts reading "
                    + fresh)
                    .hint("to join them", "omit --from-beginning");
        }
    }
}
