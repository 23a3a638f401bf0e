package moldau.plugins;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import moldau.state.cluster.Problem;
import moldau.wire.Errors;
import moldau.wire.message.CreateAclsRequest;
import moldau.wire.message.CreateAclsResponse;
import moldau.wire.message.DeleteAclsRequest;
import moldau.wire.message.DeleteAclsResponse;
import moldau.wire.message.DescribeAclsRequest;
import moldau.wire.message.DescribeAclsResponse;
import moldau.wire.message.Response;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.server.authorizer.AclDeleteResult;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.apache.kafka.server.authorizer.Authorizer;

/// Handles one DescribeAcls, CreateAcls or DeleteAcls request with an authorizer plug-in. It runs on the plug-in's own
/// thread, because the ACLs may be in a remote store.
record PluginAcls(Plugin<Authorizer> plugin, Authorizer authorizer, Callable<AuthorizableRequestContext> context) {
    private static final Problem FAILED = new Problem(
            Errors.UNKNOWN_SERVER_ERROR, "The authorizer failed or timed out. See the node's log for details.");
    private static final Problem UNCLEAR = new Problem(
            Errors.INVALID_REQUEST,
                    "The ACL has an invalid resource type, pattern type, operation or permission type.");

    CompletableFuture<Response> describe(DescribeAclsRequest request) {
        var filter = filter(new DeleteAclsRequest.Filter(request.resourceTypeFilter(), request.resourceNameFilter(),
                request.patternTypeFilter(), request.principalFilter(), request.hostFilter(), request.operation(),
                request.permissionType()));
        Function<Problem, Response> refusal =
                why -> DescribeAclsResponse.DEFAULT.withErrorCode(why.code()).withErrorMessage(why.message());
        if (filter.isUnknown()) return CompletableFuture.completedFuture(refusal.apply(UNCLEAR));
        return callAuthorizer("acls", () -> {
            var byPattern = new LinkedHashMap<ResourcePattern, List<DescribeAclsResponse.Acl>>();
            for (AclBinding each : authorizer.acls(filter)) {
                AccessControlEntry rule = each.entry();
                byPattern.computeIfAbsent(each.pattern(), _ -> new ArrayList<>()).add(new DescribeAclsResponse.Acl(
                        rule.principal(), rule.host(), rule.operation().code(), rule.permissionType().code()));
            }
            var resources = new ArrayList<DescribeAclsResponse.Resource>();
            byPattern.forEach((pattern, rules) -> resources.add(new DescribeAclsResponse.Resource(
                    pattern.resourceType().code(), pattern.name(), pattern.patternType().code(), rules)));
            return CompletableFuture.completedFuture(DescribeAclsResponse.DEFAULT.withResources(resources));
        }, refusal);
    }

    CompletableFuture<Response> create(CreateAclsRequest request) {
        List<AclBinding> wanted = request.creations().stream().map(PluginAcls::binding).toList();
        Function<Problem, CreateAclsResponse.Creation> row =
                why -> new CreateAclsResponse.Creation(why.code(), why.message());
        return callAuthorizer("createAcls", () -> {
            var results = authorizer.createAcls(context.call(), wanted.stream().filter(Objects::nonNull).toList());
            return rows(wanted, results, result -> row.apply(problem(result.exception())), row)
                    .thenApply(CreateAclsResponse.DEFAULT::withResults);
        }, why -> CreateAclsResponse.DEFAULT.withResults(Collections.nCopies(wanted.size(), row.apply(why))));
    }

    CompletableFuture<Response> delete(DeleteAclsRequest request) {
        List<AclBindingFilter> wanted = request.filters().stream().map(PluginAcls::filter)
                .map(each -> each.isUnknown() ? null : each).toList();
        Function<Problem, DeleteAclsResponse.Filter> row =
                why -> new DeleteAclsResponse.Filter(why.code(), why.message(), List.of());
        return callAuthorizer("deleteAcls", () -> {
            var results = authorizer.deleteAcls(context.call(), wanted.stream().filter(Objects::nonNull).toList());
            return rows(wanted, results, result -> row.apply(problem(result.exception())).withMatchingAcls(
                    result.aclBindingDeleteResults().stream().map(PluginAcls::deleted).toList()), row)
                    .thenApply(DeleteAclsResponse.DEFAULT::withFilterResults);
        }, why -> DeleteAclsResponse.DEFAULT.withFilterResults(Collections.nCopies(wanted.size(), row.apply(why))));
    }

    /// Calls the authorizer. An `ApiException` becomes the response's error code; any other exception counts as a
    /// failure of the plug-in.
    private CompletableFuture<Response> callAuthorizer(
            String what, Callable<CompletableFuture<Response>> code, Function<Problem, Response> refusal) {
        Response failed = refusal.apply(FAILED);
        return plugin.later(what, () -> {
            try {
                return code.call();
            } catch (ApiException said) {
                return CompletableFuture.completedFuture(refusal.apply(ApacheErrors.problem(said)));
            }
        }, CompletableFuture.completedFuture(failed)).thenCompose(answer -> answer)
                .completeOnTimeout(failed, Plugin.PATIENCE_MS, TimeUnit.MILLISECONDS);
    }

    /// Builds one response entry for each request entry.
    ///
    /// @param wanted the request's entries, with null for invalid ones, which the plug-in did not get
    /// @param results one for each valid entry
    private <R, A> CompletableFuture<List<A>> rows(
            List<?> wanted, List<? extends CompletionStage<R>> results, Function<R, A> answer,
            Function<Problem, A> refusal) {
        var next = results.iterator();
        var rows = new ArrayList<CompletableFuture<A>>();
        for (Object each : wanted) {
            rows.add(each == null ? CompletableFuture.completedFuture(refusal.apply(UNCLEAR))
                    : next.next().thenApply(answer).exceptionally(thrown -> refusal.apply(problem(thrown)))
                            .toCompletableFuture());
        }
        return CompletableFuture.allOf(rows.toArray(CompletableFuture<?>[]::new))
                .thenApply(_ -> rows.stream().map(CompletableFuture::join).toList());
    }

    /// @param thrown the failure of the plug-in's future, which wraps the real exception
    private Problem problem(Throwable thrown) {
        if (thrown.getCause() instanceof ApiException said) return ApacheErrors.problem(said);
        plugin.failed("changing an ACL", thrown);
        return FAILED;
    }

    /// @return null if the entry is not a valid ACL
    private static AclBinding binding(CreateAclsRequest.Creation it) {
        try {
            var binding = new AclBinding(
                    new ResourcePattern(ResourceType.fromCode(it.resourceType()), it.resourceName(),
                            PatternType.fromCode(it.resourcePatternType())),
                    new AccessControlEntry(it.principal(), it.host(), AclOperation.fromCode(it.operation()),
                            AclPermissionType.fromCode(it.permissionType())));
            return binding.isUnknown() ? null : binding;
        } catch (IllegalArgumentException onlyForFilters) {
            return null;
        }
    }

    private static AclBindingFilter filter(DeleteAclsRequest.Filter it) {
        return new AclBindingFilter(
                new ResourcePatternFilter(ResourceType.fromCode(it.resourceTypeFilter()), it.resourceNameFilter(),
                        PatternType.fromCode(it.patternTypeFilter())),
                new AccessControlEntryFilter(it.principalFilter(), it.hostFilter(),
                        AclOperation.fromCode(it.operation()), AclPermissionType.fromCode(it.permissionType())));
    }

    private static DeleteAclsResponse.Acl deleted(AclDeleteResult.AclBindingDeleteResult result) {
        Problem problem = problem(result.exception());
        ResourcePattern pattern = result.aclBinding().pattern();
        AccessControlEntry rule = result.aclBinding().entry();
        return new DeleteAclsResponse.Acl(problem.code(), problem.message(), pattern.resourceType().code(),
                pattern.name(), pattern.patternType().code(), rule.principal(), rule.host(), rule.operation().code(),
                rule.permissionType().code());
    }

    private static Problem problem(Optional<ApiException> said) {
        return said.map(ApacheErrors::problem).orElse(Problem.NONE);
    }
}
