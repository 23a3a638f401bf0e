package moldau.cli.group;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import moldau.base.Amounts;
import moldau.base.Printable;
import moldau.base.failure.Exit;
import moldau.cli.options.Arguments;
import moldau.cli.session.Session;
import moldau.cli.terminal.ShellWords;
import moldau.cli.terminal.Terminal;
import moldau.client.TopicPartition;
import moldau.records.json.PlainJson;
import moldau.status.explain.GroupExplanation;
import moldau.status.explain.GroupSampler;
import moldau.status.explain.LagFinding;
import moldau.wire.observer.EventText;

/// `moldau group explain NAME`: watches a group for ten seconds or longer, and says why it does not move.
final class GroupExplain {

    private static final int EVENTS_MAX = 10;

    private GroupExplain() {}

    static int run(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, Session.grammar("moldau group explain NAME [-o json]")
                .choice("-o,--output", "json", "print one line of JSON, with all kept events"), words);
        if (given == null) return Exit.OK;
        String name = given.onlyWord("the name of a group");
        return Session.run(terminal, given, null, cluster -> {
            cluster.prefer("auto.offset.reset", "earliest");
            if (terminal.outIsPerson()) {
                terminal.err().println("Watching the group for " + Amounts.span(GroupSampler.WINDOW_MS) + "...");
            }
            GroupExplanation found = new GroupSampler(name, cluster::recordTimes).explain(cluster.admin(), () -> {
                if (terminal.outIsPerson()) {
                    terminal.err().println("Waiting for its next commit, for up to "
                            + Amounts.span(GroupSampler.WINDOW_MS_MAX) + " in all...");
                }
            });
            if (given.has("-o")) terminal.out().println(PlainJson.write(found.json()));
            else print(found, terminal);
            return Exit.OK;
        });
    }

    private static void print(GroupExplanation found, Terminal terminal) {
        PrintStream out = terminal.out();
        out.println(Printable.escape(found.group()) + ": " + found.summary());
        for (LagFinding each : found.findings()) {
            var lines = new ArrayList<>(List.of("evidence:  " + each.evidence()));
            if (each.member() != null) lines.add("member:    " + Printable.escape(each.member()));
            lines.add("next step: " + each.nextStep());
            if (each.offset() >= 0) {
                TopicPartition at = each.partitions().getFirst();
                lines.add("record:    " + ShellWords.moldau(terminal) + " consume -p " + at.partition() + " -o "
                        + each.offset() + " -n 1 " + (at.topic().startsWith("-") ? "-- " : "") + at.topic());
            }
            section(out, each.cause().title(), lines);
        }
        section(out, "Seen", found.facts());
        section(out, "Not checked", found.skipped());
        section(out, "Latest events", found.events().reversed().stream().limit(EVENTS_MAX)
                .map(each -> Amounts.span(each.ageMs()) + " ago: " + EventText.of(each)).toList());
    }

    private static void section(PrintStream out, String title, List<String> lines) {
        if (lines.isEmpty()) return;
        out.println();
        out.println(title);
        for (String each : lines) out.println("  " + each);
    }
}
