package moldau.cli.broker;

import java.util.List;
import moldau.balance.CommandedMoves;
import moldau.balance.plan.BalancePolicy;
import moldau.balance.plan.ClusterLayout;
import moldau.balance.plan.ClusterLayout.Presence;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.cli.terminal.Terminal;
import moldau.client.TopicPartition;

/// `moldau broker remove --cancel`: calls off a removal that is running, was interrupted, or waits for the broker to
/// stop. A broker that is not being removed stays as it is, so its operator's own cordon is safe.
final class RemovalCancellation {
    private RemovalCancellation() {}

    static int run(Terminal terminal, CommandedMoves moves, int id, boolean isDryRun) {
        if (!(moves.layout().brokers().get(id) instanceof ClusterLayout.Broker broker)
                || broker.presence() == Presence.UNREGISTERED) {
            throw Failure.of(Exit.NOT_FOUND, "M-2019 NO_SUCH_NODE", "broker " + id + " is not registered")
                    .hint("to bring it back", "start it");
        }
        // Apache Kafka's brokers keep no list of removed brokers, so the cordon is all that a removal leaves there.
        boolean isRemoved = moves.layout().brokerSettings().isEmpty() ? !broker.isAssignable()
                : moves.policy().removed().contains(id);
        if (!isRemoved) {
            terminal.out().println("broker " + id + " is not being removed");
            return Exit.OK;
        }
        terminal.out().println("broker " + id + " loses its cordon, and may get replicas again");
        for (TopicPartition each : moves.draining(id)) {
            terminal.out().println("the move of " + each + (moves.layout().partition(each).isSafeToCancel()
                    ? " is cancelled" : " goes on, because none of its old replicas is in sync"));
        }
        if (isDryRun) return Exit.OK;
        List<TopicPartition> goingOn = moves.callOffRemoval(id);
        terminal.out().println("the removal of broker " + id + " is called off");
        terminal.out().println("  " + (moves.policy().mode() == BalancePolicy.Mode.ACT
                ? "the balancer gives it its share again" : "to give it its share again: moldau balance --apply"));
        terminal.out().println("  if it has left the quorum, run moldau quorum join on its machine");
        if (goingOn.isEmpty()) return Exit.OK;
        throw Failure.of(Exit.FAILED, "M-2037 CANNOT_MOVE", "the moves of " + goingOn + " could not be cancelled, and"
                + " go on");
    }
}
