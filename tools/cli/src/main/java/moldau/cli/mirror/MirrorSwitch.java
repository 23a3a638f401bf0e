package moldau.cli.mirror;

import static moldau.cli.mirror.MirrorCommand.say;

import java.util.Comparator;
import java.util.TreeSet;
import java.util.stream.Collectors;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.broker.mirror.MirrorNotes;
import moldau.cli.terminal.Terminal;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.net.Wait;
import moldau.status.MirrorStatus;
import moldau.wire.Errors;
import moldau.wire.mirror.MirrorDefinition;
import moldau.wire.mirror.MirrorPhase;
import moldau.wire.mirror.MirrorProgress;
import moldau.wire.mirror.MirrorReport;

/// Waits for the brokers to carry out a change of a mirror's phase, such as a pause or a promotion.
final class MirrorSwitch {
    static final long TIMEOUT_MS = 600_000;
    static final String SOURCE_IS_WRITABLE =
            "Nothing stops the source from accepting writes. Keep its applications stopped.";

    private static final long POLL_MS = 300;
    private static final long REPORT_MS = 5_000;
    private static final long PAUSE_MS_MAX = 5_000;
    private static final int OBSTACLES_MAX = 5;

    private MirrorSwitch() {}

    /// Gives the leaders a moment to end their fetches. Those that do not answer are not waited for.
    static MirrorStatus awaitPause(ClusterAdmin admin, String name) {
        Wait wait = admin.waiting().upTo(PAUSE_MS_MAX).every(POLL_MS);
        while (true) {
            MirrorStatus status = MirrorCommand.status(admin, name);
            boolean isStill = !status.definition().phase().copies() && status.partitions().stream().noneMatch(each ->
                    each.state() == MirrorProgress.State.COPYING || each.state() == MirrorProgress.State.WAITING);
            if (isStill || !wait.again()) return status;
        }
    }

    /// Waits until the mirror is promoted, and returns its status then.
    static MirrorStatus await(Terminal terminal, ClusterAdmin admin, MirrorStatus before, long timeoutMs) {
        String name = before.definition().name();
        Wait wait = admin.waiting().upTo(timeoutMs).every(POLL_MS);
        long reportedMs = 0;
        MirrorStatus last = before;
        MirrorStatus now = before;
        var topics = new TreeSet<>(before.topics());
        for (; now.definition().phase() != MirrorPhase.PROMOTED; wait.pause()) {
            now = pollStatus(admin, now);
            topics.addAll(now.topics());
            MirrorDefinition mirror = now.definition();
            // Keep the last report of missing items. A broker that takes over after copying has stopped cannot report
            // them.
            if (now.notes().stream().anyMatch(each -> each.kind().isMissing())) last = now;
            // Compare versions, because a broker with stale metadata may still show the phase from before this command.
            if (mirror.version() > before.definition().version() && mirror.phase() != MirrorPhase.PROMOTING
                    && !mirror.phase().isOver()) {
                throw Failure.of(Exit.FAILED, MirrorCommand.FAILED, "the promotion was cancelled");
            }
            if (wait.isOver() && mirror.phase() != MirrorPhase.PROMOTED) giveUp(admin, now);
            if (wait.elapsedMs() - reportedMs < REPORT_MS || mirror.phase() == MirrorPhase.PROMOTED) continue;
            reportedMs = wait.elapsedMs();
            say(terminal, "waiting: " + obstacles(now));
        }
        printMissing(terminal, last);
        if (!topics.isEmpty()) say(terminal, "topics: " + String.join(" ", topics));
        say(terminal, "mirror " + name + " is promoted: its topics are writable here");
        return now;
    }

    static void printMissing(Terminal terminal, MirrorStatus status) {
        for (MirrorReport.Note each : status.notes()) {
            if (each.kind().isMissing()) say(terminal, each.kind() + ": " + each.text());
        }
    }

    /// Polls the mirror's status. Keeps the last status if a broker is unreachable, so that a restart is tolerated.
    private static MirrorStatus pollStatus(ClusterAdmin admin, MirrorStatus last) {
        try {
            return MirrorCommand.status(admin, last.definition().name());
        } catch (Unreachable _) {
            return last;
        }
    }

    /// Fails with a timeout, and cancels the promotion if that is still possible. Returns normally if the phase has
    /// changed concurrently, so that the caller polls again.
    private static void giveUp(ClusterAdmin admin, MirrorStatus status) {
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
        throw Failure.of(Exit.FAILED, MirrorCommand.FAILED, message + MirrorCommand.printable(obstacles(status)))
                .hint("details", "moldau mirror status " + status.definition().name());
    }

    /// The brokers name what they wait for only after a round of requests, which a silent source makes long.
    private static String obstacles(MirrorStatus status) {
        String named = namedByBrokers(status);
        if (!named.isEmpty()) return named;
        if (!status.unknown().isEmpty()) {
            return "no leader has reported on "
                    + MirrorNotes.some(status.unknown().stream().map(TopicPartition::toString).toList());
        }
        if (status.definition().phase().isOver()) {
            return status.topics().isEmpty() ? "the controller has not ended the mirror yet"
                    : "the brokers have not released " + MirrorNotes.some(status.topics());
        }
        return "the brokers have not finished their comparison with the source at " + status.definition().sourceText()
                + (status.steps().isEmpty() ? "" : "; " + MirrorListing.behind(status));
    }

    private static String namedByBrokers(MirrorStatus status) {
        // Items that the mirror does not copy are listed first, because they need the operator's action.
        return status.notes().stream().filter(each -> each.kind() != MirrorReport.Kind.NOT_COPIED)
                .filter(each -> !each.kind().isMissing() || !status.definition().acceptsLeftOut())
                .sorted(Comparator.comparing(each -> !each.kind().isMissing())).limit(OBSTACLES_MAX)
                .map(each -> (each.kind().isMissing() ? each.kind() + ": " : "") + each.text())
                .collect(Collectors.joining("; "));
    }
}
