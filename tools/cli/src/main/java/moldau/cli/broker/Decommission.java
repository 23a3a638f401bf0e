package moldau.cli.broker;

import java.io.PrintStream;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import moldau.balance.CommandedMoves;
import moldau.balance.plan.BalancePlan;
import moldau.balance.plan.ClusterLayout;
import moldau.balance.plan.ClusterLayout.Presence;
import moldau.balance.plan.Obstacle;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.cli.options.Arguments;
import moldau.cli.options.Grammar;
import moldau.cli.quorum.VoterDeparture;
import moldau.cli.session.ClusterClients;
import moldau.cli.session.Session;
import moldau.cli.terminal.Terminal;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.net.Wait;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.message.DescribeClusterResponse.DeletedTopic;
import moldau.wire.message.DescribeLogDirsResponse;

/// `moldau broker drain` and `moldau broker remove`. Both can be interrupted and run again.
final class Decommission {
    private static final String FEWER_RACKS = "--allow-fewer-racks";
    private static final String CANCEL = "--cancel";
    /// A broker that was killed a moment ago is fenced when its session ends, by default after nine seconds.
    private static final int FENCING_SECONDS_MAX = 20;
    /// How often a drain is planned again for partitions that have changed or were created meanwhile.
    private static final int PLANS_MAX = 10;
    private static final long PAUSE_MS = 1_000;

    private final Terminal terminal;
    private final PrintStream out;
    private final Arguments given;
    private final ClusterClients cluster;
    private final Moving moving;
    private final CommandedMoves moves;
    private final int broker;
    private final boolean isRemoval;
    private final Set<Uuid> warnedOf = new HashSet<>();

    private Decommission(
            Terminal terminal, Arguments given, ClusterClients cluster, int broker, long throttle, boolean isRemoval) {
        this.terminal = terminal;
        this.out = terminal.out();
        this.given = given;
        this.cluster = cluster;
        this.moving = new Moving(terminal, cluster, throttle);
        this.moves = moving.moves();
        this.broker = broker;
        this.isRemoval = isRemoval;
    }

    static int drain(Terminal terminal, List<String> words) {
        return run(terminal, words, grammar("drain"), false);
    }

    static int remove(Terminal terminal, List<String> words) {
        return run(terminal, words, grammar("remove").flag(CANCEL, "call off the removal, and keep the broker"), true);
    }

    private static Grammar grammar(String verb) {
        return Moving.withThrottle(Session.grammar("moldau broker " + verb + " BROKER [--dry-run | --yes]"))
                .flag(FEWER_RACKS, "go on even if partitions will be in fewer racks")
                .flag("--dry-run", "show the plan and change nothing")
                .flag("-y,--yes", "do not ask for confirmation");
    }

    private static int run(Terminal terminal, List<String> words, Grammar grammar, boolean isRemoval) {
        Arguments given = Session.read(terminal, grammar, words);
        if (given == null) return Exit.OK;
        String word = given.onlyWord("the id of a broker");
        if (!word.matches("\\d{1,9}")) throw given.grammar().misused("'" + word + "' is not a broker id");
        long throttle = Moving.throttle(given);
        return Session.run(terminal, given, null, cluster -> {
            var it = new Decommission(terminal, given, cluster, Integer.parseInt(word), throttle, isRemoval);
            return !isRemoval ? it.drain() : !given.has(CANCEL) ? it.remove()
                    : RemovalCancellation.run(terminal, it.moves, it.broker, given.has("--dry-run"));
        });
    }

    private int drain() {
        if (!moves.layout().brokers().containsKey(broker)) throw unknown();
        refuseHiddenTopics();
        BalancePlan plan = showPlan();
        Set<TopicPartition> stays = Set.copyOf(plan.blockedBy(Obstacle.NO_BROKER));
        if (!stays.isEmpty()) {
            out.println(stays.size() + " replicas stay on broker " + broker
                    + " because no other broker can take them; it will not lead them");
            if (!isRunning()) out.println("  to restore these replicas, add a broker and run this command again");
        }
        refuseIfBlocked(plan,
                List.of(Obstacle.NO_ROOM, Obstacle.NO_REMOTE_STORAGE, Obstacle.ONLY_APACHE, Obstacle.UNASSIGNABLE));
        refuseFewerRacks(plan);
        warnOfRefills(plan);
        if (isRunning() && given.has("--dry-run")) out.println("the balancer will move nothing to broker " + broker);
        if (!given.has("--dry-run")) {
            boolean changes = !plan.moves().isEmpty() || !plan.blockedBy(Obstacle.REASSIGNING).isEmpty();
            if (changes && !Session.isConfirmed(terminal, given, "This will drain broker " + broker)) {
                return Exit.FAILED;
            }
            if (isRunning()) moves.listAsDrained(broker);
            plan = empty(plan);
        }
        refuseUnlessAllCanMove(plan, stays);
        if (!isRunning() && stays.isEmpty() && !given.has("--dry-run")) {
            out.println("to remove the broker permanently: bin/kafka-cluster.sh unregister --id " + broker
                    + " --bootstrap-server " + cluster.address() + "; if it is a voter, also: moldau quorum leave "
                    + broker);
            out.println("or, in one step: moldau broker remove " + broker);
        }
        return Exit.OK;
    }

    private int remove() {
        awaitFencingIfSilent();
        Optional<VoterDeparture> voter = VoterDeparture.of(cluster, broker);
        if (!moves.layout().brokers().containsKey(broker)) {
            if (voter.isEmpty() || voter.get().isQuorumStatic()) throw unknown();
            throw Failure.of(Exit.FAILED, "M-2037 CANNOT_MOVE", "node " + broker + " is not a registered broker, but"
                    + " it is still a voter").hint("to take it out of the quorum", "moldau quorum leave " + broker);
        }
        refuseHiddenTopics();
        if (moves.layout().brokers().values().stream().allMatch(each -> each.id() == broker || each.isAway())) {
            throw Failure.of(Exit.FAILED, "M-2037 CANNOT_MOVE", "broker " + broker + " is the only running broker");
        }
        BalancePlan plan = showPlan();
        refuseUnlessAllCanMove(plan, Set.of());
        refuseFewerRacks(plan);
        checkDeletedTopics();
        boolean leavesQuorum = voter.isPresent() && !voter.get().isQuorumStatic();
        if (leavesQuorum) out.println(voter.get().plan());
        else if (voter.isPresent()) {
            voter.get().expectMajorityWhenStopped();
            terminal.err().println("warning node " + broker + " stays a voter, because controller.quorum.voters lists"
                    + " it; without it, the quorum survives one failure less");
        }
        if (given.has("--dry-run")) {
            out.println("broker " + broker + " will be "
                    + (isRunning() ? "cordoned, and unregistered when it has stopped" : "unregistered"));
            return Exit.OK;
        }
        if (!Session.isConfirmed(terminal, given, "This will remove broker " + broker + " from the cluster")) {
            return Exit.FAILED;
        }
        Runnable callOff = moves.beginRemoval(broker);
        try {
            refuseUnlessAllCanMove(empty(plan), Set.of());
            checkDeletedTopics();
            if (leavesQuorum) leaveQuorum();
            else if (voter.isPresent()) {
                VoterDeparture.of(cluster, broker).ifPresent(VoterDeparture::expectMajorityWhenStopped);
            }
        } catch (Failure | Refused e) {
            if (!moves.isRemovalCalledOff(broker)) callOff.run();
            throw e;
        }
        if (isRunning()) {
            out.println("broker " + broker + " is empty and gets no new replicas: stop it now");
            out.println("  " + (moves.layout().brokerSettings().isEmpty()
                    ? "then run this command again to unregister it"
                    : "it is then unregistered automatically, or at once if you run this command again"));
            out.println("  to keep it after all: moldau broker remove " + broker + " " + CANCEL);
        } else {
            moves.unregister(broker);
            out.println("broker " + broker + " is unregistered");
        }
        return Exit.OK;
    }

    /// Fails if ACLs hide topics from this user. The plan would omit those topics, and the broker would be reported as
    /// empty while it holds their only replicas. DescribeLogDirs lists all topics, and describing a hidden one by name
    /// throws an authorization error. If the broker does not respond, the other brokers' topics are checked.
    private void refuseHiddenTopics() {
        List<Integer> asked = presence() == Presence.UP ? List.of(broker) : moves.layout().brokers().values().stream()
                .filter(each -> each.presence() == Presence.UP).map(ClusterLayout.Broker::id).toList();
        Set<String> planned =
                moves.layout().partitions().stream().map(each -> each.name().topic()).collect(Collectors.toSet());
        ClusterAdmin admin = cluster.admin();
        var unplanned = admin.logDirs().describe(asked).await().all().values().stream().flatMap(List::stream)
                .flatMap(directory -> directory.topics().stream())
                .map(DescribeLogDirsResponse.Topic::name).filter(name -> !planned.contains(name)).toList();
        admin.topics().partitions(unplanned).await().allExcept(Errors.UNKNOWN_TOPIC_OR_PARTITION);
    }

    /// Fails if the broker has the only complete replica of a recoverable deleted topic, and warns if it has any. Such
    /// replicas cannot be reassigned, so the topic would be undeleted without them.
    private void checkDeletedTopics() {
        if (moves.layout().brokerSettings().isEmpty()) return;
        for (DeletedTopic each : cluster.admin().trash().list()) {
            if (each.soleHolders().contains(broker)) {
                throw Failure.of(Exit.FAILED, "M-2037 CANNOT_MOVE", "broker " + broker + " has the only complete"
                        + " replica of a partition of the deleted topic " + each.name()
                        + ", which could no longer be undeleted" + (each.holders().size() > 1
                                ? "; replicas that are offline or on removed brokers do not count" : ""))
                        .hint("to keep the topic", "moldau topic undelete " + each.name() + " --id " + each.topicId())
                        .hint("or give it up", cluster.admin().topics().find(each.name()) == null
                                ? "moldau topic delete " + each.name() + " --purge"
                                : "wait until " + Instant.ofEpochMilli(each.keptUntilMs()) + ", when it is purged");
            }
            if (each.holders().contains(broker) && warnedOf.add(each.topicId())) {
                terminal.err().println("warning broker " + broker + " has replicas of the deleted topic " + each.name()
                        + "; if you undelete the topic after the removal, it has fewer replicas");
            }
        }
    }

    /// The drain may have taken hours, so the majority is checked again.
    private void leaveQuorum() {
        VoterDeparture.of(cluster, broker).ifPresent(voter -> {
            voter.plan();
            voter.carryOut();
            out.println("controller " + broker + " has left the quorum");
        });
    }

    private void awaitFencingIfSilent() {
        Wait wait = cluster.admin().waiting().every(PAUSE_MS);
        while (wait.pauses() < FENCING_SECONDS_MAX && presence() == Presence.SILENT) {
            wait.pause();
            moves.survey();
        }
    }

    private Presence presence() {
        return moves.layout().brokers().get(broker) instanceof ClusterLayout.Broker it ? it.presence()
                : Presence.UNREGISTERED;
    }

    private boolean isRunning() {
        return presence() == Presence.UP || presence() == Presence.SILENT;
    }

    private BalancePlan showPlan() {
        if (!isRunning()) {
            out.println("broker " + broker + " is not running: its partitions are copied from other replicas");
        }
        BalancePlan plan = plan();
        moving.show(plan, given.has("--dry-run"));
        return plan;
    }

    private BalancePlan plan() {
        return (isRemoval ? moves.planner().drain(broker) : moves.planner().drainAtAllCosts(broker)).plan();
    }

    /// Moves replicas until none is left that can move, and waits for reassignments that others have started. The first
    /// plan predates the confirmation prompt and may be stale, so even an empty plan is recomputed.
    ///
    /// @return the last plan, which has no moves
    private BalancePlan empty(BalancePlan first) {
        BalancePlan plan = first;
        boolean hasSaidWhy = false;
        int plans = 0;
        do {
            if (!plan.moves().isEmpty()) {
                if (++plans > PLANS_MAX) {
                    throw Failure.of(Exit.FAILED, "M-2037 CANNOT_MOVE", plan.moves().getFirst().partition()
                            + " is still on broker " + broker + " after " + PLANS_MAX + " attempts");
                }
                refuseFewerRacks(plan);
                moving.run(plan);
            } else if (!reassigning().isEmpty()) {
                if (!hasSaidWhy) out.println("waiting for the reassignment of " + reassigning().getFirst());
                out.flush();
                hasSaidWhy = true;
                cluster.admin().waiting().pause(PAUSE_MS);
            }
            moves.survey();
            if (isRemoval && moves.isRemovalCalledOff(broker)) {
                throw Failure.of(Exit.FAILED, "M-2037 CANNOT_MOVE", "somebody has called off the removal of broker "
                        + broker);
            }
            if (isRemoval && moves.cordonOnce(broker)) moves.survey();
            plan = plan();
        } while (!plan.moves().isEmpty() || !reassigning().isEmpty());
        return plan;
    }

    /// Returns the broker's partitions whose ongoing reassignment can complete. A reassignment that adds a replica on
    /// an offline broker cannot, so it is not awaited.
    private List<TopicPartition> reassigning() {
        ClusterLayout layout = moves.layout();
        return layout.heldBy(broker).stream().filter(each -> each.leader() >= 0 && (each.changesDisk()
                || each.reassigning() != null
                && each.reassigning().adding().stream().noneMatch(id -> layout.brokers().get(id).isAway())))
                .map(ClusterLayout.Partition::name).toList();
    }

    /// @param stays the partitions of which the operator has been told that no other broker can take them
    private void refuseUnlessAllCanMove(BalancePlan plan, Set<TopicPartition> stays) {
        refuseIfBlocked(plan, List.of(Obstacle.NO_LEADER));
        if (!stays.containsAll(plan.blockedBy(Obstacle.NO_BROKER))) refuseIfBlocked(plan, List.of(Obstacle.NO_BROKER));
        refuseIfBlocked(plan,
                List.of(Obstacle.NO_ROOM, Obstacle.NO_REMOTE_STORAGE, Obstacle.ONLY_APACHE, Obstacle.UNASSIGNABLE));
        if (!reassigning().containsAll(plan.blockedBy(Obstacle.REASSIGNING))) {
            refuseIfBlocked(plan, List.of(Obstacle.REASSIGNING));
        }
    }

    private void refuseIfBlocked(BalancePlan plan, List<Obstacle> obstacles) {
        for (Obstacle obstacle : obstacles) {
            List<TopicPartition> blocked = plan.blockedBy(obstacle);
            if (blocked.isEmpty()) continue;
            if (obstacle == Obstacle.NO_LEADER) throw leaderless(blocked);
            throw Failure.of(Exit.FAILED, "M-2037 CANNOT_MOVE", blocked.size() + " partitions, such as "
                    + blocked.getFirst() + ", cannot leave broker " + broker + ", because " + obstacle.words())
                    .hint("first", switch (obstacle) {
                        case NO_ROOM -> "add a broker, free disk space, or raise moldau.balance.disk.percent";
                        case ONLY_APACHE -> "turn off the features that `moldau cluster extensions` lists";
                        case NO_REMOTE_STORAGE -> "give another broker the settings for remote storage";
                        case UNASSIGNABLE -> "drain that broker, or remove its cordoned.log.dirs";
                        case REASSIGNING -> "cancel the reassignment, which waits for a broker that is not running";
                        default -> "add a broker, or lower the replication factor";
                    });
        }
    }

    private void refuseFewerRacks(BalancePlan plan) {
        if (plan.fewerRacks().isEmpty() || given.has(FEWER_RACKS)) return;
        throw Failure.of(Exit.FAILED, "M-2038 TOO_FEW_RACKS", "without broker " + broker + ", "
                        + plan.fewerRacks().size() + " partitions, such as " + plan.fewerRacks().getFirst()
                        + ", would be in fewer racks")
                .hint("first", "add a broker with enough disk space to the rack of broker " + broker)
                .hint("or accept it", "add " + FEWER_RACKS);
    }

    private void warnOfRefills(BalancePlan plan) {
        for (int drained : moves.policy().drained()) {
            if (plan.moves().stream().noneMatch(each -> each.adding().contains(drained))) continue;
            terminal.err().println("warning broker " + drained + " was drained earlier, but gets replicas again,"
                    + " because no other broker can take them");
        }
    }

    private Failure unknown() {
        return Failure.of(Exit.NOT_FOUND, "M-2019 NO_SUCH_NODE", "broker " + broker + " is not in the cluster")
                .hint("list them", "moldau broker ls");
    }

    private Failure leaderless(List<TopicPartition> partitions) {
        return Failure.of(Exit.FAILED, "M-2033 NO_COPY", partitions.size() + " partitions of broker " + broker
                + " have no leader to copy from, such as " + partitions.getFirst())
                .hint("to keep their records", "start a broker that was in sync, and run this command again")
                .hint("to accept data loss", "bin/kafka-leader-election.sh --election-type unclean")
                .hint("to delete them", "moldau topic delete " + partitions.getFirst().topic());
    }
}
