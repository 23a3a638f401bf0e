package moldau.cli.quorum;

import java.util.List;
import java.util.stream.Stream;
import moldau.client.Quorum;
import moldau.wire.message.DescribeQuorumResponse.ReplicaState;

/// Who votes, and who of them is there, as the leader of the quorum knows it.
///
/// @param silent ids of voters that the leader does not hear from
record VoterRoll(int voters, List<Integer> silent) {
    /// Followers fetch twice a second; Kafka's controllers give each other up after this long.
    private static final long SILENT_MS = 2_000;

    static VoterRoll of(Quorum.Status quorum) {
        var all = quorum.partition().currentVoters();
        // The leader's own row has the time of its clock, by which the others' are.
        long nowMs = all.stream().mapToLong(ReplicaState::lastFetchTimestamp).max().orElse(-1);
        return new VoterRoll(all.size(), all.stream()
                .filter(each -> each.replicaId() != quorum.partition().leaderId())
                .filter(each -> each.lastFetchTimestamp() < 0 || nowMs - each.lastFetchTimestamp() > SILENT_MS)
                .map(ReplicaState::replicaId).toList());
    }

    /// As it would be without one of the voters.
    VoterRoll without(int voter) {
        return new VoterRoll(voters - 1, silent.stream().filter(each -> each != voter).toList());
    }

    /// As it would be if one of the voters stopped, but stayed a voter.
    VoterRoll withStopped(int voter) {
        return new VoterRoll(voters, Stream.concat(silent.stream(), Stream.of(voter)).distinct().toList());
    }

    /// How many more may fail while a majority is left; below 0 if there is none.
    int spare() {
        return voters - silent.size() - (voters / 2 + 1);
    }

    /// Such as `1 may fail`, or `0 may fail: node 3 is not heard from`.
    String outlook() {
        String text = Math.max(0, spare()) + " may fail";
        return silent.isEmpty() ? text : text + ": " + silence();
    }

    String silence() {
        String ids = String.join(", ", silent.stream().map(String::valueOf).toList());
        return (silent.size() == 1 ? "node " + ids + " is" : "nodes " + ids + " are") + " not responding";
    }
}
