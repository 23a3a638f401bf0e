package moldau.client.net;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import moldau.base.Endpoint;
import moldau.client.TopicPartition;
import moldau.wire.Errors;
import moldau.wire.message.FindCoordinatorRequest;
import moldau.wire.message.FindCoordinatorResponse;
import moldau.wire.message.MetadataRequest;
import moldau.wire.message.MetadataResponse;
import moldau.wire.message.Request;
import moldau.wire.message.Response;

/// A broker as the leader or coordinator that a request is meant for. When the response is overdue, another broker is
/// asked whether the role has moved. If it has, the request fails as if its connection had closed.
///
/// @param question what the other broker is asked; equal questions share one request
/// @param hasMoved reads the other broker's response, on the event loop
/// @param mayBeRepeated false if a repeated request could take effect twice; it is then given up only while unsent
public record BrokerRole(
        Endpoint at, Supplier<Request> question, Predicate<Response> hasMoved, boolean mayBeRepeated) {
    private static final byte GROUP = 0;

    public static BrokerRole groupCoordinator(Endpoint at, String group) {
        return coordinator(at, GROUP, group);
    }

    /// Returns the role of a coordinator. A request keeps waiting until FindCoordinator names a different broker.
    ///
    /// @param keyType as in FindCoordinator
    public static BrokerRole coordinator(Endpoint at, byte keyType, String key) {
        return new BrokerRole(at,
                () -> FindCoordinatorRequest.DEFAULT.withKeyType(keyType).withCoordinatorKeys(List.of(key)),
                response -> ((FindCoordinatorResponse) response).coordinators().stream().anyMatch(each ->
                        each.errorCode() == Errors.NONE && !at.equals(new Endpoint(each.host(), each.port()))),
                true);
    }

    /// The leader of partitions, for a client without [Leaders]. The role has moved when one of them has.
    public static BrokerRole leader(Endpoint at, int broker, Collection<TopicPartition> partitions) {
        return new BrokerRole(at, () -> metadataOf(partitions.stream().map(TopicPartition::topic).toList()),
                response -> holdsForAny((MetadataResponse) response, partitions, each -> each.leaderId() != broker),
                true);
    }

    /// Whether the response describes one of the partitions in a way that passes the test.
    public static boolean holdsForAny(MetadataResponse response, Collection<TopicPartition> partitions,
            Predicate<MetadataResponse.Partition> test) {
        var wanted = new HashSet<>(partitions);
        for (MetadataResponse.Topic topic : response.topics()) {
            for (MetadataResponse.Partition each : topic.partitions()) {
                if (test.test(each) && wanted.contains(new TopicPartition(topic.name(), each.partitionIndex()))) {
                    return true;
                }
            }
        }
        return false;
    }

    static MetadataRequest metadataOf(Collection<String> topics) {
        return MetadataRequest.DEFAULT.withAllowAutoTopicCreation(false).withTopics(
                topics.stream().distinct().sorted().map(MetadataRequest.Topic.DEFAULT::withName).toList());
    }

    /// The same role for a request that must not take effect twice.
    public BrokerRole unrepeatable() {
        return new BrokerRole(at, question, hasMoved, false);
    }
}
