package moldau.client.admin;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.client.Refused;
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
import moldau.client.net.Links;
import moldau.wire.Errors;
import moldau.wire.message.CreateAclsRequest;
import moldau.wire.message.CreateAclsResponse;
import moldau.wire.message.DeleteAclsRequest;
import moldau.wire.message.DeleteAclsResponse;
import moldau.wire.message.DescribeAclsRequest;
import moldau.wire.message.DescribeAclsResponse;

/// Sends the ACL requests, and converts between the API's ACL classes and the protocol's messages.
final class AclViews {
    private AclViews() {}

    /// Creates the ACLs, and returns the broker's result for each.
    static Map<AclBinding, CreateAclsResponse.Creation> create(Links links, Collection<AclBinding> bindings) {
        var asked = new ArrayList<AclBinding>(bindings);
        var rows = new ArrayList<CreateAclsRequest.Creation>();
        for (AclBinding each : asked) {
            ResourcePattern pattern = each.pattern();
            AccessControlEntry entry = each.entry();
            rows.add(new CreateAclsRequest.Creation(pattern.resourceType().code(), pattern.name(),
                    pattern.patternType().code(), entry.principal(), entry.host(), entry.operation().code(),
                    entry.permissionType().code()));
        }
        var answers = links.askAny(new CreateAclsRequest(rows), CreateAclsResponse.class).results();
        var found = new HashMap<AclBinding, CreateAclsResponse.Creation>();
        for (int i = 0; i < asked.size(); i++) found.put(asked.get(i), answers.get(i));
        return found;
    }

    static Void done(Map<AclBinding, CreateAclsResponse.Creation> all, AclBinding binding) {
        CreateAclsResponse.Creation answer = all.get(binding);
        if (answer.errorCode() == Errors.NONE) return null;
        throw new Refused(answer.errorCode(), binding.toString(), answer.errorMessage());
    }

    /// Deletes the ACLs that match the filters, and returns the broker's result for each filter.
    static Map<AclBindingFilter, DeleteAclsResponse.Filter> delete(
            Links links, Collection<AclBindingFilter> filters) {
        var asked = new ArrayList<AclBindingFilter>(filters);
        var rows = new ArrayList<DeleteAclsRequest.Filter>();
        for (AclBindingFilter each : asked) {
            ResourcePatternFilter pattern = each.patternFilter();
            AccessControlEntryFilter entry = each.entryFilter();
            rows.add(new DeleteAclsRequest.Filter(pattern.resourceType().code(), pattern.name(),
                    pattern.patternType().code(), entry.principal(), entry.host(), entry.operation().code(),
                    entry.permissionType().code()));
        }
        var answers = links.askAny(new DeleteAclsRequest(rows), DeleteAclsResponse.class).filterResults();
        var found = new HashMap<AclBindingFilter, DeleteAclsResponse.Filter>();
        for (int i = 0; i < asked.size(); i++) found.put(asked.get(i), answers.get(i));
        return found;
    }

    static DeleteAclsResult.FilterResults deleted(
            Map<AclBindingFilter, DeleteAclsResponse.Filter> all, AclBindingFilter filter) {
        DeleteAclsResponse.Filter answer = all.get(filter);
        if (answer.errorCode() != Errors.NONE) {
            throw new Refused(answer.errorCode(), filter.toString(), answer.errorMessage());
        }
        var results = new ArrayList<DeleteAclsResult.FilterResult>();
        for (var each : answer.matchingAcls()) {
            var pattern = new ResourcePattern(ResourceType.fromCode(each.resourceType()), each.resourceName(),
                    PatternType.fromCode(each.patternType()));
            AclBinding binding = new AclBinding(pattern,
                    entry(each.principal(), each.host(), each.operation(), each.permissionType()));
            ApiException why = each.errorCode() == Errors.NONE ? null
                    : (ApiException) Translation.of(each.errorCode(), each.errorMessage());
            results.add(new DeleteAclsResult.FilterResult(binding, why));
        }
        return new DeleteAclsResult.FilterResults(results);
    }

    private static AccessControlEntry entry(String principal, String host, byte operation, byte permission) {
        return new AccessControlEntry(
                principal, host, AclOperation.fromCode(operation), AclPermissionType.fromCode(permission));
    }

    static List<AclBinding> describe(Links links, AclBindingFilter filter) {
        ResourcePatternFilter pattern = filter.patternFilter();
        AccessControlEntryFilter entry = filter.entryFilter();
        var answer = links.askAny(new DescribeAclsRequest(pattern.resourceType().code(), pattern.name(),
                pattern.patternType().code(), entry.principal(), entry.host(), entry.operation().code(),
                entry.permissionType().code()), DescribeAclsResponse.class);
        if (answer.errorCode() != Errors.NONE) {
            throw new Refused(answer.errorCode(), filter.toString(), answer.errorMessage());
        }
        var found = new ArrayList<AclBinding>();
        for (var resource : answer.resources()) {
            var its = new ResourcePattern(ResourceType.fromCode(resource.resourceType()), resource.resourceName(),
                    PatternType.fromCode(resource.patternType()));
            for (var each : resource.acls()) {
                found.add(new AclBinding(
                        its, entry(each.principal(), each.host(), each.operation(), each.permissionType())));
            }
        }
        return found;
    }
}
