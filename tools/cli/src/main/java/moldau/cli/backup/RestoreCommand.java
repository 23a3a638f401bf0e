package moldau.cli.backup;

import java.time.DateTimeException;
import java.util.List;
import java.util.regex.Pattern;
import moldau.backup.Manifest;
import moldau.backup.Restore;
import moldau.backup.RestorePlan;
import moldau.base.Printable;
import moldau.cli.options.Arguments;
import moldau.cli.session.Session;
import moldau.cli.terminal.Exit;
import moldau.cli.terminal.Failure;
import moldau.cli.terminal.ProgressLine;
import moldau.cli.terminal.Terminal;
import moldau.cli.topic.Span;

/// `moldau restore LOCATION`.
public final class RestoreCommand {
    private RestoreCommand() {}

    public static int run(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, Location.options(Session.grammar(
                "moldau restore DIRECTORY|s3://BUCKET/PREFIX [--topics REGEX [--as NAME]] [--until TIME]"))
                .value("--topics", "regex", "restore only these topics and the groups' offsets in them")
                .value("--as", "name", "restore the only topic under this name")
                .value("--backup", "id", "the backup to restore (default: the newest)")
                .value("--until", "time", "restore the records up to a time, such as 2026-01-31T09:30:00Z or -2h")
                .value("-r,--replicas", "count", "the replication factor (default: as in the backup)")
                .value("-c,--set,--config", "key=value", "a topic setting that replaces the backup's; can be repeated")
                .flag("--skip-existing", "leave topics alone that exist, instead of stopping")
                .flag("--cluster-state", "restore settings, users, quotas and ACLs even into a cluster in use")
                .flag("--dry-run", "check the backup and the cluster, and only list the changes"), words);
        if (given == null) return Exit.OK;
        given.exclude("--backup", "--until");
        given.exclude("--topics", "--cluster-state");
        given.require("--as", "--topics");
        var options = new Restore.Options(given.get("--as", null),
                given.has("--replicas") ? given.small("--replicas", 1) : -1, given.pairs("--config"),
                given.has("--skip-existing"), given.has("--cluster-state"));
        if (given.has("--replicas") && options.replicas() < 1) throw given.grammar().misused("-r must be at least 1");
        return Location.use(terminal, given, false, store -> {
            Pattern topics = Location.topics(given);
            RestorePlan whole = given.has("--until") ? RestorePlan.until(store, untilMs(given), topics)
                    : given.has("--backup") ? RestorePlan.of(store, given.get("--backup", null))
                    : RestorePlan.newest(store, topics);
            RestorePlan plan = given.has("--topics") ? whole.only(topics) : whole;
            return Session.run(terminal, given, null, cluster -> {
                var restore = new Restore(cluster.admin(), store, plan, options, Location.notes(terminal));
                return given.has("--dry-run") ? dryRun(terminal, plan, restore) : restore(terminal, plan, restore);
            });
        });
    }

    private static long untilMs(Arguments given) {
        String text = given.get("--until", "");
        try {
            return Span.time(text.startsWith("@") ? text.substring(1) : text, System.currentTimeMillis());
        } catch (NumberFormatException | DateTimeException | ArithmeticException e) {
            throw given.grammar().misused(
                    "--until needs a time such as 2026-01-31T09:30:00Z or -2h, not '" + text + "'");
        }
    }

    private static long bytes(Restore restore) {
        return restore.topics().stream().mapToLong(Manifest.Topic::bytes).sum();
    }

    private static int dryRun(Terminal terminal, RestorePlan plan, Restore restore) {
        try (var line = new ProgressLine(terminal, bytes(restore))) {
            restore.verify(Location.progress(line));
        }
        terminal.out().println("would restore " + plan.source() + ": "
                + Location.count(restore.topics().size(), "topic") + access(plan, restore));
        restore.changes().forEach(each -> terminal.out().println("  " + Printable.escape(each)));
        return Exit.OK;
    }

    private static int restore(Terminal terminal, RestorePlan plan, Restore restore) {
        Restore.Report report;
        try (var line = new ProgressLine(terminal, 2 * bytes(restore))) {
            report = restore.run(Location.progress(line));
        }
        String done = Location.count(restore.topics().size(), "topic") + ", "
                + Location.count(report.groups(), "group");
        if (report.failures().isEmpty()) {
            terminal.out().println("restored " + plan.source() + ": " + done + access(plan, restore));
            return Exit.OK;
        }
        report.failures().forEach(each -> terminal.err().println(Printable.escape(each)));
        throw Failure.of(Exit.FAILED, "M-2152 BACKUP_REFUSED", "restored " + done + ", but not what is listed above");
    }

    private static String access(RestorePlan plan, Restore restore) {
        return restore.restoresClusterState() ? ", " + Location.access(plan.state()) : "";
    }
}
