package moldau.cli.mirror;

import static moldau.cli.mirror.MirrorCommand.say;

import java.util.List;
import java.util.TreeMap;
import moldau.base.Amounts;
import moldau.base.failure.Exit;
import moldau.cli.options.Arguments;
import moldau.cli.session.Session;
import moldau.cli.terminal.Table;
import moldau.cli.terminal.Terminal;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminTransactions;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.status.MirrorStatus;
import moldau.wire.mirror.MirrorPhase;
import moldau.wire.mirror.MirrorProgress;
import moldau.wire.mirror.MirrorReport;

/// `moldau mirror failover`: says what may be missing, and ends the mirror without a look at its source.
final class MirrorFailover {
    private MirrorFailover() {}

    static int run(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, Session.grammar("moldau mirror failover NAME [--dry-run | --yes]")
                .flag(MirrorCommand.DRY_RUN, "only list the changes, and what may be missing")
                .flag("-y,--yes", "do not ask for confirmation"), words);
        if (given == null) return Exit.OK;
        String name = given.onlyWord("the name of a mirror");
        return Session.run(terminal, given, null, cluster -> {
            ClusterAdmin admin = cluster.admin();
            MirrorStatus status = MirrorCommand.status(admin, name);
            if (given.has(MirrorCommand.DRY_RUN)) {
                MirrorCommand.printDryRun(terminal, ReleasePlan.of(admin, status));
                printRisks(terminal, admin, status);
                MirrorSwitch.printMissing(terminal, status);
                return Exit.OK;
            }
            if (!status.definition().phase().isOver()) {
                String plan = "This ends mirror " + name + " and makes its " + status.topics().size() + " topics"
                        + " writable. Records that were not copied stay missing, and open transactions are aborted.";
                if (!Session.isConfirmed(terminal, given, plan)) return Exit.FAILED;
                // Pause first, so that the offsets in the report below no longer change.
                MirrorStatus.move(admin, MirrorCommand.active(admin, name).definition(), MirrorPhase.PAUSED);
                status = MirrorSwitch.awaitPause(admin, name);
                printRisks(terminal, admin, status);
                MirrorStatus.move(admin, status.definition(), MirrorPhase.CLOSING);
            }
            MirrorSwitch.await(terminal, admin, status, MirrorSwitch.TIMEOUT_MS);
            say(terminal, MirrorSwitch.SOURCE_IS_WRITABLE);
            return Exit.OK;
        });
    }

    private static void printRisks(Terminal terminal, ClusterAdmin admin, MirrorStatus status) {
        var table = new Table("PARTITION", "COPIED UP TO", "MISSING AT LEAST", "SOURCE LAST HEARD");
        for (MirrorProgress each : status.partitions()) {
            boolean isHeard = each.heardMs() >= 0;
            table.row(each.name(), each.end(), isHeard ? Math.max(0, each.sourceEnd() - each.end()) : "?",
                    isHeard ? Amounts.span(each.heardMs()) + " ago" : "?");
        }
        for (TopicPartition each : status.unknown()) table.row(each, "?", "?", "?");
        table.print(terminal.out());
        say(terminal, "Whatever was written to the source after it was last heard is missing too.");
        MirrorListing.printSteps(terminal, status);
        printOpen(terminal, admin, status);
        for (MirrorProgress each : status.stopped()) say(terminal, "stopped: " + each.name() + ": " + each.reason());
        // Print the mirror's problems too, because a topic that it failed to create has no row in the partition table.
        for (MirrorReport.Note each : status.notes()) {
            if (each.kind() == MirrorReport.Kind.PROBLEM) say(terminal, each.kind() + ": " + each.text());
        }
    }

    private static void printOpen(Terminal terminal, ClusterAdmin admin, MirrorStatus status) {
        var open = new TreeMap<TopicPartition, Long>();
        for (MirrorProgress it : status.partitions()) {
            if (it.stableEnd() < it.end()) open.put(new TopicPartition(it.topic(), it.partition()), it.stableEnd());
        }
        var producers = admin.transactions().producers(open.keySet(), AdminTransactions.LEADER).await()
                .successes();
        open.forEach((partition, offset) -> {
            String fate = " is aborted in " + partition + ". It may be committed in other partitions.";
            if (!producers.containsKey(partition)) say(terminal, "torn: a transaction from offset " + offset + fate);
            for (var each : producers.getOrDefault(partition, List.of())) {
                if (each.currentTxnStartOffset() < 0) continue;
                say(terminal, "torn: the transaction of producer " + each.producerId() + " from offset "
                        + each.currentTxnStartOffset() + fate);
            }
        });
    }
}
