package moldau.broker.access;

import moldau.wire.Errors;
import moldau.wire.acl.AclOperation;
import moldau.wire.acl.ResourceType;
import moldau.wire.message.CreateDelegationTokenRequest;
import moldau.wire.message.CreateDelegationTokenResponse;
import moldau.wire.message.DescribeDelegationTokenRequest;
import moldau.wire.message.DescribeDelegationTokenResponse;

/// Authorizes creating and describing other users' delegation tokens (KIP-373). A user's own tokens need no ACL.
final class TokenScreens {
    private TokenScreens() {}

    static Screened create(Access access, CreateDelegationTokenRequest question) {
        String name = question.ownerPrincipalName();
        if (name == null || name.isEmpty()) return Screened.all(question);
        String owner = question.ownerPrincipalType() + ":" + name;
        return access.isOf(owner) || access.may(AclOperation.CREATE_TOKENS, ResourceType.USER, owner)
                ? Screened.all(question)
                : Screened.refused(CreateDelegationTokenResponse.DEFAULT
                        .withErrorCode(Errors.DELEGATION_TOKEN_AUTHORIZATION_FAILED));
    }

    static Screened describe(Access access, DescribeDelegationTokenRequest question) {
        return Screened.part(question, DescribeDelegationTokenResponse.class, answer -> answer
                .withTokens(answer.tokens().stream().filter(token -> sees(access, token)).toList()));
    }

    private static boolean sees(Access access, DescribeDelegationTokenResponse.Token token) {
        String owner = token.principalType() + ":" + token.principalName();
        return access.isOf(owner)
                || access.isOf(token.tokenRequesterPrincipalType() + ":" + token.tokenRequesterPrincipalName())
                || token.renewers().stream().anyMatch(
                        each -> access.isOf(each.principalType() + ":" + each.principalName()))
                || access.sees(AclOperation.DESCRIBE, ResourceType.DELEGATION_TOKEN, token.tokenId())
                || access.sees(AclOperation.DESCRIBE_TOKENS, ResourceType.USER, owner);
    }
}
