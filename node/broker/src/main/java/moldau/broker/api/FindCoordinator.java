package moldau.broker.api;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import moldau.broker.connection.Request;
import moldau.broker.connection.Responder;
import moldau.broker.coordinator.CoordinatorTopics;
import moldau.broker.partition.Shards;
import moldau.state.cluster.BrokerImage;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.PartitionImage;
import moldau.state.cluster.TopicImage;
import moldau.state.share.SharePartitionKey;
import moldau.wire.Errors;
import moldau.wire.message.FindCoordinatorRequest;
import moldau.wire.message.FindCoordinatorResponse;
import moldau.wire.message.FindCoordinatorResponse.Coordinator;

/// Which broker coordinates a group, a transactional id or a share partition. A missing internal topic is created
/// on the way; until it is usable the answer is COORDINATOR_NOT_AVAILABLE.
public final class FindCoordinator implements Handler {
    private static final byte GROUP = 0;
    private static final byte TRANSACTION = 1;
    private static final byte SHARE = 2;
    private static final int BATCH = 4;
    private static final int SHARE_SINCE = 6;

    private final Shards shards;
    private final AutoCreation autoCreation;

    public FindCoordinator(Shards shards, AutoCreation autoCreation) {
        this.shards = shards;
        this.autoCreation = autoCreation;
    }

    @Override
    public void handle(Request request, Responder responder) {
        FindCoordinatorRequest body = Bodies.read(request, FindCoordinatorRequest::read);
        ClusterImage image = shards.on(request.loop()).image();
        if (request.version() < BATCH) {
            Coordinator one = find(request, image, body.keyType(), body.key());
            responder.send(FindCoordinatorResponse.DEFAULT
                    .withErrorCode(one.errorCode())
                    .withErrorMessage(one.errorCode() == Errors.NONE ? "NONE" : one.errorMessage())
                    .withNodeId(one.nodeId()).withHost(one.host()).withPort(one.port())::write);
            return;
        }
        var all = new ArrayList<Coordinator>(body.coordinatorKeys().size());
        for (String key : body.coordinatorKeys()) all.add(find(request, image, body.keyType(), key));
        responder.send(FindCoordinatorResponse.DEFAULT.withCoordinators(List.copyOf(all))::write);
    }

    private Coordinator find(Request request, ClusterImage image, byte keyType, String key) {
        return switch (keyType) {
            case GROUP -> of(request, image, key, CoordinatorTopics.OFFSETS);
            case TRANSACTION -> of(request, image, key, CoordinatorTopics.TRANSACTIONS);
            case SHARE -> request.version() >= SHARE_SINCE && SharePartitionKey.isCoordinatorKey(key)
                    ? of(request, image, key, CoordinatorTopics.SHARES)
                    : none(key, Errors.INVALID_REQUEST,
                            "the key of a share partition must be group:topicId:partition, and needs FindCoordinator"
                                    + " version 6 or later");
            default -> none(key, Errors.INVALID_REQUEST, "unknown coordinator type " + keyType);
        };
    }

    private Coordinator of(Request request, ClusterImage image, String key, String internalTopic) {
        TopicImage topic = image.topic(internalTopic);
        if (topic == null) {
            autoCreation.create(Set.of(internalTopic));
            return none(key, Errors.COORDINATOR_NOT_AVAILABLE, null);
        }
        PartitionImage partition = topic.partition(CoordinatorTopics.partitionOf(key, topic.partitionCount()));
        BrokerImage leader = partition.hasLeader() ? image.broker(partition.leader()) : null;
        BrokerImage.Listener at = leader == null || leader.fenced()
                ? null
                : leader.listener(request.listener().name());
        if (at == null) return none(key, Errors.COORDINATOR_NOT_AVAILABLE, null);
        return new Coordinator(key, leader.id(), at.host(), at.port(), Errors.NONE, "");
    }

    private static Coordinator none(String key, short error, String message) {
        return new Coordinator(key, -1, "", -1, error, message == null ? Errors.message(error) : message);
    }
}
