package moldau.cli.mirror;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;
import static moldau.cli.mirror.MirrorCommand.say;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.base.os.DurableFile;
import moldau.base.os.PrivateFiles;
import moldau.cli.options.Arguments;
import moldau.cli.session.Session;
import moldau.cli.terminal.Terminal;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.ConfigOp;
import moldau.client.engine.stored.FirstFetches;
import moldau.status.MirrorStatus;
import moldau.wire.batch.Batch;
import moldau.wire.mirror.MirrorDefinition;
import moldau.wire.mirror.MirrorPhase;
import moldau.wire.mirror.MirrorProgress;
import moldau.wire.mirror.TopicMirror;

/// `moldau mirror resume`: continues a paused mirror, and the partitions that have stopped.
final class MirrorResume {
    private MirrorResume() {}

    static int run(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, Session.grammar("moldau mirror resume NAME")
                .flag("--accept-loss", "continue partitions whose source has deleted records that were not copied")
                .value("--truncate", "directory", "continue partitions that have records which the source lacks:"
                        + " save those records in this directory, and remove them from the log")
                .flag(MirrorCommand.DRY_RUN, "only list the changes"), words);
        if (given == null) return Exit.OK;
        String name = given.onlyWord("the name of a mirror");
        return Session.run(terminal, given, null, cluster -> {
            ClusterAdmin admin = cluster.admin();
            MirrorStatus status = MirrorCommand.active(admin, name);
            List<GroupRewind> rewinds = GroupRewind.plan(admin, cuts(given, status));
            if (given.has(MirrorCommand.DRY_RUN)) return dryRun(terminal, given, status, rewinds);
            var records = new FirstFetches(admin, cuts(given, status));
            var accepted = new TreeMap<String, List<String>>();
            for (MirrorProgress each : status.stopped()) {
                if (skips(given, each)) say(terminal, "accepted for " + each.name() + ": " + each.reason());
                else if (truncates(given, each)) save(terminal, given, records, each);
                else continue;
                accepted.computeIfAbsent(each.topic(), _ -> new ArrayList<>()).add(
                        each.partition() + ":" + each.remedy());
            }
            // Rewind the groups first, because the truncation offsets can no longer be determined after the truncation.
            GroupRewind.commit(admin, rewinds);
            for (GroupRewind each : rewinds) each.changes().forEach(change -> say(terminal, change));
            var changes = new TreeMap<String, List<ConfigOp>>();
            accepted.forEach((topic, remedies) -> changes.put(topic,
                    List.of(new ConfigOp(TopicMirror.ACCEPTED, ConfigOp.SET, String.join(",", remedies)))));
            admin.configs().alter(AdminConfigs.TOPIC, changes, false).await().all();
            if (status.definition().phase() != MirrorPhase.RUNNING) {
                MirrorStatus.move(admin, status.definition(), MirrorPhase.RUNNING);
            }
            terminal.out().println("mirror " + name + " is running");
            return printStillStopped(terminal, given, status);
        });
    }

    private static boolean skips(Arguments given, MirrorProgress stopped) {
        return stopped.remedy().startsWith(MirrorProgress.SKIP) && given.has("--accept-loss");
    }

    private static boolean truncates(Arguments given, MirrorProgress stopped) {
        return stopped.remedy().startsWith(MirrorProgress.CUT) && given.has("--truncate");
    }

    private static long firstRemoved(MirrorProgress stopped) {
        return Long.parseLong(stopped.remedy().split(":")[1]);
    }

    private static Map<TopicPartition, Long> cuts(Arguments given, MirrorStatus status) {
        var cuts = new TreeMap<TopicPartition, Long>();
        for (MirrorProgress each : status.stopped()) {
            if (!truncates(given, each)) continue;
            cuts.put(new TopicPartition(each.topic(), each.partition()), firstRemoved(each));
        }
        return cuts;
    }

    private static int dryRun(Terminal terminal, Arguments given, MirrorStatus status, List<GroupRewind> rewinds) {
        var changes = new ArrayList<String>();
        for (MirrorProgress each : status.stopped()) {
            if (skips(given, each)) changes.add("accept for " + each.name() + ": " + each.reason());
            if (truncates(given, each)) {
                changes.add("save and remove offsets " + firstRemoved(each) + " to " + (each.end() - 1) + " of "
                        + each.name());
            }
        }
        rewinds.forEach(each -> changes.addAll(each.changes()));
        MirrorDefinition mirror = status.definition();
        if (mirror.phase() != MirrorPhase.RUNNING) {
            changes.add("resume mirror " + mirror.name() + ", which is " + mirror.phase());
        }
        MirrorCommand.printDryRun(terminal, changes);
        return printStillStopped(terminal, given, status);
    }

    private static int printStillStopped(Terminal terminal, Arguments given, MirrorStatus status) {
        List<MirrorProgress> left = status.stopped().stream()
                .filter(each -> !skips(given, each) && !truncates(given, each)).toList();
        MirrorListing.printStopped(terminal, status.definition().name(), left);
        return left.isEmpty() ? Exit.OK : Exit.FAILED;
    }

    private static void save(Terminal terminal, Arguments given, FirstFetches records, MirrorProgress stopped) {
        long from = firstRemoved(stopped);
        try {
            Path file = save(records, stopped, from, Path.of(given.get("--truncate", "")));
            terminal.out().println("saved " + stopped.name() + " from offset " + from + " in " + file);
        } catch (IOException e) {
            throw Failure.of(Exit.FAILED, MirrorCommand.FAILED,
                    "cannot save the records of " + stopped.name() + ", so nothing was truncated: " + e);
        }
    }

    /// Writes a log segment, which `kafka-dump-log.sh` reads. It never replaces what an earlier run has saved.
    private static Path save(FirstFetches records, MirrorProgress stopped, long from, Path directory)
            throws IOException {
        String segment = String.format(Locale.ROOT, "%020d.log", from);
        Path file = directory.resolve(stopped.name()).resolve(segment);
        for (int i = 2; Files.exists(file); i++) file = directory.resolve(stopped.name() + '.' + i).resolve(segment);
        DurableFile.PRIVATE.createDirectories(file.getParent());
        var cursor = records.between(new TopicPartition(stopped.topic(), stopped.partition()), from, stopped.end());
        try (FileChannel out = PrivateFiles.open(file, Set.of(CREATE_NEW, WRITE))) {
            for (Batch batch = cursor.get(); batch != null; batch = cursor.get()) {
                ByteBuffer bytes = batch.buffer().slice(batch.position(), batch.size());
                while (bytes.hasRemaining()) out.write(bytes);
            }
            out.force(true);
        }
        DurableFile.flushNames(file.getParent());
        return file;
    }
}
