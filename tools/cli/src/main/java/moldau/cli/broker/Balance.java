package moldau.cli.broker;

import java.util.List;
import java.util.Set;
import moldau.balance.ReplicationDefaults;
import moldau.balance.plan.BalancePlan;
import moldau.cli.local.NewNode;
import moldau.cli.options.Arguments;
import moldau.cli.session.ClusterClients;
import moldau.cli.session.Session;
import moldau.cli.terminal.Exit;
import moldau.cli.terminal.Failure;
import moldau.cli.terminal.Terminal;

/// `moldau balance --plan|--apply`: pursues all goals of the planner once. With `--replicas`, partitions that have
/// fewer replicas get more first, as after a cluster has grown.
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
                cluster -> balance(terminal, given, cluster, new Moving(terminal, cluster, throttle), replicas));
    }

    /// @param replicas 0 to leave their numbers as they are
    private static int balance(
            Terminal terminal, Arguments given, ClusterClients cluster, Moving moving, int replicas) {
        Set<Integer> drained = moving.moves().policy().drained();
        moving.moves().use(moving.moves().policy().withoutDrained());
        moving.moves().measureTraffic();
        BalancePlan plan = moving.moves().planner().raiseTo(replicas).balance().plan();
        moving.show(plan, !given.has("--apply"));
        if (!plan.moves().isEmpty() && !drained.isEmpty()) {
            terminal.out().println("the drained brokers " + drained + " may get replicas again");
        }
        for (String each : plan.obstaclesInWords()) terminal.err().println("warning " + each);
        boolean raises = replicas > 0 && showDefaults(
                terminal, ReplicationDefaults.of(cluster.admin()), Math.min(replicas, plan.loads().size()));
        if (!given.has("--apply") || plan.moves().isEmpty() && !raises) return Exit.OK;
        if (!Session.isConfirmed(terminal, given, plan.moves().isEmpty() ? "This will change the setting."
                : "This will move these replicas.")) {
            return Exit.FAILED;
        }
        if (!plan.moves().isEmpty()) moving.moves().forgetDrained();
        moving.run(plan);
        moving.expectAllInPlace();
        if (raises) raiseInSync(terminal, cluster);
        return Exit.OK;
    }

    /// What becomes of topics that are made later.
    ///
    /// @return whether `min.insync.replicas` is to be raised
    private static boolean showDefaults(Terminal terminal, ReplicationDefaults defaults, int replicas) {
        if (defaults.replicas() > 0 && defaults.replicas() < replicas) {
            terminal.err().println("warning new topics will still get replication factor " + defaults.replicas()
                    + ": raise default.replication.factor and offsets.topic.replication.factor on every node");
        }
        if (!defaults.isInSyncRaisedWith(replicas)) return false;
        terminal.out().println("the cluster's min.insync.replicas will be set to " + NewNode.IN_SYNC);
        return true;
    }

    private static void raiseInSync(Terminal terminal, ClusterClients cluster) {
        if (!ReplicationDefaults.raiseInSyncAfterMoves(cluster.admin())) {
            throw Failure.of(Exit.FAILED, "M-2032 NOT_IN_SYNC",
                    "min.insync.replicas stays 1, because some partitions would reject writes with " + NewNode.IN_SYNC)
                    .hint("see which lag", "moldau cluster status")
                    .hint("once they catch up", "run this command again");
        }
        terminal.out().println("min.insync.replicas is " + NewNode.IN_SYNC);
    }
}
