package moldau.server.audit;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import moldau.base.audit.AuditEntry;
import moldau.base.audit.Outcome;

/// Keeps a client that retries in a loop from pushing everything else out of the audit log. Of failures that are
/// alike, the first few in each minute have entries, and the rest share one that says how many they were. The same
/// goes for commits from outside a group, which is how some consumers commit all day.
final class Repeats {
    static final int SINGLE_MAX = 10;
    static final long PERIOD_MS = 60_000;
    /// Further kinds of entries in one period are not counted together.
    private static final int KINDS_MAX = 1_000;
    private static final String COMMIT = "OffsetCommit";

    private static final class Seen {
        long count;
        Stamped last;
    }

    private final Map<Object, Seen> seen = new LinkedHashMap<>();
    private long periodEndMs = Long.MIN_VALUE;

    /// @return whether the entry is to be written by itself
    boolean admits(Stamped stamped) {
        Object kind = kind(stamped.entry());
        if (kind == null || seen.size() >= KINDS_MAX && !seen.containsKey(kind)) return true;
        Seen it = seen.computeIfAbsent(kind, _ -> new Seen());
        it.last = stamped;
        return ++it.count <= SINGLE_MAX;
    }

    /// @return null if the entry always stands alone
    private static Object kind(AuditEntry it) {
        if (it.operation().equals(COMMIT)) {
            return List.of(it.actor(), it.resource().name(), it.resource().details().getOrDefault("topic", ""),
                    it.outcome());
        }
        return it.outcome().status() == Outcome.Status.SUCCESS ? null : it;
    }

    /// Returns the entries that stand for several, if a period has ended.
    ///
    /// @param nowMs monotonic
    List<Stamped> due(long nowMs) {
        if (nowMs < periodEndMs) return List.of();
        periodEndMs = nowMs + PERIOD_MS;
        return drain();
    }

    List<Stamped> drain() {
        var all = new ArrayList<Stamped>();
        for (Seen each : seen.values()) {
            if (each.count <= SINGLE_MAX) continue;
            all.add(new Stamped(each.last.entry(), each.last.wallMs(), each.count - SINGLE_MAX));
        }
        seen.clear();
        return all;
    }
}
