package moldau.client.engine.stored;

import java.util.Set;
import java.util.function.Function;
import moldau.base.Endpoint;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.net.Links;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.message.MetadataResponse;

/// Sends requests to the leader of one partition, and follows the leadership when it moves. For one thread.
public final class PartitionLeader {
    private static final Set<Short> PASSING = Set.of(Errors.NOT_LEADER_OR_FOLLOWER, Errors.LEADER_NOT_AVAILABLE,
            Errors.UNKNOWN_TOPIC_OR_PARTITION, Errors.UNKNOWN_TOPIC_ID, Errors.INCONSISTENT_TOPIC_ID,
            Errors.FENCED_LEADER_EPOCH, Errors.UNKNOWN_LEADER_EPOCH, Errors.OFFSET_NOT_AVAILABLE,
            Errors.NOT_ENOUGH_REPLICAS, Errors.REQUEST_TIMED_OUT, Errors.KAFKA_STORAGE_ERROR,
            Errors.REPLICA_NOT_AVAILABLE);
    /// A broker may not have heard of a new topic yet, so a topic counts as deleted only after this time.
    private static final long MISSING_MS = 5_000;

    private final ClusterAdmin admin;
    private final Links links;
    private final TopicPartition partition;
    private final Uuid topicId;
    private Endpoint leader;

    /// The topic was deleted, or another topic has its name now.
    public static final class TopicGone extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    /// @param topicId [Uuid#ZERO] for whichever topic has the name
    public PartitionLeader(ClusterAdmin admin, TopicPartition partition, Uuid topicId) {
        this.admin = admin;
        this.links = admin.links();
        this.partition = partition;
        this.topicId = topicId;
    }

    /// Repeats a call until it has no error that passes by itself, or the client's time for a call is over.
    ///
    /// @param call gets the leader's address, and throws [Refused] for an error in the response
    /// @throws TopicGone only where the topic's id was given
    public <A> A ask(Function<Endpoint, A> call) {
        long beganMs = links.nowMs();
        while (true) {
            RuntimeException why;
            try {
                if (leader == null) leader = find(beganMs);
                return call.apply(leader);
            } catch (Unreachable e) {
                why = e;
            } catch (Refused e) {
                if (!PASSING.contains(e.code())) throw e;
                why = e;
            }
            leader = null;
            if (links.nowMs() - beganMs >= links.timeoutMs() || !links.pause()) throw why;
        }
    }

    private Endpoint find(long beganMs) {
        MetadataResponse.Topic topic = admin.topics().find(partition.topic());
        boolean isAnyTopic = topicId.equals(Uuid.ZERO);
        if (topic != null && (isAnyTopic || topic.topicId().equals(topicId))) {
            for (MetadataResponse.Partition each : topic.partitions()) {
                if (each.partitionIndex() == partition.partition() && each.leaderId() >= 0) {
                    return links.broker(each.leaderId());
                }
            }
        } else if (isAnyTopic) {
            throw new Refused(Errors.UNKNOWN_TOPIC_OR_PARTITION, "partition " + partition, null);
        } else if (links.nowMs() - beganMs >= MISSING_MS) {
            throw new TopicGone();
        }
        throw new Refused(Errors.LEADER_NOT_AVAILABLE, "partition " + partition, null);
    }
}
