package moldau.cli.broker;

import java.io.PrintStream;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import moldau.cli.session.ClusterClients;
import moldau.cli.terminal.Exit;
import moldau.cli.terminal.Failure;
import moldau.cli.terminal.ProgressLine;
import moldau.cli.terminal.Table;
import moldau.cli.terminal.Terminal;
import moldau.client.Replicas;
import moldau.client.TopicPartition;
import moldau.client.net.Links;
import moldau.console.operate.Plan;
import moldau.console.operate.ReplicaCensus;
import moldau.wire.Errors;

/// A plan shown, and done: what leads and holds partitions now, the moves, their progress, and the
/// elections that let preferred leaders lead.
final class Moving {
    private static final int SHOWN_MAX = 20;
    private static final int BAR_WIDTH = 24;
    private static final long LOOK_NANOS = 1_000_000_000L;

    private final Terminal terminal;
    private final ClusterClients cluster;
    private Set<TopicPartition> leaderless = Set.of();

    Moving(Terminal terminal, ClusterClients cluster) {
        this.terminal = terminal;
        this.cluster = cluster;
    }

    Plan plan() {
        ReplicaCensus census = ReplicaCensus.of(cluster.admin());
        leaderless = census.leaderless();
        return census.plan();
    }

    /// Partitions that had no leader when the plan was made: there is nobody to copy them from.
    Set<TopicPartition> leaderless() {
        return leaderless;
    }

    void show(Plan plan) {
        PrintStream out = terminal.out();
        SortedMap<TopicPartition, List<Integer>> changes = plan.changes();
        out.println(changes.size() + " partitions change, " + plan.copies() + " replicas are copied");
        if (changes.isEmpty()) return;
        out.println();
        var moves = new Table("PARTITION", "NOW", "THEN");
        int shown = 0;
        for (var each : changes.entrySet()) {
            if (shown++ < SHOWN_MAX) moves.row(each.getKey(), text(plan.before(each.getKey())), text(each.getValue()));
        }
        moves.print(out);
        if (changes.size() > SHOWN_MAX) out.println("... and " + (changes.size() - SHOWN_MAX) + " more");
        out.println();
        int most = 1;
        for (Plan.Load each : plan.loads()) most = Math.max(most, Math.max(each.replicas(), each.replicasThen()));
        for (Plan.Load each : plan.loads()) {
            out.println("broker " + each.broker() + "  now  " + bar(each.replicas(), most) + " " + each.replicas()
                    + " replicas, leads " + each.leads());
            out.println(" ".repeat(("broker " + each.broker()).length()) + "  then " + bar(each.replicasThen(), most)
                    + " " + each.replicasThen() + " replicas, leads " + each.leadsThen());
        }
    }

    private static String bar(int count, int most) {
        return "#".repeat(count * BAR_WIDTH / most);
    }

    private static String text(List<Integer> brokers) {
        return brokers.stream().map(String::valueOf).collect(Collectors.joining(","));
    }

    /// Moves, waits until all is where it should be, and lets the preferred lead.
    int run(Plan plan) {
        SortedMap<TopicPartition, List<Integer>> changes = plan.changes();
        if (changes.isEmpty()) return Exit.OK;
        Replicas replicas = cluster.admin().replicas();
        for (var each : replicas.move(changes).entrySet()) {
            if (each.getValue().error() == Errors.NONE) continue;
            throw Failure.of(Exit.FAILED, "M-" + (1000 + each.getValue().error()) + " "
                    + Errors.name(each.getValue().error()), each.getKey() + ": " + each.getValue().words());
        }
        Links links = cluster.admin().links();
        int told = -1;
        try (var copies = new Copies(changes)) {
            while (true) {
                Set<TopicPartition> left = new TreeSet<>(replicas.moving().keySet());
                left.retainAll(changes.keySet());
                if (left.size() != told) {
                    told = left.size();
                    copies.makeRoom();
                    terminal.out().println(changes.size() - told + " of " + changes.size()
                            + " partitions are in place");
                    terminal.out().flush();
                }
                if (left.isEmpty() || !links.pause()) break;
                copies.look();
            }
        }
        replicas.elect(changes.keySet(), false);
        return Exit.OK;
    }

    /// How much of the new replicas is there already; asked for only where a person looks.
    private final class Copies implements AutoCloseable {
        private final SortedMap<TopicPartition, List<Integer>> wanted;
        private final long bytes;
        private final ProgressLine progress;
        private long lookedNanos = System.nanoTime();

        Copies(SortedMap<TopicPartition, List<Integer>> wanted) {
            this.wanted = wanted;
            this.bytes = terminal.errIsPerson() ? bytes(true) : 0;
            this.progress = new ProgressLine(terminal, bytes);
        }

        /// @param isAll whether the largest replica counts for each that is wanted, or what each has
        private long bytes(boolean isAll) {
            long sum = 0;
            for (var each : ReplicaCensus.sizes(cluster.admin(), wanted.keySet()).entrySet()) {
                long most = each.getValue().values().stream().mapToLong(Long::longValue).max().orElse(0);
                for (int broker : wanted.get(each.getKey())) {
                    sum += isAll ? most : each.getValue().getOrDefault(broker, 0L);
                }
            }
            return sum;
        }

        void look() {
            if (bytes == 0 || System.nanoTime() - lookedNanos < LOOK_NANOS) return;
            lookedNanos = System.nanoTime();
            progress.at(bytes(false));
        }

        void makeRoom() {
            progress.clear();
        }

        @Override
        public void close() {
            progress.clear();
        }
    }
}
