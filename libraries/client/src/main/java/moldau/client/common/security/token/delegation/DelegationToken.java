package moldau.client.common.security.token.delegation;

import java.util.Base64;
import java.util.Objects;

/// A token and its secret.
public record DelegationToken(TokenInformation tokenInfo, byte[] hmac) {
    /// Returns the password with which a client authenticates.
    public String hmacAsBase64String() {
        return Base64.getEncoder().encodeToString(hmac);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof DelegationToken that && Objects.equals(tokenInfo, that.tokenInfo)
                && java.security.MessageDigest.isEqual(hmac, that.hmac);
    }

    @Override
    public int hashCode() {
        return Objects.hashCode(tokenInfo);
    }

    @Override
    public String toString() {
        return "DelegationToken[" + tokenInfo + "]";
    }
}
