package moldau.balance;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import moldau.balance.plan.BalancePolicy;
import moldau.balance.plan.ClusterLayout;
import moldau.balance.plan.PlannedMove;

/// What the balancer is doing, for the console, the warnings and the metrics.
///
/// @param summary whole sentences that say why
/// @param problems what the balancer cannot do, in sentences without a full stop
/// @param history the moves that have ended, the newest first; null if they are not known
/// @param strays the log directories that have stray logs; null if they are not known
public record BalanceStatus(
        BalancePolicy.Mode mode, State state, String summary, List<String> problems, Work work, List<PastMove> history,
        List<Strays> strays) {

    /// The logs in one directory that are not assigned to its broker.
    public record Strays(int broker, String directory, int logs, long bytes) {
        static List<Strays> of(ClusterLayout layout) {
            return layout.brokers().values().stream().flatMap(broker -> broker.disks().stream()
                    .filter(each -> each.strayLogs() > 0)
                    .map(each -> new Strays(broker.id(), each.path(), each.strayLogs(), each.strayBytes()))).toList();
        }
    }

    public enum State {
        OFF,
        /// Nothing needs to move.
        BALANCED,
        /// Moves would help, but the mode is `advise`.
        ADVISING,
        /// The balancer waits for a delay to pass, or for the brokers to be stable.
        WAITING,
        MOVING,
        /// No move starts, because too many brokers are down.
        HOLDING,
        /// Something needs to move and cannot.
        STALLED;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /// @param copiedBytes -1 if the move has not started
    public record Row(PlannedMove move, long copiedBytes) {}

    /// The moves that are left.
    ///
    /// @param rows the first of them, those that are running first
    /// @param bytesLeft -1 if the size of a partition is not known, as is `secondsLeft`
    /// @param secondsLeft the time that the busiest broker needs at the throttle's rate
    public record Work(List<Row> rows, int running, int waiting, long bytesLeft, long secondsLeft) {
        public static final Work NONE = new Work(List.of(), 0, 0, 0, 0);

        private static final int ROWS_MAX = 100;

        public static Work of(
                List<PlannedMove> running, List<PlannedMove> waiting, ClusterLayout layout, long bytesPerSecond) {
            var rows = new ArrayList<Row>();
            var byBroker = new HashMap<Integer, Long>();
            long bytesLeft = 0;
            boolean isKnown = true;
            for (int i = 0; i < running.size() + waiting.size(); i++) {
                boolean isRunning = i < running.size();
                PlannedMove move = isRunning ? running.get(i) : waiting.get(i - running.size());
                ClusterLayout.Partition now = layout.partition(move.partition());
                long whole = Math.max(0, move.bytes()) * move.copies();
                long left = isRunning && now != null && now.reassigning() != null ? CopyProgress.bytesLeft(now) : whole;
                if (rows.size() < ROWS_MAX) rows.add(new Row(move, isRunning ? Math.max(0, whole - left) : -1));
                if (move.copies() == 0) continue;
                isKnown &= move.bytes() >= 0;
                bytesLeft += left;
                for (int id : MoveRunner.involved(move, layout)) {
                    byBroker.merge(id, move.from().contains(id) ? left : left / move.copies(), Long::sum);
                }
            }
            long busiest = byBroker.values().stream().mapToLong(Long::longValue).max().orElse(0);
            return new Work(rows, running.size(), waiting.size(), isKnown ? bytesLeft : -1,
                    isKnown ? Math.ceilDiv(busiest, bytesPerSecond) : -1);
        }
    }
}
