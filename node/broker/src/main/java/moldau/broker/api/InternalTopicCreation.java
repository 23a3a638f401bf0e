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

/// Makes the repartition topics and changelogs of streams groups through the controller. Nobody waits for that: members
/// hear with later heartbeats that the topics are there, or why not. On one loop.
final class InternalTopicCreation {
    private static final int VERSION = 7;
    private static final int TIMEOUT_MS = 30_000;
    /// After a refusal the controller is left in peace for so long.
    private static final int RETRY_MS = 2_000;
    /// And its reason is told for so long, if nobody asks again.
    private static final int REMEMBER_MS = 60_000;

    private final ControllerChannel controller;
    private final Map<String, Attempt> attempts = new HashMap<>();

    /// @param refusal of the last attempt that has ended; empty if there was none
    private record Attempt(long retryAtMs, String refusal) {}

    InternalTopicCreation(ControllerChannel controller) {
        this.controller = controller;
    }

    /// @param request of a member, whose rights count and whose quota pays
    /// @return sentences on what keeps topics from being made, each after a space; empty if nothing is known to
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
