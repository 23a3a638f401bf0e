package moldau.cli.doctor;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import moldau.base.Endpoint;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.engine.admin.AdminQuorum;
import moldau.wire.Errors;
import moldau.wire.message.DescribeQuorumResponse;
import moldau.wire.message.DescribeQuorumResponse.ReplicaState;

/// Checks that a controller is active and that all voters follow it. A broker forwards the request to the controller.
final class QuorumCheck {
    private static final String STEP = "quorum";
    /// A voter counts as down after this long without a fetch. Healthy voters fetch twice a second.
    private static final long SILENT_MS = 5_000;

    private QuorumCheck() {}

    /// @param broker the settings of a broker; empty if they cannot be read
    /// @return the result of this step, and then the problems with the voters' addresses
    static List<CheckResult> of(
            Requests requests, Endpoint at, Map<String, String> broker, NodeAddressCheck addresses) {
        try {
            AdminQuorum.Status answer = requests.ask(at, requests.admin().quorum().describeRequest());
            DescribeQuorumResponse.Partition quorum = answer.partition();
            return Stream.concat(Stream.of(of(quorum)), addresses.ofVoters(answer, silent(quorum)).stream()).toList();
        } catch (Refused refused) {
            return List.of(switch (refused.code()) {
                case Errors.CLUSTER_AUTHORIZATION_FAILED ->
                        CheckResult.skipped(STEP, "This check needs the Describe permission on the cluster.");
                case Errors.UNSUPPORTED_VERSION -> CheckResult.skipped(STEP,
                        "The cluster does not describe a KRaft quorum. It may use ZooKeeper, or be a hosted service.");
                default -> noController(refused.words(), broker);
            });
        } catch (Unreachable unreachable) {
            return List.of(noController(unreachable.getMessage(), broker));
        }
    }

    private static CheckResult noController(String why, Map<String, String> broker) {
        String key = broker.getOrDefault("controller.quorum.voters", "").isBlank()
                ? "controller.quorum.bootstrap.servers" : "controller.quorum.voters";
        String where = broker.containsKey(key) ? key + "=" + broker.get(key)
                : "controller.quorum.voters or controller.quorum.bootstrap.servers";
        return CheckResult.failed(STEP, "The broker responds, but it reaches no active controller (" + why + ")."
                + " Topics cannot be created, and failed leaders are not replaced.",
                "Start a majority of the controllers, and check that all nodes can reach them at " + where + ".");
    }

    /// Returns the voters that do not fetch from the leader.
    private static List<Integer> silent(DescribeQuorumResponse.Partition quorum) {
        List<ReplicaState> voters = quorum.currentVoters();
        long newestMs = voters.stream().mapToLong(ReplicaState::lastFetchTimestamp).max().orElse(0);
        return voters.stream().filter(each -> each.replicaId() != quorum.leaderId()
                && newestMs - each.lastFetchTimestamp() > SILENT_MS).map(ReplicaState::replicaId).toList();
    }

    private static CheckResult of(DescribeQuorumResponse.Partition quorum) {
        List<ReplicaState> voters = quorum.currentVoters();
        List<Integer> silent = silent(quorum);
        String text = "Controller " + quorum.leaderId() + " is active, and " + (voters.size() - silent.size()) + " of "
                + voters.size() + " voters follow the metadata log.";
        return silent.isEmpty() ? CheckResult.ok(STEP, text) : CheckResult.warning(STEP, text,
                "Start the controllers " + silent + ", or check that they can reach the active controller.");
    }
}
