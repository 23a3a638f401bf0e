package moldau.cli.backup;

import java.time.DateTimeException;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import moldau.backup.Manifest;
import moldau.backup.Restore;
import moldau.backup.RestorePlan;
import moldau.backup.StateOnlyRestore;
import moldau.base.Amounts;
import moldau.base.Printable;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.cli.options.Arguments;
import moldau.cli.session.Session;
import moldau.cli.terminal.ProgressLine;
import moldau.cli.terminal.Terminal;
import moldau.cli.topic.Span;
import moldau.client.engine.admin.ClusterAdmin;

/// `moldau restore LOCATION`.
public final class RestoreCommand {
    private static final String OFFSETS = "offsets";
    private static final String ACLS = "acls";

    private RestoreCommand() {}

    public static int run(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, Location.readerOptions(Session.grammar(
                "moldau restore DIRECTORY|s3://BUCKET/PREFIX [--topics REGEX [--as NAME]] [--until TIME]"))
                .value("--topics", "regex", "restore only these topics and the groups' offsets in them")
                .value("--as", "name", "restore the only topic under this name")
                .value("--backup", "id", "the backup to restore (default: the newest)")
                .value("--until", "time", "restore the records up to a time, such as 2026-01-31T09:30:00Z or -2h")
                .value("-r,--replicas", "count", "the replication factor (default: as in the backup)")
                .value("-c,--set,--config", "key=value", "a topic setting that replaces the backup's; can be repeated")
                .choice("--only", "offsets|acls", "restore no records, and only the groups' offsets or the ACLs")
                .value("--groups", "regex", "with --only offsets, restore those of these groups only")
                .flag("--skip-damaged", "leave out the records of damaged files, instead of stopping")
                .flag("--skip-existing", "leave topics alone that exist, instead of stopping")
                .flag("--cluster-state", "restore settings, users, quotas and ACLs even into a cluster in use")
                .flag("--dry-run", "check the backup and the cluster, and only list the changes"), words);
        if (given == null) return Exit.OK;
        given.exclude("--backup", "--until");
        given.exclude("--topics", "--cluster-state");
        given.require("--as", "--topics");
        String only = onlyPart(given);
        var options = new Restore.Options(given.get("--as", null),
                given.has("--replicas") ? given.small("--replicas", 1) : -1, given.pairs("--config"),
                given.has("--skip-existing"), given.has("--cluster-state"), given.has("--skip-damaged"));
        if (given.has("--replicas") && options.replicas() < 1) throw given.grammar().misused("-r must be at least 1");
        Long untilMs = given.has("--until") ? untilMs(given) : null;
        return Location.read(terminal, given, store -> {
            Pattern topics = Location.pattern(given, "--topics");
            RestorePlan whole = untilMs != null ? RestorePlan.until(store, untilMs, topics)
                    : given.has("--backup") ? RestorePlan.of(store, given.get("--backup", null))
                    : RestorePlan.newest(store, topics);
            RestorePlan plan = given.has("--topics") ? whole.only(topics) : whole;
            return Session.run(terminal, given, null, cluster -> {
                if (!given.has("--backup")) {
                    plan.checkCluster(store, cluster.admin().nodes().describe().clusterId(), Location.notes(terminal));
                }
                if (!only.isEmpty()) return restoreOnly(terminal, given, cluster.admin(), plan, only);
                var restore = new Restore(cluster.admin(), store, plan, options, Location.notes(terminal));
                return given.has("--dry-run") ? dryRun(terminal, plan, restore) : restore(terminal, plan, restore);
            });
        });
    }

    /// @return the part that `--only` names, or an empty text
    private static String onlyPart(Arguments given) {
        String only = given.get("--only", "").toLowerCase(Locale.ROOT);
        for (String each : List.of("--replicas", "--config", "--skip-damaged", "--skip-existing", "--cluster-state")) {
            given.exclude("--only", each);
        }
        if (only.equals(ACLS)) given.exclude("--only", "--topics");
        if (given.has("--groups") && !only.equals(OFFSETS)) {
            throw given.grammar().misused("--groups needs --only offsets");
        }
        return only;
    }

    private static int restoreOnly(Terminal terminal, Arguments given, ClusterAdmin admin, RestorePlan plan,
            String only) {
        Consumer<String> notes = Location.notes(terminal);
        StateOnlyRestore restore = only.equals(ACLS) ? StateOnlyRestore.ofAcls(admin, plan, notes)
                : StateOnlyRestore.ofOffsets(
                        admin, plan, given.get("--as", null), Location.pattern(given, "--groups"), notes);
        int count = restore.changes().size();
        String what = only.equals(ACLS) ? Amounts.many(count, "ACL")
                : "the offsets of " + Amounts.many(count, "group");
        if (given.has("--dry-run")) return list(terminal, plan, what, restore.changes());
        Restore.Report report = restore.run();
        return conclude(terminal, plan, report, report.failures().isEmpty() ? what : "the rest");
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
        String what = Amounts.many(restore.topics().size(), "topic") + access(plan, restore);
        return list(terminal, plan, what, restore.changes());
    }

    private static int list(Terminal terminal, RestorePlan plan, String what, List<String> changes) {
        terminal.out().println("would restore " + plan.source() + ": " + what);
        changes.forEach(each -> terminal.out().println("  " + Printable.escape(each)));
        return Exit.OK;
    }

    private static int restore(Terminal terminal, RestorePlan plan, Restore restore) {
        Restore.Report report;
        try (var line = new ProgressLine(terminal, 2 * bytes(restore))) {
            report = restore.run(Location.progress(line));
        }
        String done = Amounts.many(restore.topics().size(), "topic") + ", "
                + Amounts.many(report.groups(), "group");
        return conclude(terminal, plan, report, report.failures().isEmpty() ? done + access(plan, restore) : done);
    }

    private static int conclude(Terminal terminal, RestorePlan plan, Restore.Report report, String done) {
        if (report.failures().isEmpty()) {
            terminal.out().println("restored " + plan.source() + ": " + done);
            return Exit.OK;
        }
        report.failures().forEach(each -> terminal.err().println(Printable.escape(each)));
        throw Failure.of(Exit.FAILED, "M-2152 BACKUP_REFUSED", "restored " + done + ", but not what is listed above");
    }

    private static String access(RestorePlan plan, Restore restore) {
        return restore.restoresClusterState() ? ", " + Location.access(plan.state()) : "";
    }
}
