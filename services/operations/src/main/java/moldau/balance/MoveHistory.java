package moldau.balance;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import moldau.balance.PastMove.Outcome;
import moldau.balance.plan.ClusterLayout;
import moldau.balance.plan.MoveReason;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminConfigs;

/// The moves that have ended. The newest are stored in a setting of all brokers, so that a balancer that has restarted,
/// or runs in another broker, undoes neither its predecessor's work nor an operator's. All times are by the wall clock.
public final class MoveHistory {
    public static final String SETTING = "moldau.balance.history";

    /// Every change writes the whole value to the metadata log. This is room for about 300 moves.
    private static final int CHARS_MAX = 16_000;
    /// The most leader changes that the history stores. Hundreds may happen at once, and must not evict the moves that
    /// copied data.
    private static final int WITHOUT_COPY_MAX = 50;
    private static final long SAVE_MS = 10_000;
    private static final long NO_RETURN_MS = 24 * 3_600_000;

    /// The moves of the last day, also those for which the setting has no room.
    private final TreeSet<PastMove> recent = new TreeSet<>();
    private final TreeSet<PastMove> unsaved = new TreeSet<>();
    /// When each broker last arrived as a new one.
    private final Map<Integer, Long> newSinceMs = new HashMap<>();
    private List<PastMove> stored = List.of();
    private String storedText;
    private boolean isHidden;
    private long nowMs;
    private long savedMs;

    void see(ClusterLayout layout, long wallMs) {
        nowMs = wallMs;
        String text = layout.clusterSettings().get(SETTING);
        isHidden = text == null && layout.clusterSettings().containsKey(SETTING);
        if (!isHidden && !Objects.equals(text, storedText)) {
            storedText = text;
            stored = PastMove.parseAll(text);
            stored.forEach(unsaved::remove);
            recent.addAll(stored);
        }
        recent.removeIf(each -> ageMs(each.atMs()) > NO_RETURN_MS);
        newSinceMs.values().removeIf(each -> ageMs(each) > NO_RETURN_MS);
    }

    /// Returns an absolute difference, so that a timestamp from a clock that was far ahead does not count as recent
    /// indefinitely.
    private long ageMs(long atMs) {
        return Math.abs(nowMs - atMs);
    }

    /// @param stores false if the balancer may change nothing in the cluster
    void add(PastMove move, boolean stores) {
        recent.add(move);
        if (stores) unsaved.add(move);
    }

    /// Adds a write of the history to `orders` while the stored setting lacks some moves, so a lost write is repeated.
    ///
    /// @param isBusy whether more moves will end soon, so that it is worth waiting for them
    void save(boolean isBusy, MoveOrders orders) {
        if (unsaved.isEmpty() || isHidden || isBusy && ageMs(savedMs) < SAVE_MS) return;
        var kept = new TreeSet<>(newestFirst());
        unsaved.retainAll(kept);
        if (unsaved.isEmpty()) return;
        String text = kept.stream().map(PastMove::text).collect(Collectors.joining(","));
        assert text.length() <= CHARS_MAX : text.length();
        savedMs = nowMs;
        MoveOrders.set(orders.history(), AdminConfigs.BROKER, "", SETTING, text);
    }

    /// The moves that are stored, or are about to be.
    List<PastMove> newestFirst() {
        var all = new TreeSet<>(stored);
        all.addAll(unsaved);
        var kept = new ArrayList<PastMove>();
        int chars = 0;
        int withoutCopy = 0;
        for (PastMove each : all.descendingSet()) {
            if (each.move().copies() == 0 && ++withoutCopy > WITHOUT_COPY_MAX) continue;
            chars += each.text().length() + 1;
            if (chars > CHARS_MAX) break;
            kept.add(each);
        }
        return kept;
    }

    /// Records that a broker is new, so that it may get partitions that were moved off an earlier broker with the same
    /// id.
    void welcome(int broker) {
        newSinceMs.put(broker, nowMs);
    }

    /// The brokers from which the balancer has taken each partition within a day, to relieve a disk or even out load. A
    /// broker that has moved the replica to another of its directories counts too.
    Map<TopicPartition, Set<Integer>> left() {
        var left = new HashMap<TopicPartition, Set<Integer>>();
        for (PastMove each : recent) {
            MoveReason reason = each.move().reason();
            boolean counts = !each.isOfOperator() && each.outcome() == Outcome.DONE
                    && (reason == MoveReason.DISK || reason.balancesLoad());
            for (int broker : counts ? each.move().givers() : List.<Integer>of()) {
                if (each.atMs() <= newSinceMs.getOrDefault(broker, -1L)) continue;
                left.computeIfAbsent(each.move().partition(), _ -> new HashSet<>()).add(broker);
            }
        }
        return left;
    }

    /// Whether an operator has moved replicas, or cancelled a move, within this time.
    boolean hasOperatorActedWithin(long ms) {
        return hasWithin(ms, each -> each.isOfOperator() || each.outcome() == Outcome.CANCELLED);
    }

    /// Like [#hasOperatorActedWithin], but ignores the moves that the planner has chosen for a command, such as those
    /// of a broker's removal.
    boolean hasOperatorPlacedWithin(long ms) {
        return hasWithin(ms, each -> each.isOfOperator() ? each.move().reason() == MoveReason.BY_HAND
                : each.outcome() == Outcome.CANCELLED);
    }

    private boolean hasWithin(long ms, Predicate<PastMove> wanted) {
        return recent.stream().anyMatch(each -> ageMs(each.atMs()) < ms && wanted.test(each));
    }
}
