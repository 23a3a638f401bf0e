package moldau.state.cluster;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import moldau.base.settings.Secret;

/// The settings for delegation tokens.
///
/// @param secret `delegation.token.secret.key`; empty if tokens are disabled
/// @param lifeMs the maximum lifetime, beyond which a token cannot be renewed
/// @param periodMs how long a token is valid without a renewal
/// @param forOthers whether an authorizer controls access to other users' tokens; without one, nobody has that access
public record TokenRules(Secret secret, long lifeMs, long periodMs, boolean forOthers) {
    /// Delegation tokens are disabled.
    public static final TokenRules OFF = new TokenRules(new Secret(""), 0, 0, false);
    private static final String HMAC = "HmacSHA512";

    public boolean areOff() {
        return secret.reveal().isEmpty();
    }

    /// Computes a token's HMAC, which is its password and is not stored in the metadata.
    public byte[] hmac(String tokenId) {
        try {
            Mac mac = Mac.getInstance(HMAC);
            mac.init(new SecretKeySpec(secret.reveal().getBytes(StandardCharsets.UTF_8), HMAC));
            return mac.doFinal(tokenId.getBytes(StandardCharsets.UTF_8));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }
}
