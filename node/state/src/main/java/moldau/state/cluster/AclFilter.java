package moldau.state.cluster;

import java.util.ArrayList;
import moldau.wire.Errors;
import moldau.wire.acl.AclOperation;
import moldau.wire.acl.AclPermission;
import moldau.wire.acl.PatternType;
import moldau.wire.acl.ResourceType;
import moldau.wire.message.DeleteAclsRequest;
import moldau.wire.message.DescribeAclsRequest;
import moldau.wire.message.DescribeAclsResponse;

/// A filter for ACLs (KIP-140, KIP-290). A field that is null or ANY matches everything.
///
/// @param patternType MATCH selects every ACL that applies to the named resource: literal, wildcard or prefixed
public record AclFilter(
        ResourceType resourceType, String resourceName, PatternType patternType, String principal, String host,
        AclOperation operation, AclPermission permission) {

    static AclFilter of(DescribeAclsRequest it) {
        return new AclFilter(ResourceType.of(it.resourceTypeFilter()), it.resourceNameFilter(),
                PatternType.of(it.patternTypeFilter()), it.principalFilter(), it.hostFilter(),
                AclOperation.of(it.operation()), AclPermission.of(it.permissionType()));
    }

    static AclFilter of(DeleteAclsRequest.Filter it) {
        return new AclFilter(ResourceType.of(it.resourceTypeFilter()), it.resourceNameFilter(),
                PatternType.of(it.patternTypeFilter()), it.principalFilter(), it.hostFilter(),
                AclOperation.of(it.operation()), AclPermission.of(it.permissionType()));
    }

    /// The answer to DescribeAcls: a read of the image.
    public static DescribeAclsResponse describe(ClusterImage image, DescribeAclsRequest request) {
        AclFilter filter = of(request);
        Problem wrong = filter.check();
        // A code of a later version matches no ACL here. Apache Kafka refuses only the code 0, which means unknown.
        boolean namesUnknown = request.resourceTypeFilter() == 0 || request.patternTypeFilter() == 0
                || request.operation() == 0 || request.permissionType() == 0;
        if (namesUnknown) {
            return DescribeAclsResponse.DEFAULT
                    .withErrorCode(wrong.code()).withErrorMessage(wrong.message());
        }
        var resources = new ArrayList<DescribeAclsResponse.Resource>();
        image.acls().eachPattern((pattern, acls) -> {
            var found = acls.stream().filter(filter::matches)
                    .map(acl -> new DescribeAclsResponse.Acl(
                            acl.principal(), acl.host(), acl.operation(), acl.permissionType()))
                    .toList();
            if (found.isEmpty()) return;
            resources.add(new DescribeAclsResponse.Resource(
                    pattern.resourceType(), pattern.name(), pattern.patternType(), found));
        });
        return DescribeAclsResponse.DEFAULT.withResources(resources);
    }

    /// Rejects a filter with an unknown code, which may come from a later version and could mean anything.
    Problem check() {
        if (resourceType == ResourceType.UNKNOWN || patternType == PatternType.UNKNOWN) {
            return new Problem(Errors.INVALID_REQUEST, "Unknown patternFilter.");
        }
        if (operation == AclOperation.UNKNOWN || permission == AclPermission.UNKNOWN) {
            return new Problem(Errors.INVALID_REQUEST, "Unknown entryFilter.");
        }
        return Problem.NONE;
    }

    public boolean matches(Acl acl) {
        return (resourceType == ResourceType.ANY || resourceType.code() == acl.resourceType())
                && matchesName(acl)
                && (principal == null || principal.equals(acl.principal()))
                && (host == null || host.equals(acl.host()))
                && (operation == AclOperation.ANY || operation.code() == acl.operation())
                && (permission == AclPermission.ANY || permission.code() == acl.permissionType());
    }

    private boolean matchesName(Acl acl) {
        PatternType its = PatternType.of(acl.patternType());
        return switch (patternType) {
            case ANY -> resourceName == null || resourceName.equals(acl.resourceName());
            case MATCH -> resourceName == null || resourceName.equals(acl.resourceName())
                    && its == PatternType.LITERAL
                    || its == PatternType.LITERAL && acl.resourceName().equals(Acl.ANY)
                    || its == PatternType.PREFIXED && resourceName.startsWith(acl.resourceName());
            case LITERAL, PREFIXED -> its == patternType
                    && (resourceName == null || resourceName.equals(acl.resourceName()));
            case UNKNOWN -> false;
        };
    }
}
