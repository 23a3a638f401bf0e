package moldau.broker.audit;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import moldau.base.audit.AuditEntry.Activity;
import moldau.base.audit.Resource;
import moldau.broker.audit.Change.Results;
import moldau.state.cluster.Acl;
import moldau.wire.Errors;
import moldau.wire.ScramMechanism;
import moldau.wire.acl.AclOperation;
import moldau.wire.acl.AclPermission;
import moldau.wire.acl.PatternType;
import moldau.wire.acl.ResourceType;
import moldau.wire.message.AlterUserScramCredentialsRequest;
import moldau.wire.message.AlterUserScramCredentialsResponse;
import moldau.wire.message.CreateAclsRequest;
import moldau.wire.message.CreateAclsResponse;
import moldau.wire.message.CreateDelegationTokenRequest;
import moldau.wire.message.CreateDelegationTokenResponse;
import moldau.wire.message.DeleteAclsRequest;
import moldau.wire.message.DeleteAclsResponse;
import moldau.wire.message.DescribeDelegationTokenResponse;
import moldau.wire.message.DescribeUserScramCredentialsRequest;
import moldau.wire.message.DescribeUserScramCredentialsResponse;
import moldau.wire.message.ExpireDelegationTokenResponse;
import moldau.wire.message.RenewDelegationTokenResponse;

/// Describes the changes of ACLs, users and delegation tokens, without their keys.
final class AccessChanges {
    private static final String ANY = "<any>";
    private static final String TOKEN = "delegation-token";

    private AccessChanges() {}

    /// An ACL has the name of the resource that it is about.
    private static Resource acl(Acl it) {
        return new Resource("acl", Objects.requireNonNullElse(it.resourceName(), ANY))
                .with("principal", Objects.requireNonNullElse(it.principal(), ANY))
                .with("permission", AclPermission.of(it.permissionType()))
                .with("operation", AclOperation.of(it.operation()))
                .with("resource_type", ResourceType.of(it.resourceType()))
                .with("pattern", PatternType.of(it.patternType()))
                .with("host", Objects.requireNonNullElse(it.host(), ANY));
    }

    static List<Change> of(CreateAclsRequest question, CreateAclsResponse answer) {
        var changes = new ArrayList<Change>();
        for (int i = 0; i < question.creations().size(); i++) {
            var it = question.creations().get(i);
            changes.add(new Change(Activity.CREATE, acl(new Acl(it.resourceType(), it.resourceName(),
                    it.resourcePatternType(), it.principal(), it.host(), it.operation(), it.permissionType())),
                    i < answer.results().size() ? answer.results().get(i).errorCode() : Change.UNANSWERED));
        }
        return changes;
    }

    /// Each deleted ACL has an entry. A filter has one only if it has deleted nothing.
    static List<Change> of(DeleteAclsRequest question, DeleteAclsResponse answer) {
        var changes = new ArrayList<Change>();
        for (int i = 0; i < question.filters().size(); i++) {
            DeleteAclsResponse.Filter result = i < answer.filterResults().size() ? answer.filterResults().get(i)
                    : DeleteAclsResponse.Filter.DEFAULT.withErrorCode(Change.UNANSWERED);
            for (var it : result.matchingAcls()) {
                changes.add(new Change(Activity.DELETE, acl(new Acl(it.resourceType(), it.resourceName(),
                        it.patternType(), it.principal(), it.host(), it.operation(), it.permissionType())),
                        it.errorCode()));
            }
            if (!result.matchingAcls().isEmpty()) continue;
            var it = question.filters().get(i);
            Resource filter = acl(new Acl(it.resourceTypeFilter(), it.resourceNameFilter(), it.patternTypeFilter(),
                    it.principalFilter(), it.hostFilter(), it.operation(), it.permissionType()));
            changes.add(new Change(Activity.DELETE,
                    result.errorCode() == Errors.NONE ? filter.with("matches", 0) : filter, result.errorCode()));
        }
        return changes;
    }

    static List<Change> of(AlterUserScramCredentialsRequest question, AlterUserScramCredentialsResponse answer) {
        var results = Results.of(answer.results(), it -> it.user(), it -> it.errorCode());
        var changes = new ArrayList<Change>();
        for (var it : question.deletions()) {
            changes.add(new Change(Activity.DELETE, user(it.name(), it.mechanism()), results.get(it.name())));
        }
        for (var it : question.upsertions()) {
            changes.add(new Change(Activity.UPDATE, user(it.name(), it.mechanism()), results.get(it.name())));
        }
        return changes;
    }

    private static Resource user(String name, byte mechanism) {
        ScramMechanism known = ScramMechanism.of(mechanism);
        return new Resource("user", name).with("mechanism", known == null ? "unknown" : known.saslName());
    }

    static List<Change> of(DescribeUserScramCredentialsRequest question, DescribeUserScramCredentialsResponse answer) {
        List<String> names = question.users() == null || question.users().isEmpty() ? List.of(ANY)
                : question.users().stream().map(it -> it.name()).toList();
        return names.stream().map(name ->
                new Change(Activity.READ, new Resource("user", name).with("keys", true), answer.errorCode())).toList();
    }

    static List<Change> of(CreateDelegationTokenRequest question, CreateDelegationTokenResponse answer) {
        var token = new Resource(TOKEN, answer.tokenId());
        if (answer.errorCode() == Errors.NONE) {
            token = token.with("owner", answer.principalType() + ":" + answer.principalName());
        } else if (question.ownerPrincipalName() != null && !question.ownerPrincipalName().isEmpty()) {
            token = token.with("owner", question.ownerPrincipalType() + ":" + question.ownerPrincipalName());
        }
        return token(Activity.CREATE, token, answer.errorCode(), answer.expiryTimestampMs());
    }

    /// Each token whose secret the response hands out has an entry.
    static List<Change> of(DescribeDelegationTokenResponse answer) {
        if (answer.errorCode() != Errors.NONE) {
            return List.of(new Change(Activity.READ, new Resource(TOKEN, ANY), answer.errorCode()));
        }
        return answer.tokens().stream().map(it -> new Change(Activity.READ,
                new Resource(TOKEN, it.tokenId()).with("owner", it.principalType() + ":" + it.principalName()),
                Errors.NONE)).toList();
    }

    /// The request names the token only by its secret, so the entry does not name it.
    static List<Change> of(RenewDelegationTokenResponse answer) {
        return token(Activity.UPDATE, new Resource(TOKEN, ""), answer.errorCode(), answer.expiryTimestampMs());
    }

    static List<Change> of(ExpireDelegationTokenResponse answer) {
        return token(Activity.DELETE, new Resource(TOKEN, ""), answer.errorCode(), answer.expiryTimestampMs());
    }

    private static List<Change> token(Activity activity, Resource token, short error, long expiryMs) {
        return List.of(new Change(activity,
                error == Errors.NONE ? token.with("expires", Instant.ofEpochMilli(expiryMs)) : token, error));
    }
}
