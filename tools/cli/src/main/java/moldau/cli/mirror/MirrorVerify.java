package moldau.cli.mirror;

import static moldau.cli.mirror.MirrorCommand.say;

import java.util.List;
import java.util.function.Predicate;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.cli.mirror.RecordComparison.Verdict;
import moldau.cli.options.Arguments;
import moldau.cli.session.Session;
import moldau.cli.terminal.Table;
import moldau.cli.terminal.Terminal;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.status.MirrorStatus;
import moldau.wire.mirror.MirrorProgress;

/// `moldau mirror verify`: prints a [MirrorComparison].
final class MirrorVerify {
    private MirrorVerify() {}

    static int run(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, SourceOptions.grammar("moldau mirror verify NAME [--topic TOPIC]")
                .value("--topic", "name", "compare only the records of this topic; can be repeated")
                .value(MirrorComparison.SCHEMAS_FROM, "url", MirrorComparison.SCHEMAS_FROM_HELP)
                .flag(MirrorPromote.ACCEPT_LEFT_OUT, "succeed if the records agree, whatever is left out"), words);
        if (given == null) return Exit.OK;
        String name = given.onlyWord("the name of a mirror");
        return SourceOptions.atTarget(terminal, given, cluster -> {
            ClusterAdmin target = cluster.admin();
            MirrorStatus status = MirrorCommand.status(target, name);
            try (ClusterAdmin source = SourceOptions.open(target, status.definition(), SourceOptions.client(given))) {
                var comparison = new MirrorComparison(terminal, source, target, given, true);
                MirrorComparison.Outcome outcome = given.has("--topic")
                        ? comparison.only(status, given.all("--topic")) : comparison.everything(status);
                int exit = print(terminal, outcome, given.has(MirrorPromote.ACCEPT_LEFT_OUT));
                // What a stopped partition lacks looks like lag, but will never be copied.
                Predicate<String> isMeant = topic -> !given.has("--topic") || given.all("--topic").contains(topic);
                MirrorStatus after = MirrorCommand.status(target, name);
                List<MirrorProgress> stopped = after.stopped().stream().filter(it -> isMeant.test(it.topic())).toList();
                MirrorListing.printStopped(terminal, name, stopped);
                boolean isStuck = StuckPartitions.report(terminal, target, after, isMeant);
                return stopped.isEmpty() && !isStuck ? exit : Exit.FAILED;
            }
        });
    }

    private static int print(Terminal terminal, MirrorComparison.Outcome outcome, boolean acceptsLeftOut) {
        if (outcome == null || outcome.records().isEmpty() && outcome.rest().isComplete()) {
            throw Failure.of(Exit.NOT_FOUND, MirrorCommand.FAILED, "the mirror has no such topic to compare");
        }
        var table = new Table("PARTITION", "OFFSETS", "EQUAL", "RESULT");
        for (var each : outcome.records()) table.row(each.name(), each.offsets(), each.equal(), each.text());
        table.print(terminal.out());
        say(terminal, outcome.summary());
        PlanFindings rest = outcome.rest();
        for (String each : rest.lines()) say(terminal, each);
        if (!rest.changes().isEmpty()) {
            say(terminal, "not copied yet: " + rest.changes().size() + " changes, which promote --dry-run lists");
        }
        boolean agrees = outcome.with(Verdict.EQUAL).size() == outcome.records().size()
                && !outcome.hasComparedNothing();
        return agrees && (rest.isComplete() || acceptsLeftOut) ? Exit.OK : Exit.FAILED;
    }
}
