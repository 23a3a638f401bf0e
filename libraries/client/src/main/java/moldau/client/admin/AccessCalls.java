package moldau.client.admin;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import moldau.client.common.acl.AclBinding;
import moldau.client.common.acl.AclBindingFilter;
import moldau.client.common.security.auth.KafkaPrincipal;
import moldau.client.common.security.token.delegation.DelegationToken;
import moldau.client.common.security.token.delegation.TokenInformation;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.wire.message.DescribeDelegationTokenResponse;

/// Implements the calls of [Admin] for ACLs, SCRAM credentials and delegation tokens.
final class AccessCalls {
    private final ClusterAdmin engine;
    private final CallRunner runner;

    AccessCalls(ClusterAdmin engine, CallRunner runner) {
        this.engine = engine;
        this.runner = runner;
    }

    CreateAclsResult createAcls(Collection<AclBinding> acls, CreateAclsOptions options) {
        return new CreateAclsResult(
                runner.bulk(options, engine.acls().create(acls, AclViews::row).naming(AclBinding::toString)));
    }

    DeleteAclsResult deleteAcls(Collection<AclBindingFilter> filters, DeleteAclsOptions options) {
        return new DeleteAclsResult(runner.bulk(options, engine.acls().delete(filters, AclViews::row)
                .naming(AclBindingFilter::toString).map((_, matches) -> AclViews.deleted(matches))));
    }

    DescribeAclsResult describeAcls(AclBindingFilter filter, DescribeAclsOptions options) {
        return new DescribeAclsResult(runner.later(options, () ->
                engine.acls().describe(AclViews.row(filter)).stream().map(AclViews::binding).toList()));
    }

    AlterUserScramCredentialsResult alterUserScramCredentials(
            List<UserScramCredentialAlteration> alterations, AlterUserScramCredentialsOptions options) {
        var byUser = new LinkedHashMap<String, List<UserScramCredentialAlteration>>();
        for (var each : alterations) byUser.computeIfAbsent(each.user(), _ -> new ArrayList<>()).add(each);
        return new AlterUserScramCredentialsResult(runner.bulk(options, engine.users()
                .alter(byUser.keySet(), user -> UserViews.change(byUser.get(user)))));
    }

    DescribeUserScramCredentialsResult describeUserScramCredentials(
            List<String> users, DescribeUserScramCredentialsOptions options) {
        return new DescribeUserScramCredentialsResult(runner.later(options, () ->
                UserViews.descriptions(engine.users().describe(users == null ? List.of() : users))));
    }

    CreateDelegationTokenResult createDelegationToken(CreateDelegationTokenOptions options) {
        List<KafkaPrincipal> renewers = List.copyOf(options.renewers());
        KafkaPrincipal owner = options.owner().orElse(null);
        long lifetimeMs = options.maxLifetimeMs();
        return new CreateDelegationTokenResult(runner.later(options, () -> {
            var made = engine.tokens().create(owner, renewers, lifetimeMs);
            return new DelegationToken(new TokenInformation(made.tokenId(),
                    new KafkaPrincipal(made.principalType(), made.principalName()),
                    new KafkaPrincipal(made.tokenRequesterPrincipalType(), made.tokenRequesterPrincipalName()),
                    renewers, made.issueTimestampMs(), made.maxTimestampMs(), made.expiryTimestampMs()), made.hmac());
        }));
    }

    RenewDelegationTokenResult renewDelegationToken(byte[] hmac, RenewDelegationTokenOptions options) {
        byte[] copy = hmac.clone();
        long periodMs = options.renewTimePeriodMs();
        return new RenewDelegationTokenResult(runner.later(options, () -> engine.tokens().renew(copy, periodMs)));
    }

    ExpireDelegationTokenResult expireDelegationToken(byte[] hmac, ExpireDelegationTokenOptions options) {
        byte[] copy = hmac.clone();
        long periodMs = options.expiryTimePeriodMs();
        return new ExpireDelegationTokenResult(runner.later(options, () -> engine.tokens().expire(copy, periodMs)));
    }

    DescribeDelegationTokenResult describeDelegationToken(DescribeDelegationTokenOptions options) {
        List<KafkaPrincipal> owners = options.owners() == null ? null : List.copyOf(options.owners());
        return new DescribeDelegationTokenResult(runner.later(options, () ->
                engine.tokens().describe(owners).stream().map(AccessCalls::token).toList()));
    }

    private static DelegationToken token(DescribeDelegationTokenResponse.Token token) {
        return new DelegationToken(new TokenInformation(token.tokenId(),
                new KafkaPrincipal(token.principalType(), token.principalName()),
                new KafkaPrincipal(token.tokenRequesterPrincipalType(), token.tokenRequesterPrincipalName()),
                token.renewers().stream().map(it -> new KafkaPrincipal(it.principalType(),
                        it.principalName())).toList(),
                token.issueTimestamp(), token.maxTimestamp(), token.expiryTimestamp()), token.hmac());
    }
}
