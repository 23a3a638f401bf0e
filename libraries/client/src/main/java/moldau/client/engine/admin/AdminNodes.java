package moldau.client.engine.admin;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import moldau.base.Endpoint;
import moldau.client.Refused;
import moldau.client.net.Links;
import moldau.wire.Errors;
import moldau.wire.acl.AclOperation;
import moldau.wire.conversation.ClusterPermission;
import moldau.wire.conversation.Link;
import moldau.wire.message.Api;
import moldau.wire.message.ApiVersionsResponse;
import moldau.wire.message.DescribeAclsResponse;
import moldau.wire.message.DescribeClusterRequest;
import moldau.wire.message.DescribeClusterResponse;
import moldau.wire.message.MetadataResponse;
import moldau.wire.message.UnregisterBrokerRequest;
import moldau.wire.message.UnregisterBrokerResponse;
import moldau.wire.message.UnregisterControllerRequest;
import moldau.wire.message.UnregisterControllerResponse;
import moldau.wire.message.UpdateFeaturesRequest;
import moldau.wire.message.UpdateFeaturesResponse;

/// Describes and unregisters the nodes of a cluster, and reads and updates its features.
public final class AdminNodes {
    private static final byte BROKERS = 1;
    private static final byte CONTROLLERS = 2;

    private final Links links;

    AdminNodes(Links links) {
        this.links = links;
    }

    /// Describes the running brokers, or the controllers if the client is connected to those.
    public DescribeClusterResponse describe() {
        return describe(false, false);
    }

    /// @param withFenced true to include fenced brokers (KIP-1073)
    /// @param withOperations true to include the caller's permissions on the cluster
    public DescribeClusterResponse describe(boolean withFenced, boolean withOperations) {
        return describeRequest(withFenced, withOperations).await();
    }

    public AdminRequest<DescribeClusterResponse> describeRequest(boolean withFenced, boolean withOperations) {
        var request = DescribeClusterRequest.DEFAULT.withIncludeFencedBrokers(withFenced)
                .withIncludeClusterAuthorizedOperations(withOperations)
                .withEndpointType(links.areToControllers() ? CONTROLLERS : BROKERS);
        return AdminRequest.of(links, request, DescribeClusterResponse.class)
                .checked("cluster", it -> it.errorCode(), it -> it.errorMessage());
    }

    /// Describes the brokers with the fenced ones, except before Apache Kafka 4.0, which cannot list those.
    public DescribeClusterResponse registeredBrokers() {
        try {
            return describe(true, false);
        } catch (Refused e) {
            if (e.code() != Errors.UNSUPPORTED_VERSION) throw e;
            return describe();
        }
    }

    /// Returns the brokers as the clients of this listener see them, and the cluster's id.
    public MetadataResponse metadata() {
        return links.metadata(List.of(), false);
    }

    /// Returns the addresses of the running brokers, by id.
    public SortedMap<Integer, Endpoint> addresses() {
        var addresses = new TreeMap<Integer, Endpoint>();
        for (var each : metadata().brokers()) addresses.put(each.nodeId(), new Endpoint(each.host(), each.port()));
        return addresses;
    }

    /// Returns the ids of the running brokers, in order.
    public List<Integer> brokerIds() {
        return List.copyOf(addresses().keySet());
    }

    /// Returns whether the caller has a permission on the cluster.
    public boolean permits(AclOperation operation) {
        return permits(operation, AdminRequest::await);
    }

    /// As [#permits(AclOperation)], but only the bootstrap servers are asked.
    public boolean bootstrapPermits(AclOperation operation) {
        return permits(operation, AdminRequest::awaitFromBootstrap);
    }

    private interface Route {
        <V> V await(AdminRequest<V> request);
    }

    private boolean permits(AclOperation operation, Route route) {
        int operations = route.await(describeRequest(false, true)).clusterAuthorizedOperations();
        return ClusterPermission.byOperations(operations, operation).orElseGet(() -> ClusterPermission.byProbe(
                route.await(AdminRequest.of(links, ClusterPermission.PROBE, DescribeAclsResponse.class)), operation));
    }

    /// Asks for the cluster's finalized features, and for those that the responding node supports (KIP-584). Every node
    /// answers it, without any permission.
    public AdminRequest<ApiVersionsResponse> featuresRequest() {
        return AdminRequest.of(links, Link.HELLO, ApiVersionsResponse.class)
                .checked("features", it -> it.errorCode(), _ -> null);
    }

    /// Updates all of these features, or none.
    public BulkCall<String, Void> updateFeatures(
            List<UpdateFeaturesRequest.FeatureUpdate> updates, boolean validateOnly) {
        var request = AdminRequest.of(links, new UpdateFeaturesRequest((int) links.timeoutMs(), updates, validateOnly),
                UpdateFeaturesResponse.class);
        List<String> names = updates.stream().map(UpdateFeaturesRequest.FeatureUpdate::feature).toList();
        // Each feature finds its error in the whole response.
        var call = BulkCall.inOrder(links, names, some -> Collections.nCopies(some.size(), request.await()));
        return call.checkedBy((name, answer) -> {
            for (var each : answer.results()) {
                if (each.feature().equals(name)) Refused.check(each.errorCode(), name, each.errorMessage());
            }
            Refused.check(answer.errorCode(), "", answer.errorMessage());
        });
    }

    /// Returns the APIs and versions that each of these nodes supports.
    public KeyedResults<Endpoint, Map<Api, ApiVersionsResponse.ApiVersion>> apiVersions(Collection<Endpoint> nodes) {
        return BulkCall.separately(links, nodes, links::askVersions).await();
    }

    public AdminRequest<UnregisterBrokerResponse> unregisterBrokerRequest(int id) {
        return AdminRequest.of(links, new UnregisterBrokerRequest(id), UnregisterBrokerResponse.class)
                .checked("broker " + id, it -> it.errorCode(), it -> it.errorMessage());
    }

    public AdminRequest<UnregisterControllerResponse> unregisterControllerRequest(int id) {
        return AdminRequest.of(links, new UnregisterControllerRequest(id), UnregisterControllerResponse.class)
                .checked("controller " + id, it -> it.errorCode(), it -> it.errorMessage());
    }
}
