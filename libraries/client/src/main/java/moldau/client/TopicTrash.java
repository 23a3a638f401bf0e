package moldau.client;

import java.util.List;
import moldau.base.Internal;
import moldau.client.net.Links;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.message.CreateTopicsRequest;
import moldau.wire.message.DeleteTopicsRequest;
import moldau.wire.message.DeleteTopicsResponse;
import moldau.wire.message.DescribeClusterRequest;
import moldau.wire.message.DescribeClusterResponse;

/// The deleted topics that a Moldau cluster keeps for some hours. Apache Kafka keeps none.
public final class TopicTrash {
    private final Admin admin;

    public TopicTrash(Admin admin) {
        this.admin = admin;
    }

    /// Lists the deleted topics that the caller may describe, with the oldest deletion first.
    ///
    /// @hidden Programs should use the command `moldau topic`.
    @Internal
    public List<DescribeClusterResponse.DeletedTopic> list() {
        var request = DescribeClusterRequest.DEFAULT.withIncludeDeletedTopics(true);
        var answer = admin.links().askAny(request, DescribeClusterResponse.class);
        Refused.check(answer.errorCode(), "the cluster", answer.errorMessage());
        return answer.deletedTopics();
    }

    /// Brings a topic back with its records, settings and committed offsets. It needs the permission to create it.
    ///
    /// @hidden Programs should use the command `moldau topic`.
    @Internal
    public void undelete(String name, Uuid id) {
        // A controller that ignores the id refuses to create a topic without partitions.
        var topic = CreateTopicsRequest.Topic.DEFAULT.withName(name).withNumPartitions(0).withUndeleteId(id);
        Links links = admin.links();
        long deadlineMs = links.nowMs() + links.timeoutMs();
        while (true) {
            try {
                admin.createTopic(topic, false);
                return;
            } catch (Refused e) {
                // A broker needs a moment to confirm the deletion, or to find its replicas after a start.
                if (e.code() != Errors.REPLICA_NOT_AVAILABLE || links.nowMs() >= deadlineMs || !links.pause()) throw e;
            }
        }
    }

    /// Deletes a topic permanently, whether it is in use or already deleted.
    ///
    /// @param name is used only in error messages
    /// @hidden Programs should use the command `moldau topic`.
    @Internal
    public void purge(String name, Uuid id) {
        var request = DeleteTopicsRequest.DEFAULT.withTopics(List.of(new DeleteTopicsRequest.Topic(null, id)))
                .withPurge(true).withTimeoutMs((int) admin.links().timeoutMs());
        var answer = admin.links().askAny(request, DeleteTopicsResponse.class);
        var result = answer.responses().getFirst();
        Refused.check(result.errorCode(), "topic " + name, result.errorMessage(), answer.throttleTimeMs());
    }
}
