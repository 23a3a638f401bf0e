package moldau.cli.acl;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import moldau.client.Refused;
import moldau.client.net.Links;
import moldau.state.cluster.Acl;
import moldau.state.cluster.AclFilter;
import moldau.wire.Errors;
import moldau.wire.acl.AclOperation;
import moldau.wire.acl.AclPermission;
import moldau.wire.acl.PatternType;
import moldau.wire.acl.ResourceType;
import moldau.wire.message.CreateAclsRequest;
import moldau.wire.message.CreateAclsResponse;
import moldau.wire.message.DeleteAclsRequest;
import moldau.wire.message.DeleteAclsResponse;
import moldau.wire.message.DescribeAclsRequest;
import moldau.wire.message.DescribeAclsResponse;

/// Describes, creates, deletes and formats the ACLs of a cluster.
public final class Rules {
    /// Finds every rule.
    public static final AclFilter ALL = new AclFilter(ResourceType.ANY, null, PatternType.ANY, null, null,
            AclOperation.ANY, AclPermission.ANY);

    private Rules() {}

    public static List<Acl> find(Links links, AclFilter filter) {
        return listed(links.askAny(request(filter), DescribeAclsResponse.class));
    }

    public static DescribeAclsRequest request(AclFilter filter) {
        return DescribeAclsRequest.DEFAULT
                .withResourceTypeFilter(filter.resourceType().code()).withResourceNameFilter(filter.resourceName())
                .withPatternTypeFilter(filter.patternType().code()).withPrincipalFilter(filter.principal())
                .withHostFilter(filter.host()).withOperation(filter.operation().code())
                .withPermissionType(filter.permission().code());
    }

    /// @throws Refused if the response is an error
    public static List<Acl> listed(DescribeAclsResponse answer) {
        check(answer.errorCode(), "ACLs", answer.errorMessage());
        var found = new ArrayList<Acl>();
        for (var resource : answer.resources()) {
            for (var each : resource.acls()) {
                found.add(new Acl(resource.resourceType(), resource.resourceName(), resource.patternType(),
                        each.principal(), each.host(), each.operation(), each.permissionType()));
            }
        }
        return found;
    }

    /// Whether nodes have an authorizer: without one everybody may do everything.
    public static boolean areObeyed(Links links) {
        try {
            find(links, ALL);
            return true;
        } catch (Refused refused) {
            return refused.code() != Errors.SECURITY_DISABLED;
        }
    }

    public static void add(Links links, List<Acl> rules) {
        var answer = links.askAny(CreateAclsRequest.DEFAULT.withCreations(rules.stream()
                .map(acl -> new CreateAclsRequest.Creation(acl.resourceType(), acl.resourceName(),
                        acl.patternType(), acl.principal(), acl.host(), acl.operation(), acl.permissionType()))
                .toList()), CreateAclsResponse.class);
        for (int i = 0; i < rules.size(); i++) {
            var each = answer.results().get(i);
            check(each.errorCode(), "the ACL " + text(rules.get(i)), each.errorMessage());
        }
    }

    /// Deletes the ACLs that match the filters, and returns how many were deleted.
    public static int remove(Links links, List<AclFilter> filters) {
        var answer = links.askAny(DeleteAclsRequest.DEFAULT.withFilters(filters.stream()
                .map(filter -> new DeleteAclsRequest.Filter(filter.resourceType().code(), filter.resourceName(),
                        filter.patternType().code(), filter.principal(), filter.host(), filter.operation().code(),
                        filter.permission().code()))
                .toList()), DeleteAclsResponse.class);
        int count = 0;
        for (var each : answer.filterResults()) {
            check(each.errorCode(), "ACLs", each.errorMessage());
            count += each.matchingAcls().size();
        }
        return count;
    }

    private static void check(short code, String subject, String words) {
        if (code != Errors.NONE) throw new Refused(code, subject, words);
    }

    /// The filter that finds this rule and no other.
    public static AclFilter only(Acl acl) {
        return new AclFilter(ResourceType.of(acl.resourceType()), acl.resourceName(), PatternType.of(acl.patternType()),
                acl.principal(), acl.host(), AclOperation.of(acl.operation()), AclPermission.of(acl.permissionType()));
    }

    /// Formats an ACL as a sentence, such as `User:alice may read topic orders* from 10.0.0.0/8`.
    public static String text(Acl acl) {
        boolean denies = acl.permissionType() == AclPermission.DENY.code();
        return acl.principal() + (denies ? " may not " : " may ") + word(AclOperation.of(acl.operation())) + " "
                + word(ResourceType.of(acl.resourceType())) + " " + name(acl)
                + (acl.host().equals(Acl.ANY) ? "" : " from " + acl.host());
    }

    /// Returns the resource name, followed by `*` if the pattern type is `PREFIXED`.
    public static String name(Acl acl) {
        return acl.resourceName() + (acl.patternType() == PatternType.PREFIXED.code() ? "*" : "");
    }

    public static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /// Parses an operation in any spelling, such as `AlterConfigs`, `ALTER_CONFIGS` or `alter-configs`. Returns
    /// `UNKNOWN` if no operation has that name.
    public static AclOperation operation(String text) {
        return find(AclOperation.values(), text, AclOperation.UNKNOWN);
    }

    public static ResourceType resourceType(String text) {
        return find(ResourceType.values(), text, ResourceType.UNKNOWN);
    }

    private static <E extends Enum<E>> E find(E[] all, String text, E otherwise) {
        String plain = text.strip().replace("_", "").replace("-", "");
        for (E each : all) if (each.name().replace("_", "").equalsIgnoreCase(plain)) return each;
        return otherwise;
    }
}
