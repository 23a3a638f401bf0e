package moldau.broker.api;

import java.util.ArrayList;
import java.util.List;
import moldau.broker.config.BalanceSettings;
import moldau.broker.connection.Request;
import moldau.broker.connection.Responder;
import moldau.broker.partition.Shards;
import moldau.broker.remote.ContactProbes;
import moldau.broker.security.OwnPrincipals;
import moldau.state.cluster.BrokerImage;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.ConfigResource;
import moldau.state.cluster.KeptHolders;
import moldau.state.cluster.KeptTopics;
import moldau.wire.Errors;
import moldau.wire.message.DescribeClusterRequest;
import moldau.wire.message.DescribeClusterResponse;

/// The brokers as the client can reach them (KIP-700, behaviour 28).
public final class DescribeCluster implements Handler {
    static final byte BROKERS = 1;
    static final byte CONTROLLERS = 2;
    private static final int BROKERS_TO_REACH_MAX = 10_000;

    private final Shards shards;
    private final String clusterId;
    private final int nodeId;
    private final ObserverQueries observer;
    private final OwnPrincipals principals;
    private final ContactProbes contacts;

    DescribeCluster(Shards shards, String clusterId, int nodeId, ObserverQueries observer, OwnPrincipals principals,
            ContactProbes contacts) {
        this.contacts = contacts;
        this.principals = principals;
        this.observer = observer;
        this.shards = shards;
        this.clusterId = clusterId;
        this.nodeId = nodeId;
    }

    @Override
    public void handle(Request request, Responder responder) {
        DescribeClusterRequest body = Bodies.read(request, DescribeClusterRequest::read);
        int operations = body.includeClusterAuthorizedOperations()
                ? AuthorizedOperations.CLUSTER
                : AuthorizedOperations.OMITTED;
        if (body.endpointType() != BROKERS) {
            responder.send(refusal(body.endpointType(), BROKERS)::write);
            return;
        }
        if (body.brokersToReach().size() > BROKERS_TO_REACH_MAX) {
            responder.send(DescribeClusterResponse.DEFAULT.withErrorCode(Errors.INVALID_REQUEST)
                    .withErrorMessage("Ask about at most " + BROKERS_TO_REACH_MAX + " brokers at once.")::write);
            return;
        }
        ClusterImage image = shards.on(request.loop()).image();
        var cluster = new DescribeClusterResponse(0, Errors.NONE, null, BROKERS, clusterId, nodeId,
                brokers(image, request.listener().name(), body.includeFencedBrokers()), operations,
                body.includeDeletedTopics() ? deletedTopics(image) : List.of());
        if (body.includeOwnAccess()) cluster = cluster.withOwnAccess(principals.describeTo(request.principal()));
        if (body.brokersToReach().isEmpty()) observer.answer(request, body, cluster, responder);
        else answerAfterProbes(request, body, cluster, responder);
    }

    private void answerAfterProbes(
            Request request, DescribeClusterRequest body, DescribeClusterResponse cluster, Responder responder) {
        contacts.findUnreached(body.brokersToReach(), shards.on(request.loop()).image(), unreached -> {
            var probed = cluster.withUnreachedBrokers(unreached)
                    .withMovedBrokers(contacts.moved(body.brokersToReach()));
            request.back(() -> observer.answer(request, body, probed, responder));
        });
    }

    private static List<DescribeClusterResponse.DeletedTopic> deletedTopics(ClusterImage image) {
        String text = image.config(ConfigResource.ALL_BROKERS)
                .get(BalanceSettings.MOLDAU_BALANCE_REMOVED_BROKERS.key());
        List<String> removed = text == null ? List.of() : List.of(text.strip().split("\\s*,\\s*"));
        return KeptTopics.all(image).stream().map(each -> {
            KeptHolders holders = KeptHolders.of(image, each, id -> removed.contains(Integer.toString(id)));
            return new DescribeClusterResponse.DeletedTopic(each.name(), each.id(), each.partitionCount(),
                    each.deletedWallMs(), each.untilWallMs(), holders.all(), holders.sole());
        }).toList();
    }

    /// The answer to who asked for nodes of another kind than this listener tells of.
    static DescribeClusterResponse refusal(byte wanted, byte here) {
        boolean known = wanted == BROKERS || wanted == CONTROLLERS;
        short error = known ? Errors.MISMATCHED_ENDPOINT_TYPE : Errors.UNSUPPORTED_ENDPOINT_TYPE;
        // Apache Kafka's integration tests match on this text.
        String message = known
                ? "The request was sent to an endpoint of type " + name(here)
                        + ", but we wanted an endpoint of type " + name(wanted)
                : "There is no endpoint type " + wanted + ". Ask for 1 (brokers) or 2 (controllers).";
        return new DescribeClusterResponse(0, error, message, here, "", -1, List.of(),
                AuthorizedOperations.OMITTED);
    }

    private static String name(byte type) {
        return type == BROKERS ? "BROKER" : "CONTROLLER";
    }

    private static List<DescribeClusterResponse.Broker> brokers(
            ClusterImage image, String listener, boolean fencedToo) {
        var brokers = new ArrayList<DescribeClusterResponse.Broker>(image.brokers().size());
        for (var entry : image.brokers()) {
            BrokerImage broker = entry.getValue();
            BrokerImage.Listener at = broker.listener(listener);
            if (at == null || broker.fenced() && !fencedToo) continue;
            brokers.add(new DescribeClusterResponse.Broker(
                    broker.id(), at.host(), at.port(), broker.rack(), broker.fenced()));
        }
        return brokers;
    }
}
