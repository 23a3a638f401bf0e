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

/// When warnings begin and end, and which of that this node is to tell. Every broker keeps track of all; a node tells
/// its own matters, and the broker in charge those of the cluster. No I/O.
final class OpenWarnings {
    /// A warning ends when its condition has not held for so long.
    static final long CALM_MS = 5 * 60_000;
    /// A broker in charge that was killed is taken for alive for a while. The next one tells what it missed then.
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
    private final List<Notice> untold = new ArrayList<>();
    private int inCharge = ClusterImage.NO_BROKER;

    /// @param open when the node ran last
    OpenWarnings(int node, List<Warning> open, long nowMs) {
        this.node = node;
        for (Warning each : open) tracked.put(each.id(), new Tracked(each, true, nowMs));
    }

    /// @return what this node is to tell
    List<Notice> next(Findings.Verdict verdict, int inChargeNow, long nowMs) {
        // Where it is not known who speaks, the one goes on who did.
        if (inChargeNow != ClusterImage.NO_BROKER) inCharge = inChargeNow;
        untold.removeIf(each -> nowMs - each.atMs() > HANDOVER_MS);
        for (Tracked each : tracked.values()) each.holds = false;
        for (Warning found : verdict.found()) {
            Tracked it = tracked.computeIfAbsent(found.id(), _ -> new Tracked(found.since(nowMs), false, nowMs));
            it.warning = found.since(it.warning.sinceMs());
            it.holds = true;
            it.heldMs = nowMs;
            if (it.isOpen || nowMs - it.warning.sinceMs() < WarningRule.of(found.rule()).holdMs()) continue;
            it.isOpen = true;
            untold.add(new Notice(it.warning, false, nowMs));
        }
        for (Tracked each : List.copyOf(tracked.values())) {
            if (each.holds) continue;
            if (verdict.isUnknown().test(each.warning)) each.heldMs = nowMs;
            else if (!each.isOpen || nowMs - each.heldMs >= CALM_MS) {
                tracked.remove(each.warning.id());
                if (each.isOpen) untold.add(new Notice(each.warning, true, nowMs));
            }
        }
        List<Notice> ours = untold.stream().filter(each -> isOurs(each.warning())).toList();
        untold.removeIf(each -> isOurs(each.warning()));
        return ours;
    }

    /// Whether this node is the one to tell of it.
    boolean isOurs(Warning warning) {
        return (warning.node() == Warning.CLUSTER ? inCharge : warning.node()) == node;
    }

    /// Those that have begun and not ended, the gravest first.
    List<Warning> open() {
        return tracked.values().stream().filter(each -> each.isOpen).map(each -> each.warning)
                .sorted(Comparator.comparing((Warning each) -> WarningRule.of(each.rule())).thenComparing(Warning::id))
                .toList();
    }

    Set<String> openIds() {
        return open().stream().map(Warning::id).collect(Collectors.toSet());
    }

    /// Those of them that were true at the last look: a page does not say what is about to be over.
    List<Warning> holding() {
        return open().stream().filter(each -> tracked.get(each.id()).holds).toList();
    }
}
