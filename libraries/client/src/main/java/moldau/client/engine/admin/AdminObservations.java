package moldau.client.engine.admin;

import java.util.List;
import moldau.client.net.Links;
import moldau.wire.message.DescribeClusterRequest;
import moldau.wire.message.DescribeClusterResponse;
import moldau.wire.message.DescribeConfigsResponse;
import moldau.wire.mirror.MirrorReport;

/// Asks one of Moldau's brokers what it has observed. These are extensions of DescribeCluster and DescribeConfigs, so a
/// broker of Apache Kafka responds without the part that was asked for.
public final class AdminObservations {
    private final Links links;

    AdminObservations(Links links) {
        this.links = links;
    }

    /// Asks for one page of the lags of the broker's groups.
    ///
    /// @param afterGroup empty for the first page
    public AdminRequest<DescribeClusterResponse> lags(String afterGroup) {
        return request(DescribeClusterRequest.DEFAULT.withLagsAfterGroup(afterGroup));
    }

    /// Asks for one page of the broker's clients.
    public AdminRequest<DescribeClusterResponse> clients(DescribeClusterRequest.ClientQuery query) {
        return request(DescribeClusterRequest.DEFAULT.withClientQuery(query));
    }

    public AdminRequest<DescribeClusterResponse> groupActivity(String group) {
        return request(DescribeClusterRequest.DEFAULT.withActivityOfGroup(group));
    }

    /// Asks how the broker itself logs in to the other nodes.
    public AdminRequest<DescribeClusterResponse> ownAccess() {
        return request(DescribeClusterRequest.DEFAULT.withIncludeOwnAccess(true));
    }

    /// Asks which of these brokers it cannot reach.
    public AdminRequest<DescribeClusterResponse> contacts(List<Integer> brokers) {
        return request(DescribeClusterRequest.DEFAULT.withBrokersToReach(brokers));
    }

    private AdminRequest<DescribeClusterResponse> request(DescribeClusterRequest request) {
        return AdminRequest.of(links, request, DescribeClusterResponse.class);
    }

    /// Asks for the progress of the mirrors on this broker, to which the request has to be sent.
    public AdminRequest<MirrorReport> mirrors(int broker) {
        return AdminRequest.of(links, MirrorReport.request(broker), DescribeConfigsResponse.class)
                .map(answer -> answer.results().getFirst())
                .checked("broker " + broker, it -> it.errorCode(), it -> it.errorMessage())
                .map(result -> MirrorReport.decode(result.configs()));
    }
}
