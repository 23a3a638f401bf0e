package moldau.cli.group;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import moldau.base.failure.Exit;
import moldau.cli.options.Arguments;
import moldau.cli.session.Session;
import moldau.cli.terminal.Table;
import moldau.cli.terminal.Terminal;
import moldau.cli.topic.Span;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.status.OffsetPlan;
import moldau.status.OffsetPlan.Target;
import moldau.status.ResetScope;

/// `moldau group reset NAME`: sets or shifts a group's offsets, in all of its partitions or in some.
final class GroupReset {
    private GroupReset() {}

    static int run(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, Session.grammar("moldau group reset NAME --to offset | --by offsets"
                + " [--topic topic] [-p partition] [--dry-run | --yes]")
                .value("--to", "offset", "the new offset: start, end, 42, -10 (before the end), +5 (after the start),"
                        + " @-1h or @2026-11-01")
                .value("--shift-by,--by", "offsets",
                        "shift the committed offsets, such as by 1 or -100; transaction markers count too")
                .value("-t,--topic", "topic", "reset only this topic; can be repeated")
                .value("-p,--partition", "number,...", "reset only these partitions of one topic; can be repeated")
                .flag("--dry-run", "show what would change, and change nothing")
                .flag("-y,--yes", "do not ask for confirmation"), words);
        if (given == null) return Exit.OK;
        String name = given.onlyWord("the name of a group");
        Target target = target(given);
        var scope = new ResetScope(given.all("--topic"), partitionNumbers(given));
        return Session.run(terminal, given, null, cluster -> {
            OffsetPlan plan = plan(given, cluster.admin(), name, scope, target);
            print(terminal, plan);
            if (given.has("--dry-run")) return Exit.OK;
            String question = "This will set these offsets of group " + name;
            if (!Session.isConfirmed(terminal, given, question)) return Exit.FAILED;
            plan.apply();
            return Exit.OK;
        });
    }

    private static Target target(Arguments given) {
        given.exclude("--to", "--by");
        if (given.has("--by")) return new Target.Shift(given.number("--by", 0));
        if (!given.has("--to")) throw given.grammar().misused("--by or --to is required");
        Span span = Span.parse(given.get("--to", ""), System.currentTimeMillis(), given.grammar());
        if (span.to() != null) throw given.grammar().misused("--to takes one offset or time, not a range");
        return switch (span.from()) {
            case Span.Point.Start(long plus) -> new Target.AfterStart(plus);
            case Span.Point.End(long minus) -> new Target.BeforeEnd(minus);
            case Span.Point.At(long offset) -> new Target.Offset(offset);
            case Span.Point.Time(long ms) -> new Target.Time(ms);
        };
    }

    /// An empty value is refused, because an unset variable in a script must not reset all partitions.
    private static List<Integer> partitionNumbers(Arguments given) {
        var numbers = new ArrayList<Integer>();
        for (String list : given.all("--partition")) {
            for (String each : list.split(",", -1)) {
                if (!each.strip().matches("\\d{1,9}")) {
                    throw given.grammar().misused("--partition needs numbers such as 3 or 0,2, not '" + list + "'");
                }
                numbers.add(Integer.parseInt(each.strip()));
            }
        }
        return numbers;
    }

    private static OffsetPlan plan(Arguments given, ClusterAdmin admin, String name, ResetScope scope, Target target) {
        OffsetPlan plan = OffsetPlan.of(admin, name);
        Set<TopicPartition> partitions;
        try {
            partitions = scope.partitions(admin, plan.partitions(target), target);
        } catch (IllegalArgumentException e) {
            throw given.grammar().misused(e.getMessage());
        }
        if (!partitions.isEmpty()) return plan.move(partitions, target);
        // This fails with a better message if the group does not exist.
        if (!plan.isShared()) admin.groups().describe(name);
        throw given.grammar().misused("group '" + name + "' has no committed offsets: name a topic with --topic");
    }

    private static void print(Terminal terminal, OffsetPlan plan) {
        Map<TopicPartition, Long> now = plan.current();
        var table = new Table("TOPIC", "PARTITION", "CURRENT", "NEW");
        plan.planned().forEach((each, offset) ->
                table.row(each.topic(), each.partition(), now.containsKey(each) ? now.get(each) : "-", offset));
        table.print(terminal.out());
    }
}
