package moldau.cli.backup;

import java.util.HashMap;
import java.util.List;
import moldau.backup.Backup;
import moldau.backup.BackupFailure;
import moldau.backup.BackupStore;
import moldau.backup.Manifest;
import moldau.base.Amounts;
import moldau.base.Printable;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.cli.options.Arguments;
import moldau.cli.options.CommandNames;
import moldau.cli.options.Grammar;
import moldau.cli.session.Session;
import moldau.cli.terminal.JsonObject;
import moldau.cli.terminal.ProgressLine;
import moldau.cli.terminal.Table;
import moldau.cli.terminal.Terminal;
import moldau.client.engine.admin.ClusterAdmin;

/// `moldau backup VERB LOCATION`. Without a verb, it creates a backup.
public final class BackupCommand {
    private static final int THREADS = 4;

    private BackupCommand() {}

    public static int run(Terminal terminal, List<String> words) {
        String verb = words.isEmpty() ? "" : words.getFirst();
        List<String> rest = words.isEmpty() ? words : words.subList(1, words.size());
        return switch (verb) {
            case "create" -> create(terminal, rest);
            case "ls", "list" -> list(terminal, rest);
            case "verify" -> verify(terminal, rest);
            default -> {
                // A misspelt verb must not become a directory.
                if (verb.contains("/") || verb.startsWith("-")) yield create(terminal, words);
                throw CommandNames.unknownVerb("backup", verb);
            }
        };
    }

    private static int create(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, Location.options(Session.grammar(
                "moldau backup create DIRECTORY|s3://BUCKET/PREFIX [--topics REGEX] [--keep 7] [--full]"))
                .value("--topics", "regex", "back up only the topics whose whole name matches, and the schemas")
                .value("--keep", "count", "afterwards, keep only this many of the newest backups of these topics")
                .flag("--full", "copy all records again, instead of only the new ones")
                .flag(Location.ALLOW_UNENCRYPTED, "store credentials and protected records without a key"), words);
        if (given == null) return Exit.OK;
        var options = new Backup.Options(Location.pattern(given, "--topics"), given.has("--full"),
                given.has("--keep") ? given.integer("--keep", 1, 1) : 0, THREADS, false,
                given.has(Location.ALLOW_UNENCRYPTED));
        return Location.use(terminal, given, true, store -> Session.run(terminal, given, null, cluster -> {
            var settings = new HashMap<>(cluster.settings());
            settings.replace("client.id", "moldau", Backup.CLIENT_ID);
            try (ClusterAdmin admin = cluster.admin().openAnother(settings)) {
                var backup = new Backup(admin, store, options, Location.notes(terminal));
                Manifest done = BackupReport.around(backup, admin, store.toString(), Location.notes(terminal));
                Manifest.Summary it = done.summary();
                if (!it.isPartial()) done.coverage().omissions().forEach(Location.notes(terminal));
                if (given.has("--topics") && done.topics().stream().noneMatch(
                        each -> options.topics().matcher(each.name()).matches())) {
                    Location.notes(terminal).accept("No topic matches " + options.topics() + ".");
                }
                terminal.out().println("wrote backup " + it.id() + " to " + store + ": " + contents(done) + "; "
                        + ProgressLine.size(it.bytes()) + ", " + ProgressLine.size(it.newBytes()) + " of it new"
                        + encryption(it));
            }
            return Exit.OK;
        }));
    }

    private static String encryption(Manifest.Summary backup) {
        return backup.isEncrypted() ? "; " + Printable.escape(backup.protection()) : "";
    }

    private static String contents(Manifest manifest) {
        return Amounts.many(manifest.topics().size(), "topic") + ", "
                + Amounts.many(manifest.state().groups().size(), "group") + ", " + Location.access(manifest.state());
    }

    private static int list(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, Location.options(
                new Grammar("moldau backup ls DIRECTORY|s3://BUCKET/PREFIX [--backup ID] [-o json]").withHelp())
                .value("--backup", "id", "list the topics of this backup")
                .choice("-o,--output", "json", "print one line of JSON for each"), words);
        if (given == null) return Exit.OK;
        boolean isJson = given.has("--output");
        return Location.use(terminal, given, false, store -> {
            if (given.has("--backup")) listTopics(terminal, store.manifest(given.get("--backup", "")), isJson);
            else listBackups(terminal, store, given.has("--store-config"), isJson);
            return Exit.OK;
        });
    }

    private static void listBackups(Terminal terminal, BackupStore store, boolean mayHaveKeys, boolean isJson) {
        var table = new Table("BACKUP", "AGE", "TOOK", "TOPICS", "SIZE", "NEW", "CLUSTER", "KEY-PAIR");
        int unread = 0;
        for (String id : store.ids()) {
            Manifest.Summary it;
            try {
                it = store.summary(id);
            } catch (BackupFailure e) {
                Location.notes(terminal).accept(e.getMessage());
                // Whoever gives no keys does not expect to see encrypted backups.
                if (mayHaveKeys || e.kind() == BackupFailure.Kind.DAMAGED) unread++;
                continue;
            }
            if (isJson) {
                JsonObject line = new JsonObject().with("id", id).with("clusterId", it.clusterId())
                        .with("startedMs", it.startedMs()).with("finishedMs", it.finishedMs())
                        .with("topics", it.topicCount()).with("bytes", it.bytes()).with("newBytes", it.newBytes());
                if (it.isEncrypted()) line.with("keyPair", it.keyPair());
                terminal.out().println(line);
            }
            table.row(id, Amounts.span(Math.max(0, System.currentTimeMillis() - it.startedMs())),
                    Amounts.span(it.finishedMs() - it.startedMs()), it.topicCount(), ProgressLine.size(it.bytes()),
                    ProgressLine.size(it.newBytes()), Printable.escape(it.clusterId()),
                    it.isEncrypted() ? Printable.escape(it.keyPair()) : "-");
        }
        if (!isJson) table.print(terminal.out());
        if (unread == 0) return;
        throw Failure.of(Exit.FAILED, "M-2152 BACKUP_REFUSED",
                "the list lacks " + Amounts.many(unread, "backup") + " that cannot be read");
    }

    private static void listTopics(Terminal terminal, Manifest manifest, boolean isJson) {
        var table = new Table("TOPIC", "PARTITIONS", "OFFSETS", "SIZE");
        for (Manifest.Topic each : manifest.topics()) {
            long offsets = each.partitions().stream().mapToLong(it -> it.end() - it.start()).sum();
            if (isJson) {
                terminal.out().println(new JsonObject().with("name", each.name())
                        .with("partitions", each.partitions().size()).with("offsets", offsets)
                        .with("bytes", each.bytes()));
            }
            table.row(Printable.escape(each.name()), each.partitions().size(), offsets,
                    ProgressLine.size(each.bytes()));
        }
        if (!isJson) table.print(terminal.out());
    }

    private static int verify(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, Location.readerOptions(
                new Grammar("moldau backup verify DIRECTORY|s3://BUCKET/PREFIX [--backup ID]").withHelp())
                .value("--backup", "id", "the backup to check (default: the newest)"), words);
        if (given == null) return Exit.OK;
        return Location.read(terminal, given, store -> {
            Manifest manifest = store.manifest(given.get("--backup", null));
            try (var line = new ProgressLine(terminal, manifest.summary().bytes())) {
                store.verify(manifest.files(), Location.progress(line));
            }
            manifest.coverage().omissions().forEach(Location.notes(terminal));
            manifest.coverage().flaws().forEach(Location.notes(terminal));
            terminal.out().println("backup " + manifest.summary().id() + " is intact: " + contents(manifest) + "; "
                    + ProgressLine.size(manifest.summary().bytes()) + " in "
                    + Amounts.many(manifest.files().size(), "file") + encryption(manifest.summary()));
            return Exit.OK;
        });
    }
}
