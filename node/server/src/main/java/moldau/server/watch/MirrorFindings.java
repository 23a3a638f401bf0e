package moldau.server.watch;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import moldau.status.Warning;
import moldau.wire.mirror.MirrorProgress;
import moldau.wire.mirror.MirrorReport;

/// The warnings about the mirrored partitions that one node leads, and about the mirrors that it manages.
final class MirrorFindings {
    private static final long LATE_MS = 60_000;

    private MirrorFindings() {}

    /// Returns at most one warning of each rule for each mirror.
    static List<Warning> of(MirrorReport report, int node) {
        var found = new TreeMap<String, Warning>();
        for (MirrorProgress each : report.partitions()) {
            String where = each.name() + " on node " + node;
            if (each.state() == MirrorProgress.State.STOPPED) {
                add(found, WarningRule.MIRROR_STOPPED, each.mirror(), node, where + ": " + each.reason());
            } else if (each.state() == MirrorProgress.State.WAITING) {
                add(found, WarningRule.MIRROR_BEHIND, each.mirror(), node, where + " waits: " + each.reason() + '.');
            } else if (each.state() == MirrorProgress.State.COPYING && each.lagMs() > LATE_MS) {
                add(found, WarningRule.MIRROR_BEHIND, each.mirror(), node, where + " is " + each.lagMs() / 1_000
                        + " s behind" + (each.lag() < 0 ? "." : ", with a lag of " + each.lag() + " records."));
            }
        }
        for (MirrorReport.Note each : report.notes()) {
            if (each.kind() != MirrorReport.Kind.PROBLEM) continue;
            add(found, WarningRule.MIRROR_BEHIND, each.mirror(), node, "It has a problem: " + each.text() + '.');
        }
        return List.copyOf(found.values());
    }

    private static void add(Map<String, Warning> to, WarningRule rule, String mirror, int node, String detail) {
        String title = "Mirror " + mirror
                + (rule == WarningRule.MIRROR_STOPPED ? " has stopped a partition" : " is behind its source");
        var warning = new Warning(rule.word(), mirror, node, title, detail + " See moldau mirror status.", 0);
        to.putIfAbsent(warning.id(), warning);
    }
}
