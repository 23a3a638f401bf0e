package moldau.client.engine.admin;

import java.util.List;
import moldau.client.Refused;
import moldau.client.net.Links;
import moldau.client.net.Wait;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.message.CreateTopicsRequest;
import moldau.wire.message.DeleteTopicsRequest;
import moldau.wire.message.DescribeClusterRequest;
import moldau.wire.message.DescribeClusterResponse;

/// The deleted topics that a Moldau cluster keeps for some hours. Apache Kafka keeps none.
public final class TopicTrash {
    private final Links links;
    private final AdminTopics topics;

    TopicTrash(Links links) {
        this.links = links;
        this.topics = new AdminTopics(links, (int) links.timeoutMs());
    }

    /// Lists the deleted topics that the caller may describe, with the oldest deletion first.
    public List<DescribeClusterResponse.DeletedTopic> list() {
        return listRequest().await();
    }

    public AdminRequest<List<DescribeClusterResponse.DeletedTopic>> listRequest() {
        var request = DescribeClusterRequest.DEFAULT.withIncludeDeletedTopics(true);
        return AdminRequest.of(links, request, DescribeClusterResponse.class)
                .checked("the cluster", it -> it.errorCode(), it -> it.errorMessage())
                .map(DescribeClusterResponse::deletedTopics);
    }

    /// Brings a topic back with its records, settings and committed offsets. It needs the permission to create it.
    public void undelete(String name, Uuid id) {
        // A controller that ignores the id refuses to create a topic without partitions.
        var topic = CreateTopicsRequest.Topic.DEFAULT.withName(name).withNumPartitions(0).withUndeleteId(id);
        // A broker needs a moment to confirm the deletion, or to find its replicas after a start.
        Wait.on(links).upTo(links.timeoutMs()).retry(() -> topics.create(topic, false),
                why -> why instanceof Refused it && it.code() == Errors.REPLICA_NOT_AVAILABLE);
    }

    /// Deletes a topic permanently, whether it is in use or already deleted.
    ///
    /// @param name is used only in error messages
    public void purge(String name, Uuid id) {
        topics.delete(List.of(name), _ -> new DeleteTopicsRequest.Topic(null, id), _ -> name, true).await().get(name);
    }
}
