package moldau.cli.topic;

import java.util.ArrayList;
import java.util.List;
import moldau.base.Amounts;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.cli.options.Arguments;
import moldau.cli.session.ClusterClients;
import moldau.cli.session.Session;
import moldau.cli.terminal.JsonObject;
import moldau.cli.terminal.Table;
import moldau.cli.terminal.Terminal;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.status.UndeletedTopic;
import moldau.wire.message.DescribeClusterResponse.DeletedTopic;
import moldau.wire.message.MetadataResponse;

/// `moldau topic undelete`, and the parts of `moldau topic delete` that concern recoverable deleted topics.
final class TopicUndelete {
    private static final String FREE_PERCENT = "moldau.topic.undelete.min.free.percent";

    private TopicUndelete() {}

    static int run(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, Session.grammar("moldau topic undelete [NAME] [--id ID] [-o json]")
                .value("--id", "topic id", "which of several deleted topics of this name (default: the last deleted)")
                .choice("-o,--output", "json", "without a name, list each deleted topic as one line of JSON"), words);
        if (given == null) return Exit.OK;
        if (given.words().isEmpty() && given.has("--id")) throw given.grammar().misused("a topic name is required");
        String name = given.words().isEmpty() ? null : given.onlyWord("the name of a topic");
        return Session.run(terminal, given, null, cluster -> {
            if (name == null) list(terminal, cluster, given.has("--output"));
            else undelete(terminal, cluster, name, given.get("--id", null));
            return Exit.OK;
        });
    }

    private static void list(Terminal terminal, ClusterClients cluster, boolean isJson) {
        var table = new Table("TOPIC", "PARTITIONS", "DELETED", "KEPT FOR", "ID");
        long nowMs = System.currentTimeMillis();
        for (DeletedTopic each : cluster.admin().trash().list()) {
            if (isJson) {
                terminal.out().println(new JsonObject().with("name", each.name()).with("id", each.topicId().toString())
                        .with("partitions", each.partitionCount()).with("deletedMs", each.deletedMs())
                        .with("keptUntilMs", each.keptUntilMs()));
            }
            table.row(each.name(), each.partitionCount(), span(nowMs - each.deletedMs()) + " ago",
                    span(each.keptUntilMs() - nowMs), each.topicId());
        }
        if (!isJson) table.print(terminal.out());
    }

    private static String span(long ms) {
        return Amounts.span(Math.max(0, ms));
    }

    private static void undelete(Terminal terminal, ClusterClients cluster, String name, String id) {
        List<DeletedTopic> kept = named(cluster, name).stream()
                .filter(each -> id == null || each.topicId().toString().equals(id)).toList();
        if (kept.isEmpty()) {
            throw Failure.of(Exit.NOT_FOUND, "M-2153 NOT_KEPT",
                    "no deleted topic '" + name + "'" + (id == null ? "" : " with id " + id) + " is kept")
                    .hint("deleted topics", "moldau topic undelete")
                    .hint("from a backup", "moldau restore LOCATION --topics " + name);
        }
        DeletedTopic chosen = kept.getLast();
        if (cluster.admin().topics().find(name) != null) {
            throw Failure.of(Exit.FAILED, "M-1036 TOPIC_ALREADY_EXISTS",
                    "another topic has the name '" + name + "' now")
                    .hint("delete it first", "moldau topic delete " + name)
                    .hint("then", "moldau topic undelete " + name + " --id " + chosen.topicId());
        }
        cluster.admin().trash().undelete(name, chosen.topicId());
        cluster.awaitMade(name);
        terminal.out().println("undeleted " + name + ", which was deleted "
                + span(System.currentTimeMillis() - chosen.deletedMs()) + " ago");
        if (kept.size() > 1) terminal.err().println("note: older topics of this name are kept too; choose with --id");
        UndeletedTopic.obstacle(cluster.admin(), name).ifPresent(obstacle ->
                terminal.err().println("note: " + obstacle + " (see `moldau topic describe " + name + "`)"));
    }

    /// The deleted topics of a name, the oldest deletion first.
    private static List<DeletedTopic> named(ClusterClients cluster, String name) {
        return cluster.admin().trash().list().stream().filter(each -> each.name().equals(name)).toList();
    }

    /// Tells the user if the deleted topic can be undeleted. It uses standard error, because scripts parse the output.
    static void tellIfKept(Terminal terminal, ClusterClients cluster, MetadataResponse.Topic deleted) {
        for (DeletedTopic each : named(cluster, deleted.name())) {
            if (!each.topicId().equals(deleted.topicId())) continue;
            String shortage = shortage(cluster.admin(), deleted);
            terminal.err().println(shortage != null ? "note: its data may be purged at once, because " + shortage
                    : "note: its data is kept for " + span(each.keptUntilMs() - each.deletedMs())
                    + " unless a disk fills; `moldau topic undelete " + each.name() + "` brings it back, and"
                    + " --purge deletes it for good");
        }
    }

    /// Describes a disk that is too full to retain the deleted topic, or returns null if none is found.
    private static String shortage(ClusterAdmin admin, MetadataResponse.Topic topic) {
        var brokers = topic.partitions().stream().flatMap(it -> it.replicaNodes().stream()).distinct().toList();
        var settings = admin.configs().describe(AdminConfigs.BROKER, brokers, List.of(FREE_PERCENT)).await();
        var logDirs = admin.logDirs().describe(settings.successes().keySet()).await();
        for (int broker : brokers) {
            try {
                int percent = settings.get(broker).stream()
                        .mapToInt(it -> Integer.parseInt(it.value())).findFirst().orElse(0);
                if (logDirs.get(broker).stream()
                        .anyMatch(it -> it.usableBytes() >= 0 && it.usableBytes() < it.totalBytes() / 100 * percent)) {
                    return "a disk of broker " + broker + " has less than " + percent + "% free";
                }
            } catch (Refused | Unreachable _) {
                // The check is optional. The topic is already deleted, and its owner may lack the permission to
                // describe brokers.
            }
        }
        return null;
    }

    /// Deletes a topic for good, with every deleted topic of its name.
    static int purge(Terminal terminal, Arguments given, ClusterClients cluster, String name) {
        var ids = new ArrayList<>(named(cluster, name).stream().map(DeletedTopic::topicId).toList());
        if (ids.isEmpty() || cluster.admin().topics().find(name) != null) ids.add(cluster.topic(name).topicId());
        String plan = "This will delete " + name + " for good, with all records"
                + (ids.size() > 1 ? " and all earlier topics of that name." : ".");
        if (!Session.isConfirmed(terminal, given, plan)) return Exit.FAILED;
        ids.forEach(id -> cluster.admin().trash().purge(name, id));
        terminal.out().println("deleted " + name + " for good");
        return Exit.OK;
    }
}
