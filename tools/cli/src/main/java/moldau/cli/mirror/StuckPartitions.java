package moldau.cli.mirror;

import java.util.HashMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import moldau.cli.terminal.Terminal;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.TopicPartition;
import moldau.client.net.Wait;
import moldau.status.MirrorStatus;
import moldau.wire.mirror.MirrorProgress;

/// Finds the partitions of a mirror that wait without getting anywhere. What they lack looks like lag, but a promotion
/// would wait for it in vain.
final class StuckPartitions {
    /// A partition also waits while it is new, and during an election in either cluster.
    private static final long PATIENCE_MS = 10_000;
    private static final long POLL_MS = 250;

    private StuckPartitions() {}

    /// Watches the partitions that wait in `first`, and prints those that neither go on nor grow.
    ///
    /// @param isMeant selects the topics
    /// @return whether there are any
    static boolean report(Terminal terminal, ClusterAdmin admin, MirrorStatus first, Predicate<String> isMeant) {
        if (!first.definition().phase().copies()) return false;
        var stuck = new TreeMap<TopicPartition, String>();
        var ends = new HashMap<TopicPartition, Long>();
        first.unknown().forEach(each -> stuck.put(each, "its leader here has not reported"));
        for (MirrorProgress each : first.partitions()) {
            if (each.state() == MirrorProgress.State.WAITING) stuck.put(name(each), each.reason());
        }
        stuck.keySet().removeIf(each -> !isMeant.test(each.topic()));
        for (Wait wait = admin.waiting().upTo(PATIENCE_MS).every(POLL_MS); !stuck.isEmpty() && wait.again();) {
            for (MirrorProgress each : MirrorCommand.status(admin, first.definition().name()).partitions()) {
                boolean hasGrown = each.end() > ends.computeIfAbsent(name(each), _ -> each.end());
                boolean isHeld = each.state() == MirrorProgress.State.STOPPED
                        || each.state() == MirrorProgress.State.WAITING && !hasGrown;
                stuck.computeIfPresent(name(each), (_, _) -> isHeld ? each.reason() : null);
            }
        }
        stuck.forEach((partition, why) -> MirrorCommand.say(terminal, "stuck: " + partition + ": " + why));
        return !stuck.isEmpty();
    }

    private static TopicPartition name(MirrorProgress progress) {
        return new TopicPartition(progress.topic(), progress.partition());
    }
}
