package moldau.status;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import moldau.wire.message.DescribeQuorumResponse;
import moldau.wire.message.DescribeQuorumResponse.ReplicaState;

/// Decides whether one node may stop now, from the partitions and the quorum that it is shown.
///
/// A node may not stop if a partition would then have fewer in-sync replicas than `min.insync.replicas`, or has fewer
/// already, or if the controllers that are caught up would be no majority. Neither may it stop while one of the
/// remaining brokers cannot reach another. What no waiting can change, such as a topic with one replica, is only a
/// warning. Otherwise, the node could never restart.
public final class StopCheck {
    /// The default of `controller.quorum.fetch.timeout.ms`, after which controllers consider each other failed.
    public static final long CAUGHT_UP_MS = 2_000;
    private static final int NAMES_MAX = 3;

    private final int node;
    private final Tally falling = new Tally();
    private final Tally below = new Tally();
    private final Tally copying = new Tally();
    private final Tally withoutSpare = new Tally();
    private final List<String> quorumObstacles = new ArrayList<>();
    private final List<String> quorumWarnings = new ArrayList<>();
    /// For each broker that some cannot reach, those that cannot.
    private final Map<Integer, List<String>> unreachedBy = new TreeMap<>();
    private final Set<Integer> moved = new TreeSet<>();

    /// Counts partitions, and keeps the names of the first few.
    private static final class Tally {
        private final List<String> names = new ArrayList<>();
        private int count;

        void add(String topic, int index) {
            if (count++ < NAMES_MAX) names.add(topic + "-" + index);
        }

        void describe(List<String> to, String predicate) {
            if (count == 0) return;
            to.add(count + (count == 1 ? " partition " : " partitions ") + predicate + ": " + String.join(", ", names)
                    + (count > NAMES_MAX ? " and " + (count - NAMES_MAX) + " more" : ""));
        }
    }

    public StopCheck(int node) {
        this.node = node;
    }

    /// @param replicas without those that a reassignment is still adding
    /// @param isr the in-sync replicas, including any that a reassignment has added
    public void partition(String topic, int index, List<Integer> replicas, List<Integer> isr, int minIsr) {
        boolean isInSync = isr.contains(node);
        if (!isInSync && !replicas.contains(node)) return;
        int needed = Math.min(minIsr, replicas.size());
        if (isr.size() - (isInSync ? 1 : 0) >= needed) return;
        boolean othersAreInSync = replicas.stream().allMatch(each -> each == node || isr.contains(each));
        if (replicas.size() <= minIsr && othersAreInSync) withoutSpare.add(topic, index);
        else if (isr.size() < needed) below.add(topic, index);
        else falling.add(topic, index);
    }

    /// Forbids the stop if this node has the only in-sync replica of a partition that is being reassigned. The copy
    /// could not continue, and an Apache Kafka controller may elect the incomplete replica.
    ///
    /// @param adding the replicas that the reassignment is adding
    public void reassignment(String topic, int index, List<Integer> adding, List<Integer> isr) {
        if (isr.equals(List.of(node)) && !isr.containsAll(adding)) copying.add(topic, index);
    }

    /// @param quorum as its leader describes it
    /// @param caughtUpMs how far a voter may lag behind the leader
    public void quorum(DescribeQuorumResponse.Partition quorum, long caughtUpMs) {
        List<ReplicaState> voters = quorum.currentVoters();
        if (voters.stream().noneMatch(each -> each.replicaId() == node)) return;
        // The newest timestamp is the leader's own, and gives the current time on the leader's clock.
        long nowMs = voters.stream().mapToLong(ReplicaState::lastCaughtUpTimestamp).max().orElse(-1);
        List<String> behind = voters.stream()
                .filter(each -> each.replicaId() != node && each.replicaId() != quorum.leaderId())
                .filter(each -> each.lastCaughtUpTimestamp() < 0 || nowMs - each.lastCaughtUpTimestamp() > caughtUpMs)
                .map(each -> Integer.toString(each.replicaId())).toList();
        if (voters.size() - 1 - behind.size() > voters.size() / 2) return;
        if (behind.isEmpty()) {
            quorumWarnings.add("the quorum has no spare voter, so metadata cannot change while this node is down");
        } else {
            quorumObstacles.add("the quorum would lose its majority, because " + (behind.size() == 1
                    ? "controller " + behind.getFirst() + " is" : "controllers " + String.join(", ", behind) + " are")
                    + " down or not caught up");
        }
    }

    /// A broker that has restarted is in sync by its own connections. It may not be reached at its new address yet, and
    /// writes would wait for that if it became a leader.
    ///
    /// @param unreached the other remaining brokers that `broker` cannot reach
    public void contacts(int broker, List<Integer> unreached) {
        for (int each : unreached) unreachedBy.computeIfAbsent(each, _ -> new ArrayList<>()).add("" + broker);
    }

    /// Clients find a broker's new address later than the other brokers do.
    ///
    /// @param brokers the remaining ones whose name has lately got another address
    public void moved(List<Integer> brokers) {
        moved.addAll(brokers);
    }

    public static String unknownContacts(int broker) {
        return "broker " + broker + " has not said whether it reaches the other brokers";
    }

    /// Says why the node may not stop now. It may stop if the result is empty.
    public List<String> obstacles() {
        var found = new ArrayList<>(quorumObstacles);
        below.describe(found, "would stay below min.insync.replicas");
        falling.describe(found, "would fall below min.insync.replicas");
        copying.describe(found, "would lose the only whole replica during a reassignment");
        unreachedBy.forEach((broker, others) -> found.add("broker " + broker + " cannot be reached by "
                + (others.size() == 1 ? "broker " : "brokers ") + String.join(", ", others)));
        for (int each : moved) found.add("broker " + each + " has a new address, which clients may not know yet");
        return found;
    }

    /// Says what is unavailable whenever this node is down.
    public List<String> warnings() {
        var found = new ArrayList<>(quorumWarnings);
        withoutSpare.describe(found, "without a spare replica will reject writes while this node is down");
        return found;
    }
}
