package moldau.client.engine.admin;

import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import moldau.client.Refused;
import moldau.client.net.Links;
import moldau.wire.message.CreateAclsRequest;
import moldau.wire.message.CreateAclsResponse;
import moldau.wire.message.DeleteAclsRequest;
import moldau.wire.message.DeleteAclsResponse;
import moldau.wire.message.DescribeAclsRequest;
import moldau.wire.message.DescribeAclsResponse;

/// Describes, creates and deletes ACLs (KIP-140).
public final class AdminAcls {
    private final Links links;

    AdminAcls(Links links) {
        this.links = links;
    }

    /// Returns the ACLs that match a filter.
    ///
    /// @throws Refused with `SECURITY_DISABLED` if the cluster has no authorizer
    public List<AclRow> describe(AclRow filter) {
        return listed(describeRequest(filter).await());
    }

    public AdminRequest<DescribeAclsResponse> describeRequest(AclRow filter) {
        var request = new DescribeAclsRequest(filter.resourceType(), filter.resourceName(), filter.patternType(),
                filter.principal(), filter.host(), filter.operation(), filter.permissionType());
        return AdminRequest.of(links, request, DescribeAclsResponse.class);
    }

    /// Returns the ACLs in a response, or throws its error.
    public static List<AclRow> listed(DescribeAclsResponse answer) {
        Refused.check(answer.errorCode(), "ACLs", answer.errorMessage());
        return answer.resources().stream().flatMap(on -> on.acls().stream().map(it -> new AclRow(on.resourceType(),
                on.resourceName(), on.patternType(), it.principal(), it.host(), it.operation(), it.permissionType())))
                .toList();
    }

    public <K> BulkCall<K, Void> create(Collection<K> acls, Function<K, AclRow> rowOf) {
        return BulkCall.inOrder(links, acls, some -> {
            var rows = some.stream().map(rowOf).map(it -> new CreateAclsRequest.Creation(it.resourceType(),
                    it.resourceName(), it.patternType(), it.principal(), it.host(), it.operation(),
                    it.permissionType()));
            return links.askAny(new CreateAclsRequest(rows.toList()), CreateAclsResponse.class).results();
        }).limitedTo(BulkCall.RECORDS_MAX, _ -> 1)
                .checkedBy((_, row) -> Refused.check(row.errorCode(), "ACL", row.errorMessage()));
    }

    /// Deletes the ACLs that match each filter, and returns them.
    public <K> BulkCall<K, List<DeleteAclsResponse.Acl>> delete(
            Collection<K> filters, Function<K, AclRow> rowOf) {
        return BulkCall.inOrder(links, filters, some -> {
            var rows = some.stream().map(rowOf).map(it -> new DeleteAclsRequest.Filter(it.resourceType(),
                    it.resourceName(), it.patternType(), it.principal(), it.host(), it.operation(),
                    it.permissionType()));
            return links.askAny(new DeleteAclsRequest(rows.toList()), DeleteAclsResponse.class).filterResults();
        }).map((_, row) -> {
            Refused.check(row.errorCode(), "ACLs", row.errorMessage());
            return row.matchingAcls();
        });
    }
}
