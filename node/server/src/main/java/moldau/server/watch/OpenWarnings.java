package moldau.server.watch;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import moldau.state.cluster.ClusterImage;
import moldau.status.Warning;

/// Tracks when warnings begin and end, and decides which notices this node sends. Every broker tracks all warnings.
/// Each node sends those about itself, and [ClusterImage#brokerInCharge] sends those about the cluster. No I/O.
final class OpenWarnings {
    /// A warning ends when its condition has not held for so long.
    static final long CALM_MS = 5 * 60_000;
    /// How long unsent notices are kept. If the broker in charge dies, it counts as alive for a while, and its
    /// successor then sends the notices of that time.
    private static final long HANDOVER_MS = 30_000;

    private static final class Tracked {
        Warning warning;
        boolean isOpen;
        boolean holds;
        long heldMs;

        Tracked(Warning warning, boolean isOpen, long heldMs) {
            this.warning = warning;
            this.isOpen = isOpen;
            this.heldMs = heldMs;
        }
    }

    private final int node;
    private final Map<String, Tracked> tracked = new HashMap<>();
    private final List<Notice> unsent = new ArrayList<>();
    private int inCharge = ClusterImage.NO_BROKER;

    /// @param open the warnings that were active when the node last ran
    OpenWarnings(int node, List<Warning> open, long nowMs) {
        this.node = node;
        for (Warning each : open) tracked.put(each.id(), new Tracked(each, true, nowMs));
    }

    /// @return the notices that this node must send
    List<Notice> next(Findings.Verdict verdict, int inChargeNow, long nowMs) {
        // If the broker in charge is unknown, the previous one keeps sending the cluster's warnings.
        if (inChargeNow != ClusterImage.NO_BROKER) inCharge = inChargeNow;
        unsent.removeIf(each -> nowMs - each.atMs() > HANDOVER_MS);
        for (Tracked each : tracked.values()) each.holds &= mayStillHold(each.warning, verdict);
        for (Warning found : verdict.found()) {
            Tracked it = tracked.computeIfAbsent(found.id(), _ -> new Tracked(found.since(nowMs), false, nowMs));
            it.warning = found.since(it.warning.sinceMs());
            it.holds = true;
            it.heldMs = nowMs;
            if (it.isOpen || nowMs - it.warning.sinceMs() < WarningRule.of(found.rule()).holdMs()) continue;
            it.isOpen = true;
            unsent.add(new Notice(it.warning, false, nowMs));
        }
        for (Tracked each : List.copyOf(tracked.values())) {
            if (verdict.isUnknown().test(each.warning)) each.heldMs = nowMs;
            else if (!each.holds && (!each.isOpen || nowMs - each.heldMs >= CALM_MS)) {
                tracked.remove(each.warning.id());
                if (each.isOpen) unsent.add(new Notice(each.warning, true, nowMs));
            }
        }
        List<Notice> ours = unsent.stream().filter(each -> isOurs(each.warning())).toList();
        unsent.removeIf(each -> isOurs(each.warning()));
        return ours;
    }

    /// Of a disk, only the trend can be unknown. It is known to have room then, and must not be shown as full.
    private static boolean mayStillHold(Warning warning, Findings.Verdict verdict) {
        return WarningRule.of(warning.rule()) != WarningRule.DISK_FILLS && verdict.isUnknown().test(warning);
    }

    /// Whether this node is responsible for reporting the warning.
    boolean isOurs(Warning warning) {
        return (warning.node() == Warning.CLUSTER ? inCharge : warning.node()) == node;
    }

    /// The active warnings, the most severe first.
    List<Warning> open() {
        return tracked.values().stream().filter(each -> each.isOpen).map(each -> each.warning)
                .sorted(Comparator.comparing((Warning each) -> WarningRule.of(each.rule())).thenComparing(Warning::id))
                .toList();
    }

    Set<String> openIds() {
        return open().stream().map(Warning::id).collect(Collectors.toSet());
    }

    /// The active warnings whose condition held at the latest check that could tell. The console hides those that are
    /// about to be resolved.
    List<Warning> holding() {
        return open().stream().filter(each -> tracked.get(each.id()).holds).toList();
    }
}
