package moldau.server;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import moldau.broker.Node;
import moldau.broker.config.Configs;
import moldau.broker.config.QuorumSettings;
import moldau.broker.remote.ContactSurvey;
import moldau.client.net.Wait;
import moldau.http.Call;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.PartitionImage;
import moldau.state.cluster.TopicImage;
import moldau.status.StopCheck;
import moldau.wire.Errors;
import moldau.wire.message.DescribeQuorumResponse;

/// `GET /may-stop`: whether this node may stop now. The node decides from its own metadata, after the active controller
/// has confirmed that this metadata is current. If it cannot find out, the answer is no.
final class StopRoute {
    private static final long CONTROLLER_MS_MAX = 2_000;
    private static final long METADATA_MS_MAX = 1_000;
    private static final long PAUSE_MS = 10;

    private final Node node;
    /// Callers share a request to the controller, so that they cannot pile requests up while there is no controller.
    private CompletableFuture<DescribeQuorumResponse> latestRequest = CompletableFuture.completedFuture(null);

    private record Verdict(List<String> obstacles, List<String> warnings) {
        static Verdict unknown(String why) {
            return new Verdict(List.of(why), List.of());
        }
    }

    StopRoute(Node node) {
        this.node = node;
    }

    /// @param withReasons whether the response may name topics
    void answer(Call call, boolean withReasons) throws IOException {
        Verdict verdict = verdict();
        var lines = new ArrayList<>(List.of(verdict.obstacles.isEmpty() ? "may stop" : "may not stop"));
        if (withReasons) {
            lines.addAll(verdict.obstacles);
            for (String each : verdict.warnings) lines.add("warning: " + each);
        }
        call.with("Cache-Control", "no-store");
        call.text(verdict.obstacles.isEmpty() ? 200 : 503, String.join("\n", lines) + "\n");
    }

    private Verdict verdict() {
        DescribeQuorumResponse.Partition quorum = quorum();
        if (quorum == null) return Verdict.unknown("no active controller responds, so the cluster's state is unknown");
        ClusterImage image = awaitApplied(quorum.highWatermark()) ? node.vitals().image() : null;
        if (image == null) return Verdict.unknown("this node has not caught up with the metadata");
        int id = node.settings().nodeId();
        var check = new StopCheck(id);
        check.quorum(quorum, Math.max(StopCheck.CAUGHT_UP_MS,
                node.settings().settings().get(QuorumSettings.CONTROLLER_QUORUM_FETCH_TIMEOUT_MS)));
        var configs = new Configs(node.settings());
        for (var entry : image.topics()) {
            TopicImage topic = entry.getValue();
            for (int i = 0; i < topic.partitionCount(); i++) {
                PartitionImage partition = topic.partition(i);
                if (!partition.replicas().has(id)) continue;
                check.partition(topic.name(), i, partition.replicas().without(partition.adding()).toList(),
                        partition.isr().toList(), configs.of(topic.name(), image).minIsr());
                check.reassignment(topic.name(), i, partition.adding().toList(), partition.isr().toList());
            }
        }
        var obstacles = new ArrayList<String>();
        if (check.obstacles().isEmpty() && node.probes().contactsOfOthers(image) instanceof ContactSurvey survey) {
            for (int broker : survey.asked()) {
                if (survey.unreachedBy(broker) instanceof List<Integer> unreached) check.contacts(broker, unreached);
                else obstacles.add(StopCheck.unknownContacts(broker));
            }
            check.moved(ContactSurvey.others(image, id).stream()
                    .filter(each -> survey.hasMoved(each) || node.movedBrokers().has(each)).toList());
        }
        obstacles.addAll(0, check.obstacles());
        return new Verdict(obstacles, check.warnings());
    }

    /// @return null if no controller that has committed something in its own epoch responds in time
    private DescribeQuorumResponse.Partition quorum() {
        DescribeQuorumResponse response = sharedQuorumRequest().copy()
                .completeOnTimeout(null, CONTROLLER_MS_MAX, TimeUnit.MILLISECONDS).join();
        if (response == null || response.errorCode() != Errors.NONE) return null;
        DescribeQuorumResponse.Partition quorum = response.topics().getFirst().partitions().getFirst();
        return quorum.errorCode() == Errors.NONE && quorum.highWatermark() >= 0 ? quorum : null;
    }

    private synchronized CompletableFuture<DescribeQuorumResponse> sharedQuorumRequest() {
        if (latestRequest.isDone()) latestRequest = node.probes().describeQuorum();
        return latestRequest;
    }

    private boolean awaitApplied(long end) {
        return Wait.inRealTime().upTo(METADATA_MS_MAX).every(PAUSE_MS).until(() -> node.appliedEnd() >= end);
    }
}
