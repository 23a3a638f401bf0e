package moldau.client.admin;

import java.util.ArrayList;
import java.util.List;
import moldau.client.common.acl.AccessControlEntry;
import moldau.client.common.acl.AccessControlEntryFilter;
import moldau.client.common.acl.AclBinding;
import moldau.client.common.acl.AclBindingFilter;
import moldau.client.common.acl.AclOperation;
import moldau.client.common.acl.AclPermissionType;
import moldau.client.common.errors.ApiException;
import moldau.client.common.errors.Translation;
import moldau.client.common.resource.PatternType;
import moldau.client.common.resource.ResourcePattern;
import moldau.client.common.resource.ResourcePatternFilter;
import moldau.client.common.resource.ResourceType;
import moldau.client.engine.admin.AclRow;
import moldau.wire.Errors;
import moldau.wire.message.DeleteAclsResponse;

/// Converts between the admin API's classes for ACLs and the engine's rows.
final class AclViews {
    private AclViews() {}

    static AclRow row(AclBinding binding) {
        return row(binding.toFilter());
    }

    static AclRow row(AclBindingFilter filter) {
        ResourcePatternFilter pattern = filter.patternFilter();
        AccessControlEntryFilter entry = filter.entryFilter();
        return new AclRow(pattern.resourceType().code(), pattern.name(), pattern.patternType().code(),
                entry.principal(), entry.host(), entry.operation().code(), entry.permissionType().code());
    }

    static AclBinding binding(AclRow row) {
        var pattern = new ResourcePattern(
                ResourceType.fromCode(row.resourceType()), row.resourceName(), PatternType.fromCode(row.patternType()));
        return new AclBinding(pattern, new AccessControlEntry(row.principal(), row.host(),
                AclOperation.fromCode(row.operation()), AclPermissionType.fromCode(row.permissionType())));
    }

    static DeleteAclsResult.FilterResults deleted(List<DeleteAclsResponse.Acl> matches) {
        var results = new ArrayList<DeleteAclsResult.FilterResult>();
        for (var each : matches) {
            AclBinding binding = binding(new AclRow(each.resourceType(), each.resourceName(), each.patternType(),
                    each.principal(), each.host(), each.operation(), each.permissionType()));
            ApiException why = each.errorCode() == Errors.NONE ? null
                    : (ApiException) Translation.of(each.errorCode(), each.errorMessage());
            results.add(new DeleteAclsResult.FilterResult(binding, why));
        }
        return new DeleteAclsResult.FilterResults(results);
    }
}
