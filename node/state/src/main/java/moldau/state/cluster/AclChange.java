package moldau.state.cluster;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import moldau.state.Decision;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.acl.AclOperation;
import moldau.wire.acl.AclPermission;
import moldau.wire.acl.PatternType;
import moldau.wire.acl.ResourceType;
import moldau.wire.message.CreateAclsRequest;
import moldau.wire.message.CreateAclsResponse;
import moldau.wire.message.DeleteAclsRequest;
import moldau.wire.message.DeleteAclsResponse;
import moldau.wire.record.MetadataRecord;
import moldau.wire.record.RemoveAccessControlEntryRecord;

/// Handles CreateAcls and DeleteAcls (KIP-140). Creating an ACL that exists succeeds without writing a record, unless
/// it is one of the [LeftAcls].
final class AclChange {
    /// The most ACL changes per request. As in Kafka, they must fit into one batch of the metadata log, so that they
    /// are atomic.
    private static final int CHANGES_MAX = Batches.RECORDS_MAX;

    private final Scene scene;

    AclChange(Scene scene) {
        this.scene = scene;
    }

    Decision<MetadataRecord, CreateAclsResponse> create(CreateAclsRequest request) {
        var records = new ArrayList<MetadataRecord>();
        var results = new ArrayList<CreateAclsResponse.Creation>();
        var added = new HashSet<Acl>();
        Map<Acl, Uuid> left = null;
        for (var each : request.creations()) {
            Problem problem = check(each);
            results.add(new CreateAclsResponse.Creation(problem.code(), problem.message()));
            if (!problem.isNone()) continue;
            var acl = new Acl(each.resourceType(), each.resourceName(), each.resourcePatternType(),
                    each.principal(), each.host(), each.operation(), each.permissionType());
            if (!added.add(acl)) continue;
            if (scene.image().acls().has(acl)) {
                if (left == null) left = LeftAcls.of(scene.image().acls());
                if (!left.containsKey(acl)) continue;
                records.add(RemoveAccessControlEntryRecord.DEFAULT.withId(left.get(acl)));
            }
            records.add(SecurityRecords.record(newId(), acl));
        }
        if (records.size() > CHANGES_MAX) {
            var tooMany = new CreateAclsResponse.Creation(
                    Errors.POLICY_VIOLATION,
                    "A request can create at most " + CHANGES_MAX + " ACLs. Send them in several requests.");
            results.replaceAll(_ -> tooMany);
            records.clear();
        }
        var response = CreateAclsResponse.DEFAULT.withResults(results);
        return records.isEmpty() ? Decision.answer(response) : Decision.of(records, response);
    }

    private Uuid newId() {
        while (true) {
            Uuid id = Uuid.random(scene.random().bits(), scene.random().bits());
            if (!scene.image().acls().has(id)) return id;
        }
    }

    private Problem check(CreateAclsRequest.Creation it) {
        ResourceType type = ResourceType.of(it.resourceType());
        if (type == ResourceType.CLUSTER && !it.resourceName().equals(ResourceType.CLUSTER_NAME)) {
            return invalid("An ACL on the cluster must have the resource name " + ResourceType.CLUSTER_NAME + ".");
        }
        if (it.resourceName().isEmpty()) return invalid("An ACL needs a resource name, or * for all.");
        if (type == ResourceType.UNKNOWN || type == ResourceType.ANY) {
            return invalid("An ACL needs one resource type, not " + type + ".");
        }
        PatternType pattern = PatternType.of(it.resourcePatternType());
        if (pattern != PatternType.LITERAL && pattern != PatternType.PREFIXED) {
            return invalid("An ACL's pattern type must be LITERAL or PREFIXED, not " + pattern + ".");
        }
        AclOperation operation = AclOperation.of(it.operation());
        if (operation == AclOperation.UNKNOWN || operation == AclOperation.ANY) {
            return invalid("An ACL needs one operation or ALL, not " + operation + ".");
        }
        AclPermission permission = AclPermission.of(it.permissionType());
        if (permission != AclPermission.ALLOW && permission != AclPermission.DENY) {
            return invalid("An ACL's permission must be ALLOW or DENY, not " + permission + ".");
        }
        if (it.principal().indexOf(':') < 0) {
            return invalid("'" + it.principal() + "' is not a principal. Write a type, a colon and a name, such as"
                    + " User:alice.");
        }
        Problem ofGroup = GroupAcls.check(scene.image(), it.principal());
        return ofGroup.isNone() ? checkHost(it.host()) : ofGroup;
    }

    private Problem checkHost(String host) {
        if (host.isEmpty()) return invalid("An ACL needs a host, or * for all.");
        if (host.indexOf('/') < 0) return Problem.NONE;
        if (scene.image().metadataVersion() < Features.METADATA_4_4_IV1) {
            return new Problem(Errors.UNSUPPORTED_VERSION, "An ACL can name a range of addresses only from"
                    + " metadata.version " + Features.metadataName(Features.METADATA_4_4_IV1) + " on. Upgrade that"
                    + " feature first.");
        }
        return HostRange.of(host) != null ? Problem.NONE
                : invalid("'" + host + "' is not a range of addresses such as 10.0.0.0/8.");
    }

    Decision<MetadataRecord, DeleteAclsResponse> delete(DeleteAclsRequest request) {
        var removed = new LinkedHashSet<Uuid>();
        var results = new ArrayList<DeleteAclsResponse.Filter>();
        for (var each : request.filters()) {
            AclFilter filter = AclFilter.of(each);
            Problem problem = filter.check();
            results.add(problem.isNone()
                    ? DeleteAclsResponse.Filter.DEFAULT.withMatchingAcls(matching(filter, removed))
                    : DeleteAclsResponse.Filter.DEFAULT
                            .withErrorCode(problem.code()).withErrorMessage(problem.message()));
        }
        if (removed.size() > CHANGES_MAX) {
            results.replaceAll(_ -> DeleteAclsResponse.Filter.DEFAULT
                    .withErrorCode(Errors.INVALID_REQUEST)
                    .withErrorMessage("A request can delete at most " + CHANGES_MAX + " ACLs. Use narrower filters."));
            removed.clear();
        }
        var response = DeleteAclsResponse.DEFAULT.withFilterResults(results);
        if (removed.isEmpty()) return Decision.answer(response);
        List<MetadataRecord> records = new ArrayList<>();
        for (Uuid id : removed) records.add(RemoveAccessControlEntryRecord.DEFAULT.withId(id));
        return Decision.of(records, response);
    }

    private List<DeleteAclsResponse.Acl> matching(AclFilter filter, Set<Uuid> removed) {
        var found = new ArrayList<DeleteAclsResponse.Acl>();
        scene.image().acls().each((id, acl) -> {
            if (!filter.matches(acl)) return;
            removed.add(id);
            found.add(DeleteAclsResponse.Acl.DEFAULT
                    .withResourceType(acl.resourceType()).withResourceName(acl.resourceName())
                    .withPatternType(acl.patternType()).withPrincipal(acl.principal()).withHost(acl.host())
                    .withOperation(acl.operation()).withPermissionType(acl.permissionType()));
        });
        return found;
    }

    private static Problem invalid(String why) {
        return new Problem(Errors.INVALID_REQUEST, why);
    }
}
