package moldau.cli.broker;

import java.util.List;
import java.util.Set;
import moldau.balance.plan.BalancePlan;
import moldau.base.failure.Exit;
import moldau.cli.options.Arguments;
import moldau.cli.session.Session;
import moldau.cli.terminal.Terminal;

/// `moldau balance --plan|--apply`: pursues all goals of the planner once. With `--replicas`, partitions that have
/// fewer replicas get more first.
public final class Balance {
    private Balance() {}

    public static int run(Terminal terminal, List<String> words) {
        if (!words.isEmpty() && words.getFirst().equals("history")) {
            return BalanceHistory.run(terminal, words.subList(1, words.size()));
        }
        Arguments given = Session.read(terminal, Moving.withThrottle(Session.grammar("moldau balance --plan|--apply"))
                .value("--replicas", "count", "raise the replication factor of partitions that have fewer replicas")
                .flag("--plan", "show what would change (default)")
                .flag("--apply", "carry out the plan").flag("-y,--yes", "do not ask for confirmation"), words);
        if (given == null) return Exit.OK;
        given.exclude("--plan", "--apply");
        int replicas = given.integer("--replicas", 0);
        if (given.has("--replicas") && (replicas < 1 || replicas > 100)) {
            throw given.grammar().misused("--replicas must be between 1 and 100");
        }
        long throttle = Moving.throttle(given);
        return Session.run(terminal, given, null,
                cluster -> balance(terminal, given, new Moving(terminal, cluster, throttle), replicas));
    }

    /// @param replicas 0 to leave their numbers as they are
    private static int balance(Terminal terminal, Arguments given, Moving moving, int replicas) {
        Set<Integer> drained = moving.moves().policy().drained();
        moving.moves().use(moving.moves().policy().withoutDrained());
        moving.moves().measureTraffic();
        BalancePlan plan = moving.moves().planner().raiseTo(replicas).balance().plan();
        moving.show(plan, !given.has("--apply"));
        if (!plan.moves().isEmpty() && !drained.isEmpty()) {
            terminal.out().println("the drained brokers " + drained + " may get replicas again");
        }
        for (String each : plan.obstaclesInWords()) terminal.err().println("warning " + each);
        if (!given.has("--apply") || plan.moves().isEmpty()) return Exit.OK;
        if (!Session.isConfirmed(terminal, given, "This will move these replicas.")) return Exit.FAILED;
        moving.moves().forgetDrained();
        moving.run(plan);
        moving.expectAllInPlace();
        return Exit.OK;
    }
}
