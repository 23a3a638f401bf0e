package moldau.client.admin;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import moldau.client.Refused;
import moldau.client.common.acl.AclBinding;
import moldau.client.common.acl.AclBindingFilter;
import moldau.client.common.security.auth.KafkaPrincipal;
import moldau.client.common.security.token.delegation.DelegationToken;
import moldau.client.common.security.token.delegation.TokenInformation;
import moldau.client.engine.admin.BulkUsers;
import moldau.wire.message.CreateDelegationTokenRequest;
import moldau.wire.message.CreateDelegationTokenResponse;
import moldau.wire.message.DescribeDelegationTokenRequest;
import moldau.wire.message.DescribeDelegationTokenResponse;
import moldau.wire.message.ExpireDelegationTokenRequest;
import moldau.wire.message.ExpireDelegationTokenResponse;
import moldau.wire.message.RenewDelegationTokenRequest;
import moldau.wire.message.RenewDelegationTokenResponse;

/// Implements the calls of [Admin] for ACLs, SCRAM credentials and delegation tokens.
final class AccessCalls {
    private final moldau.client.Admin engine;
    private final CallRunner runner;

    AccessCalls(moldau.client.Admin engine, CallRunner runner) {
        this.engine = engine;
        this.runner = runner;
    }

    CreateAclsResult createAcls(Collection<AclBinding> acls, CreateAclsOptions options) {
        var wanted = List.copyOf(acls);
        return new CreateAclsResult(runner.each(
                options, acls, () -> AclViews.create(engine.links(), wanted), AclViews::done));
    }

    DeleteAclsResult deleteAcls(Collection<AclBindingFilter> filters, DeleteAclsOptions options) {
        var wanted = List.copyOf(filters);
        return new DeleteAclsResult(runner.each(
                options, filters, () -> AclViews.delete(engine.links(), wanted), AclViews::deleted));
    }

    DescribeAclsResult describeAcls(AclBindingFilter filter, DescribeAclsOptions options) {
        return new DescribeAclsResult(runner.later(options, () -> AclViews.describe(engine.links(), filter)));
    }

    AlterUserScramCredentialsResult alterUserScramCredentials(
            List<UserScramCredentialAlteration> alterations, AlterUserScramCredentialsOptions options) {
        var byUser = new LinkedHashMap<String, List<UserScramCredentialAlteration>>();
        for (var each : alterations) byUser.computeIfAbsent(each.user(), _ -> new ArrayList<>()).add(each);
        return new AlterUserScramCredentialsResult(runner.bulk(options, new BulkUsers(engine.links())
                .alterCredentials(byUser.keySet(), user -> UserViews.request(byUser.get(user)))));
    }

    DescribeUserScramCredentialsResult describeUserScramCredentials(
            List<String> users, DescribeUserScramCredentialsOptions options) {
        return new DescribeUserScramCredentialsResult(runner.later(options, () ->
                UserViews.descriptions(engine.users().describe(users == null ? List.of() : users))));
    }

    CreateDelegationTokenResult createDelegationToken(CreateDelegationTokenOptions options) {
        List<KafkaPrincipal> renewers = List.copyOf(options.renewers());
        var request = new CreateDelegationTokenRequest(options.owner().map(KafkaPrincipal::getPrincipalType).orElse(""),
                options.owner().map(KafkaPrincipal::getName).orElse(""), renewers.stream()
                        .map(each -> new CreateDelegationTokenRequest.Renewer(each.getPrincipalType(), each.getName()))
                        .toList(), options.maxLifetimeMs());
        return new CreateDelegationTokenResult(runner.later(options, () -> {
            var made = engine.links().askAny(request, CreateDelegationTokenResponse.class);
            Refused.check(made.errorCode(), "token", null);
            return new DelegationToken(new TokenInformation(made.tokenId(),
                    new KafkaPrincipal(made.principalType(), made.principalName()),
                    new KafkaPrincipal(made.tokenRequesterPrincipalType(), made.tokenRequesterPrincipalName()),
                    renewers, made.issueTimestampMs(), made.maxTimestampMs(), made.expiryTimestampMs()), made.hmac());
        }));
    }

    RenewDelegationTokenResult renewDelegationToken(byte[] hmac, RenewDelegationTokenOptions options) {
        var request = new RenewDelegationTokenRequest(hmac.clone(), options.renewTimePeriodMs());
        return new RenewDelegationTokenResult(runner.later(options, () -> {
            var answer = engine.links().askAny(request, RenewDelegationTokenResponse.class);
            Refused.check(answer.errorCode(), "token", null);
            return answer.expiryTimestampMs();
        }));
    }

    ExpireDelegationTokenResult expireDelegationToken(byte[] hmac, ExpireDelegationTokenOptions options) {
        var request = new ExpireDelegationTokenRequest(hmac.clone(), options.expiryTimePeriodMs());
        return new ExpireDelegationTokenResult(runner.later(options, () -> {
            var answer = engine.links().askAny(request, ExpireDelegationTokenResponse.class);
            Refused.check(answer.errorCode(), "token", null);
            return answer.expiryTimestampMs();
        }));
    }

    DescribeDelegationTokenResult describeDelegationToken(DescribeDelegationTokenOptions options) {
        var request = new DescribeDelegationTokenRequest(options.owners() == null ? null : options.owners().stream()
                .map(each -> new DescribeDelegationTokenRequest.Owner(each.getPrincipalType(),
                        each.getName())).toList());
        return new DescribeDelegationTokenResult(runner.later(options, () -> {
            var answer = engine.links().askAny(request, DescribeDelegationTokenResponse.class);
            Refused.check(answer.errorCode(), "tokens", null);
            return answer.tokens().stream().map(AccessCalls::token).toList();
        }));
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
