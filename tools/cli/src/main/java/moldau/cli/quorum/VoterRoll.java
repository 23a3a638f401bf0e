package moldau.cli.quorum;

import java.util.List;
import java.util.stream.Stream;
import moldau.client.engine.admin.AdminQuorum;
import moldau.wire.message.DescribeQuorumResponse.ReplicaState;

/// The number of voters and which of them are down, as the quorum's leader sees it.
///
/// @param silent the ids of the voters that have not fetched recently
record VoterRoll(int voters, List<Integer> silent) {
    /// A voter counts as down after this long without a fetch, which is KRaft's default fetch timeout. Healthy
    /// followers fetch twice a second.
    private static final long SILENT_MS = 2_000;

    static VoterRoll of(AdminQuorum.Status quorum) {
        var all = quorum.partition().currentVoters();
        // All fetch timestamps use the leader's clock, and the leader's own entry holds its current time.
        long nowMs = all.stream().mapToLong(ReplicaState::lastFetchTimestamp).max().orElse(-1);
        return new VoterRoll(all.size(), all.stream()
                .filter(each -> each.replicaId() != quorum.partition().leaderId())
                .filter(each -> each.lastFetchTimestamp() < 0 || nowMs - each.lastFetchTimestamp() > SILENT_MS)
                .map(ReplicaState::replicaId).toList());
    }

    /// Returns the quorum's state after removing this voter.
    VoterRoll without(int voter) {
        return new VoterRoll(voters - 1, silent.stream().filter(each -> each != voter).toList());
    }

    /// Returns the quorum's state if this voter stopped without being removed.
    VoterRoll withStopped(int voter) {
        return new VoterRoll(voters, Stream.concat(silent.stream(), Stream.of(voter)).distinct().toList());
    }

    /// Returns how many more voters can fail without losing the majority; negative if it is already lost.
    int spare() {
        return voters - silent.size() - (voters / 2 + 1);
    }

    /// Describes the fault tolerance, such as `1 may fail` or `0 may fail: node 3 is not responding`.
    String outlook() {
        String text = Math.max(0, spare()) + " may fail";
        return silent.isEmpty() ? text : text + ": " + silence();
    }

    String silence() {
        String ids = String.join(", ", silent.stream().map(String::valueOf).toList());
        return (silent.size() == 1 ? "node " + ids + " is" : "nodes " + ids + " are") + " not responding";
    }
}
