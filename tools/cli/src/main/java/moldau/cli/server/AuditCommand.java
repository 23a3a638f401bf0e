package moldau.cli.server;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import moldau.base.Printable;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.broker.config.AuditSettings;
import moldau.cli.local.NodeFolders;
import moldau.cli.options.Arguments;
import moldau.cli.options.Grammar;
import moldau.cli.session.Session;
import moldau.cli.terminal.Table;
import moldau.cli.terminal.Terminal;
import moldau.server.audit.AuditFiles;
import moldau.server.audit.AuditLine;
import moldau.server.audit.AuditReader;
import moldau.wire.acl.PrincipalName;

/// `moldau audit --user bob --since -1d`: the entries of audit logs. It reads their files, so it needs no running node,
/// and no Kafka user can read the log through it.
public final class AuditCommand {
    private static final int ROWS = 100;
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss");

    private AuditCommand() {}

    public static int run(Terminal terminal, List<String> words) {
        Grammar grammar = new Grammar("moldau audit [--user NAME] [--resource NAME] [--since -1h] [--until TIME]")
                .value("--user", "name", "show only this user, such as bob or User:bob; node is the node itself")
                .value("--resource", "name", "show only this topic, group or other resource, such as orders,"
                        + " topic:orders or 'orders*'")
                .value("--since", "time", "the start time, such as 03:00, -8h or 2026-11-01T03:00")
                .value("--until", "time", "the end time")
                .flag("--changes", "show only changes")
                .flag("--failed", "show only what did not succeed")
                .value("-n,--lines", "count", "show only the last entries (default: 100, and all with -o json)")
                .flag("--utc", "read and show times in UTC instead of the local time zone")
                .value("-c,--config", "FILE", "the node's configuration file, if it was not started in this directory")
                .value("--dir", "DIR", "instead of -c, a directory with audit logs; repeat it to merge several")
                .choice("-o,--output", "json", "print the entries as they are stored")
                .withHelp();
        Arguments given = Session.read(terminal, grammar, words);
        if (given == null) return Exit.OK;
        given.exclude("--config", "--dir");
        ZoneId zone = given.has("--utc") ? ZoneOffset.UTC : ZoneId.systemDefault();
        long sinceMs = given.has("--since") ? time(given, "--since", zone) : Long.MIN_VALUE;
        Predicate<AuditLine> wanted = filter(given, sinceMs, zone);
        boolean isJson = given.has("--output");
        boolean streams = isJson && !given.has("--lines");
        int rows = given.integer("--lines", ROWS, 1);
        var last = new ArrayDeque<AuditLine>();
        long found = 0;
        long lost = 0;
        var gaps = new ArrayList<String>();
        List<Path> dirs = dirs(given, terminal.environment());
        try (var reader = new AuditReader(dirs)) {
            for (AuditLine each = reader.next(); each != null; each = reader.next()) {
                // Lost audit entries are reported by a later entry, so reports after --until count too.
                if (each.timeMs() >= sinceMs) lost += each.lost();
                if (!wanted.test(each)) continue;
                found++;
                if (streams) terminal.out().println(each.text());
                else last.add(each);
                if (last.size() > rows) last.remove();
            }
            if (found == 0 || given.has("--since")) gaps.addAll(lateBeginnings(reader, sinceMs, zone));
            gaps.addAll(unread(reader, dirs));
        } catch (AccessDeniedException e) {
            throw Failure.of(Exit.DENIED, "M-2031 NOT_PERMITTED", "you have no permission to read " + e.getFile())
                    .hint("as its owner", "run the same command with sudo");
        } catch (IOException e) {
            throw noLog("the audit log cannot be read: " + AuditFiles.why(e));
        }
        if (isJson) last.forEach(each -> terminal.out().println(each.text()));
        else if (found > 0) table(last, zone).print(terminal.out());
        terminal.out().flush();
        if (found == 0) terminal.err().println("No entry matches.");
        gaps.forEach(terminal.err()::println);
        if (lost > 0) terminal.err().println(lost + " entries were lost. To see when, search for --resource "
                + "'audit-log:*'.");
        if (found > rows && !given.has("--lines") && !isJson) {
            terminal.err().println("These are the last " + rows + " of " + found + " entries. To see more, add -n.");
        }
        return Exit.OK;
    }

    /// Returns warnings for nodes whose audit log does not cover the whole period. Rotation deletes old entries, and
    /// their absence must not suggest that nothing happened.
    private static List<String> lateBeginnings(AuditReader reader, long sinceMs, ZoneId zone) {
        var notes = new ArrayList<String>();
        reader.beginsMs().forEach((node, beginMs) -> {
            long wholeMs = reader.wholeFromMs().getOrDefault(node, beginMs);
            if (beginMs > sinceMs) notes.add("Node " + node + " has no entries before " + time(beginMs, zone) + ".");
            if (wholeMs > Math.max(beginMs, sinceMs)) {
                notes.add("Node " + node + " has kept only the changes before " + time(wholeMs, zone) + ".");
            }
        });
        return notes;
    }

    private static String time(long ms, ZoneId zone) {
        return TIME.format(Instant.ofEpochMilli(ms).atZone(zone));
    }

    private static List<String> unread(AuditReader reader, List<Path> dirs) throws IOException {
        var notes = new ArrayList<String>();
        for (Path dir : dirs) {
            for (Path each : AuditFiles.renamed(dir)) {
                notes.add(Printable.escape(each.toString()) + " was not searched, because its name is not"
                        + " audit-NODE.NUMBER.jsonl.");
            }
        }
        if (reader.damaged() > 0) notes.add("Lines that are not entries: " + reader.damaged() + ".");
        return notes;
    }

    private static Predicate<AuditLine> filter(Arguments given, long sinceMs, ZoneId zone) {
        long untilMs = given.has("--until") ? time(given, "--until", zone) : Long.MAX_VALUE;
        if (sinceMs >= untilMs) throw given.grammar().misused("--since must be before --until");
        List<String> users = given.all("--user");
        List<String> resources = given.all("--resource");
        boolean onlyChanges = given.has("--changes");
        boolean onlyFailed = given.has("--failed");
        return it -> it.timeMs() >= sinceMs && it.timeMs() < untilMs
                && (!onlyChanges || it.isChange()) && (!onlyFailed || !it.isSuccess())
                && (users.isEmpty() || users.stream().anyMatch(each -> isBy(it, each)))
                && (resources.isEmpty() || resources.stream().anyMatch(each -> isAbout(it, each)));
    }

    private static boolean isBy(AuditLine line, String user) {
        return PrincipalName.isMeant(line.user(), user);
    }

    /// An entry about a group's offsets is also about their topic, and one about an ACL also about its resource.
    private static boolean isAbout(AuditLine line, String wanted) {
        return line.resources().stream().anyMatch(each -> matches(each.name(), wanted)
                || matches(each.type() + ":" + each.name(), wanted) && wanted.contains(":"));
    }

    private static boolean matches(String name, String wanted) {
        return name.equals(wanted) || wanted.endsWith("*") && name.startsWith(wanted.substring(0, wanted.length() - 1));
    }

    private static long time(Arguments given, String option, ZoneId zone) {
        long ms = HistoryCommand.time(given.get(option, ""), System.currentTimeMillis(), zone);
        if (ms >= 0) return ms;
        throw given.grammar().misused(option + " must be a time such as 03:00, -8h, 2026-11-01 or 2026-11-01T03:00");
    }

    private static List<Path> dirs(Arguments given, Map<String, String> environment) {
        if (given.has("--dir")) return given.all("--dir").stream().map(Path::of).toList();
        Arguments node = NodeOptions.grammar("moldau audit")
                .read(given.has("-c") ? List.of("-c", given.get("-c", "")) : List.of());
        Path secure = Path.of(NodeFolders.SECURE, "server.properties");
        String file = !given.has("-c") && Files.exists(secure) ? secure.toString()
                : NodeOptions.serviceFile(node, environment);
        String dir = (file != null ? NodeOptions.read(node, file, environment) : NodeOptions.read(node, environment))
                .settings().get(AuditSettings.DIR);
        if (!dir.isEmpty()) return List.of(Path.of(dir));
        throw noLog("the node's settings name no audit log")
                .hint("turn it on", "set " + AuditSettings.DIR.key() + ", and restart the node");
    }

    private static Failure noLog(String message) {
        return Failure.of(Exit.NOT_FOUND, "M-2003 NO_SUCH_FILE", message)
                .hint("another node", "add -c server.properties, or --dir DIR");
    }

    /// Formats the service and client of an entry. A browser's user agent is omitted, because it is too long.
    private static String through(AuditLine line) {
        String client = line.get("actor", "app_name");
        boolean isShown = !client.isEmpty() && List.of("kafka", "node").contains(line.service());
        return isShown ? line.service() + " (" + client + ")" : line.service();
    }

    private static Table table(Iterable<AuditLine> lines, ZoneId zone) {
        var table = new Table("TIME", "USER", "FROM", "THROUGH", "OPERATION", "RESOURCE", "OUTCOME", "DETAILS");
        for (AuditLine it : lines) {
            table.row(TIME.format(Instant.ofEpochMilli(it.timeMs()).atZone(zone)), it.user(), it.from(), through(it),
                    it.operation(), it.resources().isEmpty() ? "-"
                            : it.resources().getFirst().type() + ":" + it.resources().getFirst().name(),
                    it.outcome(), it.details());
        }
        return table;
    }
}
