package moldau.cli.topic;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import moldau.base.failure.Exit;
import moldau.cli.options.Arguments;
import moldau.cli.session.ClusterClients;
import moldau.cli.session.Session;
import moldau.cli.terminal.Table;
import moldau.cli.terminal.Terminal;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ClusterAdmin;

/// `moldau topic trim NAME --before offset`: deletes a topic's oldest records with DeleteRecords.
final class TopicTrim {
    private TopicTrim() {}

    static int run(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, Session.grammar(
                "moldau topic trim NAME --before offset [-p partition] [--dry-run | --yes]")
                .value("--before", "offset", "the first offset to keep: 42, end, -10, @-7d or @2026-11-01")
                .value("-p,--partition", "number", "use only this partition")
                .flag("--dry-run", "show what would be deleted, and change nothing")
                .flag("-y,--yes", "do not ask for confirmation"), words);
        if (given == null) return Exit.OK;
        String name = given.onlyWord("the name of a topic");
        if (!given.has("--before")) throw given.grammar().misused("--before is required");
        Span span = Span.parse(given.get("--before", ""), System.currentTimeMillis(), given.grammar());
        if (span.to() != null) throw given.grammar().misused("--before takes one offset or time, not a range");
        return Session.run(terminal, given, name, cluster -> trim(terminal, given, cluster, name, span.from()));
    }

    private static int trim(Terminal terminal, Arguments given, ClusterClients cluster, String name, Span.Point point) {
        ClusterAdmin admin = cluster.admin();
        List<TopicPartition> partitions = given.has("--partition")
                ? List.of(new TopicPartition(name, given.integer("--partition", 0, 0)))
                : admin.topics().partitions(name);
        SortedMap<TopicPartition, Long> starts = admin.offsets().at(partitions, AdminOffsets.EARLIEST);
        SortedMap<TopicPartition, Long> ends = admin.offsets().at(partitions, AdminOffsets.LATEST);
        Map<TopicPartition, Long> before = new TreeMap<>(Span.offsets(terminal, admin, partitions, point));
        before.replaceAll((each, offset) -> Math.min(offset, ends.get(each)));
        before.entrySet().removeIf(each -> each.getValue() <= starts.get(each.getKey()));
        if (before.isEmpty()) {
            terminal.out().println("topic " + name + " has no records before that point");
            return Exit.OK;
        }
        var table = new Table("TOPIC", "PARTITION", "START", "NEW");
        before.forEach((each, offset) -> table.row(each.topic(), each.partition(), starts.get(each), offset));
        table.print(terminal.out());
        if (given.has("--dry-run")) return Exit.OK;
        if (!Session.isConfirmed(terminal, given,
                "This will delete the records before these offsets.")) return Exit.FAILED;
        admin.offsets().deleteRecords(before).await().all();
        return Exit.OK;
    }
}
