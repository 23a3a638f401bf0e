package moldau.client.net;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import moldau.base.Endpoint;
import moldau.client.Unreachable;
import moldau.wire.Errors;
import moldau.wire.message.AlterPartitionReassignmentsResponse;
import moldau.wire.message.AlterUserScramCredentialsResponse;
import moldau.wire.message.CreatePartitionsResponse;
import moldau.wire.message.CreateTopicsResponse;
import moldau.wire.message.DeleteTopicsResponse;
import moldau.wire.message.ElectLeadersResponse;
import moldau.wire.message.ListPartitionReassignmentsResponse;
import moldau.wire.message.MetadataRequest;
import moldau.wire.message.MetadataResponse;
import moldau.wire.message.Request;
import moldau.wire.message.Response;
import moldau.wire.message.UpdateFeaturesResponse;

/// Takes a request to the broker that is the controller of a cluster with ZooKeeper. The other brokers of such a
/// cluster do not forward it. They refuse all of it, so it is safe to send it again.
final class ZooKeeperController {
    private static final long RETRY_MS = 100;

    private ZooKeeperController() {}

    /// Asks the controller that Metadata names for as long as the response says that it came from another broker.
    ///
    /// @param first what any broker has answered
    /// @return the last refusal if there is no controller before the deadline
    static CompletableFuture<Response> follow(Links links, Request request, Response first, long deadlineMs) {
        if (!isMisdirected(first) || !links.usesZooKeeper() || links.nowMs() >= deadlineMs) {
            return CompletableFuture.completedFuture(first);
        }
        return links.askSomebody(MetadataRequest.DEFAULT.withTopics(List.of()), links.entrances().all())
                .thenCompose(metadata -> links.ask(addressIn((MetadataResponse) metadata), request))
                .exceptionallyCompose(why -> why.getCause() instanceof Unreachable
                        ? CompletableFuture.completedFuture(first) : CompletableFuture.failedFuture(why))
                .thenCompose(next -> !isMisdirected(next) ? CompletableFuture.completedFuture(next)
                        : pause(links).thenCompose(_ -> follow(links, request, next, deadlineMs)));
    }

    /// @return null during an election
    private static Endpoint addressIn(MetadataResponse metadata) {
        return metadata.brokers().stream().filter(each -> each.nodeId() == metadata.controllerId())
                .map(each -> new Endpoint(each.host(), each.port())).findFirst().orElse(null);
    }

    private static CompletableFuture<Void> pause(Links links) {
        CompletableFuture<Void> over = links.failure().future();
        links.inOrder(() -> links.loop().at(links.nanosIn(RETRY_MS), () -> over.complete(null)));
        return over;
    }

    private static boolean isMisdirected(Response response) {
        Stream<Short> errors = switch (response) {
            case CreateTopicsResponse it -> it.topics().stream().map(each -> each.errorCode());
            case DeleteTopicsResponse it -> it.responses().stream().map(each -> each.errorCode());
            case CreatePartitionsResponse it -> it.results().stream().map(each -> each.errorCode());
            case AlterUserScramCredentialsResponse it -> it.results().stream().map(each -> each.errorCode());
            case ElectLeadersResponse it -> it.replicaElectionResults().stream()
                    .flatMap(each -> each.partitionResult().stream()).map(each -> each.errorCode());
            case AlterPartitionReassignmentsResponse it -> Stream.of(it.errorCode());
            case ListPartitionReassignmentsResponse it -> Stream.of(it.errorCode());
            case UpdateFeaturesResponse it -> Stream.of(it.errorCode());
            default -> Stream.empty();
        };
        return errors.anyMatch(each -> each == Errors.NOT_CONTROLLER);
    }
}
