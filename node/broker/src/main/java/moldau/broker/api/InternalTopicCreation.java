package moldau.broker.api;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.broker.connection.Request;
import moldau.broker.controller.ControllerChannel;
import moldau.broker.partition.Shard;
import moldau.state.streams.TopologyLayout;
import moldau.wire.Errors;
import moldau.wire.message.CreateTopicsRequest;
import moldau.wire.message.CreateTopicsResponse;
import moldau.wire.record.StreamsGroupTopologyValue.TopicInfo;

/// Creates the repartition and changelog topics of streams groups through the controller. No request waits for this:
/// later heartbeats tell the members the result. Each event loop has its own instance.
final class InternalTopicCreation {
    private static final int VERSION = 7;
    private static final int TIMEOUT_MS = 30_000;
    /// The backoff after the controller has refused to create a topic.
    private static final int RETRY_MS = 2_000;
    /// How long the reason for a refusal is remembered if no member triggers another attempt.
    private static final int REMEMBER_MS = 60_000;

    private final ControllerChannel controller;
    private final Map<String, Attempt> attempts = new HashMap<>();

    /// @param refusal the error message of the last finished attempt, or empty
    private record Attempt(long retryAtMs, String refusal) {}

    InternalTopicCreation(ControllerChannel controller) {
        this.controller = controller;
    }

    /// @param request a member's heartbeat, whose permissions and quota apply
    /// @return sentences that say why topics cannot be created, each with a leading space; empty if no reason is known
    String create(List<TopicInfo> missing, Request request, Shard shard) {
        long nowMs = shard.clock().nowMs();
        attempts.values().removeIf(each -> each.retryAtMs + REMEMBER_MS < nowMs);
        var forbidden = new ArrayList<String>();
        var refused = new ArrayList<String>();
        var due = new ArrayList<CreateTopicsRequest.Topic>();
        for (TopicInfo each : missing) {
            if (!request.creatable().test(each.name())) {
                forbidden.add(each.name());
                continue;
            }
            Attempt last = attempts.getOrDefault(each.name(), new Attempt(nowMs, ""));
            if (!last.refusal.isEmpty()) refused.add(each.name() + " (" + last.refusal + ")");
            if (nowMs < last.retryAtMs) continue;
            attempts.put(each.name(), new Attempt(nowMs + TIMEOUT_MS, last.refusal));
            due.add(topic(each));
        }
        if (!due.isEmpty()) {
            var question = CreateTopicsRequest.DEFAULT.withTopics(due).withTimeoutMs(TIMEOUT_MS);
            controller.ask(request.asker(), question, VERSION, shard.loop(),
                    answer -> ended((CreateTopicsResponse) answer, shard.clock().nowMs()));
        }
        return (forbidden.isEmpty() ? ""
                : " This user is not authorized to create " + TopologyLayout.some(forbidden) + ".")
                + (refused.isEmpty() ? "" : " The cluster refused to create " + TopologyLayout.some(refused) + ".");
    }

    private void ended(CreateTopicsResponse answer, long nowMs) {
        for (CreateTopicsResponse.Topic each : answer.topics()) {
            if (each.errorCode() == Errors.NONE || each.errorCode() == Errors.TOPIC_ALREADY_EXISTS) {
                attempts.remove(each.name());
            } else {
                attempts.put(each.name(), new Attempt(nowMs + RETRY_MS,
                        each.errorMessage() == null ? Errors.message(each.errorCode()) : each.errorMessage()));
            }
        }
    }

    private static CreateTopicsRequest.Topic topic(TopicInfo wanted) {
        return CreateTopicsRequest.Topic.DEFAULT
                .withName(wanted.name())
                .withNumPartitions(wanted.partitions())
                .withReplicationFactor(wanted.replicationFactor() == 0 ? -1 : wanted.replicationFactor())
                .withConfigs(wanted.topicConfigs().stream()
                        .map(each -> new CreateTopicsRequest.Config(each.key(), each.value())).toList());
    }
}
