package moldau.cli.mirror;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import moldau.base.Printable;
import moldau.cli.options.Arguments;
import moldau.cli.session.Session;
import moldau.cli.terminal.Durations;
import moldau.cli.terminal.Exit;
import moldau.cli.terminal.Failure;
import moldau.cli.terminal.Table;
import moldau.cli.terminal.Terminal;
import moldau.client.Admin;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.TransactionStates;
import moldau.client.Unreachable;
import moldau.status.MirrorStatus;
import moldau.wire.Errors;
import moldau.wire.mirror.MirrorDefinition;
import moldau.wire.mirror.MirrorPhase;
import moldau.wire.mirror.MirrorProgress;
import moldau.wire.mirror.MirrorReport;

/// `moldau mirror promote` and `failover`. They set the mirror's phase, and watch the brokers do the rest.
final class MirrorSwitch {
    static final String ACCEPT_LEFT_OUT = "--accept-left-out";

    private static final long LOOK_MS = 300;
    private static final long TELL_MS = 5_000;
    private static final long PAUSE_MS_MAX = 5_000;
    private static final long TIMEOUT_MS = 600_000;
    private static final int OBSTACLES_MAX = 5;

    private MirrorSwitch() {}

    static int promote(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, Session.grammar("moldau mirror promote NAME")
                .value("--still", "duration", "how long the source must stand still (default: 5s)")
                .flag(ACCEPT_LEFT_OUT, "promote although the status lists something as left out")
                .value("--timeout", "duration", "give up after this time, and keep mirroring (default: 10m)"), words);
        if (given == null) return Exit.OK;
        String name = given.onlyWord("the name of a mirror");
        long stillMs = given.has("--still") ? given.durationMs("--still") : MirrorDefinition.STILL_MS_DEFAULT;
        long timeoutMs = given.has("--timeout") ? given.durationMs("--timeout") : TIMEOUT_MS;
        return Session.run(terminal, given, null, cluster -> {
            MirrorStatus status = MirrorCommand.status(cluster.admin(), name);
            MirrorDefinition mirror = status.definition();
            if (!mirror.phase().isOver()) {
                cluster.admin().alterConfigs(Admin.BROKER, "", List.of(
                        set(name, MirrorDefinition.STILL_MS, Long.toString(stillMs)),
                        set(name, MirrorDefinition.ACCEPTS_LEFT_OUT, given.has(ACCEPT_LEFT_OUT) ? "true" : null),
                        set(name, MirrorDefinition.STATE, mirror.next(MirrorPhase.PROMOTING))));
                say(terminal, "promoting " + name + ". If you interrupt this command, the brokers go on. To cancel:"
                        + " moldau mirror resume " + name);
            }
            return await(terminal, cluster.admin(), status, timeoutMs);
        });
    }

    /// @param value null removes the field
    private static Admin.ConfigOp set(String mirror, String field, String value) {
        return new Admin.ConfigOp(
                MirrorDefinition.key(mirror, field), value == null ? Admin.ConfigOp.DELETE : Admin.ConfigOp.SET, value);
    }

    static int failOver(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, Session.grammar("moldau mirror failover NAME")
                .flag("-y,--yes", "do not ask for confirmation"), words);
        if (given == null) return Exit.OK;
        String name = given.onlyWord("the name of a mirror");
        return Session.run(terminal, given, null, cluster -> {
            Admin admin = cluster.admin();
            MirrorStatus status = MirrorCommand.status(admin, name);
            if (status.definition().phase().isOver()) return await(terminal, admin, status, TIMEOUT_MS);
            String plan = "This ends mirror " + name + " and makes its " + status.topics().size() + " topics writable."
                    + " Records that were not copied stay missing, and open transactions are aborted.";
            if (!Session.isConfirmed(terminal, given, plan)) return Exit.FAILED;
            // The pause fixes what the list below is about.
            MirrorStatus.move(admin, MirrorCommand.active(admin, name).definition(), MirrorPhase.PAUSED);
            status = awaitPause(admin, name);
            printRisks(terminal, admin, status);
            MirrorStatus.move(admin, status.definition(), MirrorPhase.CLOSING);
            return await(terminal, admin, status, TIMEOUT_MS);
        });
    }

    /// Gives the leaders a moment to end their fetches. Those that do not answer are not waited for.
    static MirrorStatus awaitPause(Admin admin, String name) {
        long deadlineMs = admin.links().nowMs() + PAUSE_MS_MAX;
        while (true) {
            MirrorStatus status = MirrorCommand.status(admin, name);
            boolean isStill = !status.definition().phase().copies() && status.partitions().stream().noneMatch(each ->
                    each.state() == MirrorProgress.State.COPYING || each.state() == MirrorProgress.State.WAITING);
            if (isStill || admin.links().nowMs() >= deadlineMs) return status;
            rest();
        }
    }

    private static void printRisks(Terminal terminal, Admin admin, MirrorStatus status) {
        var table = new Table("PARTITION", "COPIED UP TO", "MISSING AT LEAST", "SOURCE LAST HEARD");
        for (MirrorProgress each : status.partitions()) {
            boolean isHeard = each.heardMs() >= 0;
            table.row(each.name(), each.end(), isHeard ? Math.max(0, each.sourceEnd() - each.end()) : "?",
                    isHeard ? Durations.text(each.heardMs()) + " ago" : "?");
        }
        for (TopicPartition each : status.unknown()) table.row(each, "?", "?", "?");
        table.print(terminal.out());
        say(terminal, "Whatever was written to the source after it was last heard is missing too.");
        for (MirrorProgress each : status.partitions()) {
            if (each.stableEnd() < each.end()) printOpen(terminal, admin, each);
        }
        for (MirrorProgress each : status.stopped()) say(terminal, "stopped: " + each.name() + ": " + each.reason());
    }

    private static void printOpen(Terminal terminal, Admin admin, MirrorProgress partition) {
        String fate = " is aborted in " + partition.name() + ". It may be committed in other partitions.";
        try {
            for (var each : admin.transactions().producers(
                    new TopicPartition(partition.topic(), partition.partition()), TransactionStates.LEADER)) {
                if (each.currentTxnStartOffset() < 0) continue;
                say(terminal, "torn: the transaction of producer " + each.producerId() + " from offset "
                        + each.currentTxnStartOffset() + fate);
            }
        } catch (Refused | Unreachable _) {
            say(terminal, "torn: a transaction from offset " + partition.stableEnd() + fate);
        }
    }

    private static int await(Terminal terminal, Admin admin, MirrorStatus before, long timeoutMs) {
        String name = before.definition().name();
        long beganMs = admin.links().nowMs();
        long toldMs = beganMs;
        MirrorStatus last = before;
        for (MirrorStatus now = before; now.definition().phase() != MirrorPhase.PROMOTED; rest()) {
            now = look(admin, now);
            MirrorDefinition mirror = now.definition();
            // A broker that has taken over since the mirror stopped copying knows nothing of the source.
            if (now.notes().stream().anyMatch(each -> each.kind().isMissing())) last = now;
            // A broker that is behind may still show the mirror as it was before this command.
            if (mirror.version() > before.definition().version() && mirror.phase() != MirrorPhase.PROMOTING
                    && !mirror.phase().isOver()) {
                throw Failure.of(Exit.FAILED, MirrorCommand.FAILED, "the promotion was cancelled");
            }
            if (admin.links().nowMs() - beganMs >= timeoutMs && mirror.phase() != MirrorPhase.PROMOTED) {
                giveUp(admin, now);
            }
            if (admin.links().nowMs() - toldMs < TELL_MS || obstacles(now).isEmpty()) continue;
            toldMs = admin.links().nowMs();
            say(terminal, "waiting: " + obstacles(now));
        }
        for (MirrorReport.Note each : last.notes()) {
            if (each.kind().isMissing()) say(terminal, each.kind() + ": " + each.text());
        }
        say(terminal, "mirror " + name + " is promoted: its topics are writable here");
        say(terminal, "Nothing stops the source from accepting writes. Keep its applications stopped.");
        return Exit.OK;
    }

    /// A broker that restarts meanwhile must not end the command.
    private static MirrorStatus look(Admin admin, MirrorStatus last) {
        try {
            return MirrorCommand.status(admin, last.definition().name());
        } catch (Unreachable _) {
            return last;
        }
    }

    /// Returns if the mirror has just moved on, so that the next look can tell where to.
    private static void giveUp(Admin admin, MirrorStatus status) {
        String message = "the topics are not writable yet, and the brokers keep trying: ";
        if (!status.definition().phase().isOver()) {
            try {
                MirrorStatus.move(admin, status.definition(), MirrorPhase.RUNNING);
            } catch (Refused moved) {
                if (moved.code() == Errors.INVALID_CONFIG) return;
                throw moved;
            }
            message = "the promotion timed out, and the mirror keeps running: ";
        }
        throw Failure.of(Exit.FAILED, MirrorCommand.FAILED, message + Printable.escape(obstacles(status)))
                .hint("details", "moldau mirror status " + status.definition().name());
    }

    private static String obstacles(MirrorStatus status) {
        // What is left out needs the operator, so it comes first.
        return status.notes().stream().filter(each -> each.kind() != MirrorReport.Kind.NOT_COPIED)
                .filter(each -> !each.kind().isMissing() || !status.definition().acceptsLeftOut())
                .sorted(Comparator.comparing(each -> !each.kind().isMissing())).limit(OBSTACLES_MAX)
                .map(each -> (each.kind().isMissing() ? each.kind() + ": " : "") + each.text())
                .collect(Collectors.joining("; "));
    }

    private static void say(Terminal terminal, String line) {
        terminal.out().println(Printable.escape(line));
        terminal.out().flush();
    }

    private static void rest() {
        try {
            Thread.sleep(LOOK_MS);
        } catch (InterruptedException e) {
            throw Unreachable.interrupted();
        }
    }
}
