package moldau.state.cluster;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import moldau.base.settings.Secret;

/// What delegation tokens are made by.
///
/// @param secret `delegation.token.secret.key`; empty: there are none
/// @param lifeMs after which a token cannot be renewed any more
/// @param periodMs for which it is good until it is renewed
/// @param forOthers whether there is somebody who decides who may have tokens of others: else nobody may
public record TokenRules(Secret secret, long lifeMs, long periodMs, boolean forOthers) {
    /// There are no tokens.
    public static final TokenRules OFF = new TokenRules(new Secret(""), 0, 0, false);
    private static final String HMAC = "HmacSHA512";

    public boolean areOff() {
        return secret.reveal().isEmpty();
    }

    /// What the owner of a token knows, and the metadata does not hold.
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
