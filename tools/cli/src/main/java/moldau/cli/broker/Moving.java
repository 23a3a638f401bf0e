package moldau.cli.broker;

import java.io.PrintStream;
import java.util.List;
import java.util.stream.Collectors;
import moldau.balance.CommandedMoves;
import moldau.balance.MoveRunner.End;
import moldau.balance.MoveRunner.Ended;
import moldau.balance.plan.BalancePlan;
import moldau.balance.plan.ClusterLayout;
import moldau.balance.plan.PlannedMove;
import moldau.base.Amounts;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.cli.options.Arguments;
import moldau.cli.options.Grammar;
import moldau.cli.session.ClusterClients;
import moldau.cli.terminal.ProgressLine;
import moldau.cli.terminal.Table;
import moldau.cli.terminal.Terminal;

/// Shows a plan on the terminal, and then its progress.
final class Moving {
    private static final String THROTTLE = "--throttle";
    private static final long THROTTLE_LEAST = 1_000;
    private static final long THROTTLE_MAX = 1_000_000_000_000L;
    private static final int SHOWN_MAX = 20;
    private static final int NAMED_MAX = 5;
    private static final int BAR_WIDTH = 24;

    private final Terminal terminal;
    private final CommandedMoves moves;

    /// @param throttle in bytes per second; 0 for the cluster's setting
    Moving(Terminal terminal, ClusterClients cluster, long throttle) {
        this.terminal = terminal;
        this.moves = new CommandedMoves(cluster.admin(), warning -> terminal.err().println("warning " + warning));
        if (throttle > 0) moves.use(moves.policy().withBytesPerSecond(throttle));
    }

    static Grammar withThrottle(Grammar grammar) {
        return grammar.value(THROTTLE, "bytes",
                "bytes per second that each broker copies (default: moldau.balance.bytes.per.second)");
    }

    /// Returns 0 if no throttle was given.
    static long throttle(Arguments given) {
        long throttle = given.number(THROTTLE, 0);
        if (given.has(THROTTLE) && (throttle < THROTTLE_LEAST || throttle > THROTTLE_MAX)) {
            throw given.grammar().misused(THROTTLE + " must be between " + THROTTLE_LEAST + " and " + THROTTLE_MAX);
        }
        return throttle;
    }

    CommandedMoves moves() {
        return moves;
    }

    /// @param isDryRun whether the plan is all that was asked for, so that it lists every move
    void show(BalancePlan plan, boolean isDryRun) {
        PrintStream out = terminal.out();
        out.println(plan.moves().size() + " partitions change, " + plan.copies() + " replicas are copied");
        if (plan.moves().isEmpty()) return;
        if (plan.bytes() > 0) {
            out.println(ProgressLine.size(plan.bytes()) + " to copy, which takes about "
                    + Amounts.span(moves.estimate(plan).secondsLeft() * 1_000) + " at "
                    + ProgressLine.size(moves.policy().bytesPerSecond()) + " per second and broker");
        }
        out.println();
        var table = new Table("PARTITION", "NOW", "THEN", "REASON");
        int shown = isDryRun ? plan.moves().size() : SHOWN_MAX;
        plan.moves().stream().limit(shown).forEach(each ->
                table.row(each.partition(), text(each.from()), text(each.to()), reason(each)));
        table.print(out);
        if (plan.moves().size() > shown) out.println("... and " + (plan.moves().size() - shown) + " more");
        out.println();
        int most = plan.loads().stream().mapToInt(each -> Math.max(each.now().replicas(), each.then().replicas()))
                .reduce(1, Math::max);
        for (BalancePlan.Load each : plan.loads()) {
            String broker = "broker " + each.broker();
            out.println(broker + "  now  " + text(each.now(), most));
            out.println(" ".repeat(broker.length()) + "  then " + text(each.then(), most));
        }
        warnOfRefusedWrites(plan);
    }

    private void warnOfRefusedWrites(BalancePlan plan) {
        List<PlannedMove> refusing = plan.moves().stream().filter(each -> !each.adding().isEmpty()
                && moves.layout().refusesWritesWhileMoving(moves.layout().partition(each.partition()))).toList();
        if (refusing.isEmpty()) return;
        terminal.err().println("warning " + refusing.size() + " partitions, such as " + refusing.getFirst().partition()
                + ", have fewer replicas than min.insync.replicas, and refuse writes with acks=all while they move");
    }

    private static String text(BalancePlan.Share share, int most) {
        return "#".repeat(share.replicas() * BAR_WIDTH / most) + " " + share.replicas() + " replicas, leads "
                + share.leads() + ", " + ProgressLine.size(share.bytes());
    }

    static String reason(PlannedMove move) {
        return move.reason().words() + (move.inside() == null ? ""
                : ": to " + move.inside().directory() + " on broker " + move.inside().broker());
    }

    static String text(List<Integer> brokers) {
        return brokers.stream().map(String::valueOf).collect(Collectors.joining(","));
    }

    /// Carries out a plan, and waits until its throttles are removed.
    void run(BalancePlan plan) {
        if (plan.moves().isEmpty()) return;
        long bytes = Math.max(0, plan.bytes());
        try (var progress = new ProgressLine(terminal, bytes)) {
            moves.begin(plan);
            for (int told = -1;; moves.advance()) {
                if (!moves.refused().isEmpty()) moves.abandon();
                int done = count(End.DONE);
                if (done != told) {
                    progress.clear();
                    terminal.out().println(done + " of " + plan.moves().size() + " partitions are in place");
                    terminal.out().flush();
                    told = done;
                }
                if (moves.isOver()) break;
                if (bytes > 0) progress.at(Math.clamp(bytes - moves.work().bytesLeft(), 0, bytes));
            }
        }
        if (!moves.refused().isEmpty()) throw moves.refused().values().iterator().next();
        for (Ended each : moves.ended()) {
            if (each.end() != End.FAILED && each.end() != End.OVERRULED) continue;
            throw Failure.of(Exit.FAILED, "M-2037 CANNOT_MOVE", each.move().partition() + " did not move: "
                    + (each.end() == End.FAILED ? each.why() : "somebody has cancelled or replaced its reassignment"))
                    .hint("to go on", "run this command again");
        }
    }

    /// Fails if moves of the last plan were skipped, because the cluster had changed before their turn came, and have
    /// not been made by somebody else.
    void expectAllInPlace() {
        List<String> left = moves.ended().stream().filter(each -> each.end() == End.SKIPPED).map(Ended::move)
                .filter(each -> moves.layout().partition(each.partition()) instanceof ClusterLayout.Partition now
                        && (each.inside() != null || !now.replicas().equals(each.to())))
                .map(each -> each.partition().toString()).toList();
        if (left.isEmpty()) return;
        throw Failure.of(Exit.FAILED, "M-2037 CANNOT_MOVE", left.size() + " partitions did not move, because the"
                + " cluster has changed since the plan was made: "
                + String.join(", ", left.subList(0, Math.min(left.size(), NAMED_MAX)))
                + (left.size() > NAMED_MAX ? " and more" : "")).hint("to go on", "run this command again");
    }

    private int count(End end) {
        return (int) moves.ended().stream().filter(each -> each.end() == end).count();
    }
}
