package moldau.state.cluster;

import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import moldau.base.Saturating;
import moldau.state.Decision;
import moldau.wire.Errors;
import moldau.wire.message.CreateDelegationTokenRequest;
import moldau.wire.message.CreateDelegationTokenResponse;
import moldau.wire.message.DescribeDelegationTokenRequest;
import moldau.wire.message.DescribeDelegationTokenResponse;
import moldau.wire.message.ExpireDelegationTokenRequest;
import moldau.wire.message.ExpireDelegationTokenResponse;
import moldau.wire.message.RenewDelegationTokenRequest;
import moldau.wire.message.RenewDelegationTokenResponse;
import moldau.wire.record.MetadataRecord;
import moldau.wire.record.RemoveDelegationTokenRecord;

/// Creates, renews, expires and describes delegation tokens (KIP-48). A token lets its holder act as its owner for a
/// limited time. The holder authenticates with an HMAC that no metadata record contains.
///
/// Principals are strings such as `User:alice`.
public final class Tokens {
    private static final String USER = "User";

    private final ClusterImage image;
    private final TokenRules rules;
    private final long nowMs;

    /// @param nowMs by the wall clock
    public Tokens(ClusterImage image, TokenRules rules, long nowMs) {
        this.image = image;
        this.rules = rules;
        this.nowMs = nowMs;
    }

    /// @param requester who asks, and is the owner unless another is named
    /// @param id of the new token
    Decision<MetadataRecord, CreateDelegationTokenResponse> create(
            CreateDelegationTokenRequest request, String requester, String id) {
        String owner = request.ownerPrincipalName() == null || request.ownerPrincipalName().isEmpty()
                ? requester : request.ownerPrincipalType() + ":" + request.ownerPrincipalName();
        var renewers = new ArrayList<String>();
        boolean areUsers = owner.startsWith(USER + ":");
        for (var each : request.renewers()) {
            areUsers &= each.principalType().equals(USER);
            renewers.add(each.principalType() + ":" + each.principalName());
        }
        var answer = CreateDelegationTokenResponse.DEFAULT
                .withPrincipalType(type(owner)).withPrincipalName(name(owner))
                .withTokenRequesterPrincipalType(type(requester)).withTokenRequesterPrincipalName(name(requester));
        if (rules.areOff()) return Decision.answer(answer.withErrorCode(Errors.DELEGATION_TOKEN_AUTH_DISABLED));
        // An authorizer has already checked the permission to create a token for another user. Without an authorizer,
        // that is denied.
        if (!owner.equals(requester) && !rules.forOthers()) {
            return Decision.answer(answer.withErrorCode(Errors.DELEGATION_TOKEN_AUTHORIZATION_FAILED));
        }
        if (!areUsers) return Decision.answer(answer.withErrorCode(Errors.INVALID_PRINCIPAL_TYPE));
        long maxMs = Saturating.plus(nowMs, granted(request.maxLifetimeMs(), rules.lifeMs()));
        var token = new DelegationToken(owner, requester, renewers, nowMs, maxMs,
                Math.min(maxMs, Saturating.plus(nowMs, rules.periodMs())));
        List<MetadataRecord> records = expired();
        records.add(SecurityRecords.record(id, token));
        return Decision.of(records, answer.withTokenId(id).withHmac(rules.hmac(id)).withIssueTimestampMs(nowMs)
                .withExpiryTimestampMs(token.expirationMs()).withMaxTimestampMs(maxMs));
    }

    /// Returns the records that remove expired tokens. They are written whenever a token is created.
    private List<MetadataRecord> expired() {
        var records = new ArrayList<MetadataRecord>();
        image.tokens().each((id, token) -> {
            if (token.expirationMs() < nowMs) records.add(RemoveDelegationTokenRecord.DEFAULT.withTokenId(id));
        });
        return records;
    }

    Decision<MetadataRecord, RenewDelegationTokenResponse> renew(RenewDelegationTokenRequest request, String who) {
        Map.Entry<String, DelegationToken> found = find(request.hmac());
        short error = error(found, who, true);
        if (error != Errors.NONE) return Decision.answer(RenewDelegationTokenResponse.DEFAULT.withErrorCode(error));
        DelegationToken token = until(found.getValue(), granted(request.renewPeriodMs(), rules.periodMs()));
        return Decision.of(List.of(SecurityRecords.record(found.getKey(), token)),
                RenewDelegationTokenResponse.DEFAULT.withExpiryTimestampMs(token.expirationMs()));
    }

    Decision<MetadataRecord, ExpireDelegationTokenResponse> expire(ExpireDelegationTokenRequest request, String who) {
        Map.Entry<String, DelegationToken> found = find(request.hmac());
        boolean atOnce = request.expiryTimePeriodMs() < 0;
        short error = error(found, who, !atOnce);
        if (error != Errors.NONE) return Decision.answer(ExpireDelegationTokenResponse.DEFAULT.withErrorCode(error));
        if (atOnce) {
            return Decision.of(List.of(RemoveDelegationTokenRecord.DEFAULT.withTokenId(found.getKey())),
                    ExpireDelegationTokenResponse.DEFAULT.withExpiryTimestampMs(nowMs));
        }
        DelegationToken token = until(found.getValue(), request.expiryTimePeriodMs());
        return Decision.of(List.of(SecurityRecords.record(found.getKey(), token)),
                ExpireDelegationTokenResponse.DEFAULT.withExpiryTimestampMs(token.expirationMs()));
    }

    /// A client may ask for less than the cluster's limit. One that asks for no particular time gets the limit.
    private static long granted(long askedMs, long limitMs) {
        return askedMs > 0 ? Math.min(askedMs, limitMs) : limitMs;
    }

    private DelegationToken until(DelegationToken token, long periodMs) {
        return new DelegationToken(token.owner(), token.requester(), token.renewers(), token.issueMs(), token.maxMs(),
                Math.min(token.maxMs(), Saturating.plus(nowMs, periodMs)));
    }

    /// @return null if there is none
    private Map.Entry<String, DelegationToken> find(byte[] hmac) {
        if (rules.areOff()) return null;
        for (Map.Entry<String, DelegationToken> each : image.tokens()) {
            if (MessageDigest.isEqual(rules.hmac(each.getKey()), hmac)) return each;
        }
        return null;
    }

    private short error(Map.Entry<String, DelegationToken> found, String who, boolean mustBeGood) {
        if (rules.areOff()) return Errors.DELEGATION_TOKEN_AUTH_DISABLED;
        if (found == null) return Errors.DELEGATION_TOKEN_NOT_FOUND;
        if (!isOf(found.getValue(), who)) return Errors.DELEGATION_TOKEN_OWNER_MISMATCH;
        return mustBeGood && found.getValue().expirationMs() < nowMs ? Errors.DELEGATION_TOKEN_EXPIRED : Errors.NONE;
    }

    private static boolean isOf(DelegationToken token, String who) {
        return token.owner().equals(who) || token.requester().equals(who) || token.renewers().contains(who);
    }

    /// Handles DescribeDelegationToken. Without an authorizer, `who` sees only the tokens that it owns, requested or
    /// may renew. With one, all matching tokens are returned, and are filtered by ACLs afterwards.
    public DescribeDelegationTokenResponse describe(DescribeDelegationTokenRequest request, String who) {
        if (rules.areOff()) {
            return DescribeDelegationTokenResponse.DEFAULT.withErrorCode(Errors.DELEGATION_TOKEN_AUTH_DISABLED);
        }
        var owners = new ArrayList<String>();
        if (request.owners() != null) {
            for (var each : request.owners()) owners.add(each.principalType() + ":" + each.principalName());
        }
        var tokens = new ArrayList<DescribeDelegationTokenResponse.Token>();
        image.tokens().each((id, token) -> {
            boolean isAsked = request.owners() == null || owners.stream().anyMatch(each -> isOf(token, each));
            if (isAsked && (rules.forOthers() || isOf(token, who))) tokens.add(row(id, token));
        });
        return DescribeDelegationTokenResponse.DEFAULT.withTokens(tokens);
    }

    private DescribeDelegationTokenResponse.Token row(String id, DelegationToken token) {
        return DescribeDelegationTokenResponse.Token.DEFAULT
                .withPrincipalType(type(token.owner())).withPrincipalName(name(token.owner()))
                .withTokenRequesterPrincipalType(type(token.requester()))
                .withTokenRequesterPrincipalName(name(token.requester()))
                .withIssueTimestamp(token.issueMs()).withExpiryTimestamp(token.expirationMs())
                .withMaxTimestamp(token.maxMs()).withTokenId(id).withHmac(rules.hmac(id))
                .withRenewers(token.renewers().stream().map(each ->
                        new DescribeDelegationTokenResponse.Renewer(type(each), name(each))).toList());
    }

    private static String type(String principal) {
        return principal.substring(0, Math.max(0, principal.indexOf(':')));
    }

    /// Of `User:alice` the part behind the colon.
    public static String name(String principal) {
        return principal.substring(principal.indexOf(':') + 1);
    }
}
