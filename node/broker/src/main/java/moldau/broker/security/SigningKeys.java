package moldau.broker.security;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.JWSVerifier;
import com.nimbusds.jose.crypto.ECDSAVerifier;
import com.nimbusds.jose.crypto.RSASSAVerifier;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.KeyUse;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.util.JSONObjectUtils;
import java.text.ParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The keys of a JWKS that tokens may be signed with. They are public keys only, so a token cannot choose an algorithm
/// that takes a published key for a shared secret (T27). Immutable.
final class SigningKeys {
    static final SigningKeys NONE = new SigningKeys(List.of());

    private static final Logger LOG = LoggerFactory.getLogger(SigningKeys.class);
    private static final int KEYS_MAX = 100;
    private static final int RSA_BITS_MIN = 2_048;
    /// The key size is limited, because signatures are checked on event loops.
    private static final int RSA_BITS_MAX = 8_192;

    /// @param id null if the JWKS gives none
    private record Key(String id, JWSVerifier verifier) {}

    private final List<Key> keys;

    private SigningKeys(List<Key> keys) {
        this.keys = keys;
    }

    /// Each key is parsed by itself, so that one that cannot be used does not take the others with it.
    ///
    /// @throws ParseException if it is no JWKS
    static SigningKeys read(Map<String, Object> jwks) throws ParseException {
        Map<String, Object>[] listed = JSONObjectUtils.getJSONObjectArray(jwks, "keys");
        if (listed == null) throw new ParseException("the JWKS has no list of keys", 0);
        var keys = new ArrayList<Key>();
        for (int i = 0; i < listed.length && keys.size() < KEYS_MAX; i++) {
            try {
                JWK key = JWK.parse(listed[i]);
                JWSVerifier verifier = verifier(key);
                if (verifier != null) keys.add(new Key(key.getKeyID(), verifier));
            } catch (ParseException | JOSEException | RuntimeException e) {
                LOG.warn("Key {} of the token issuer's JWKS cannot be used: {}", i + 1, e.getMessage());
            }
        }
        return new SigningKeys(keys);
    }

    /// @return null for a key of another purpose, type or size
    private static JWSVerifier verifier(JWK key) throws JOSEException {
        if (key.getKeyUse() != null && !key.getKeyUse().equals(KeyUse.SIGNATURE)) return null;
        if (key instanceof ECKey curve) return new ECDSAVerifier(curve);
        if (!(key instanceof RSAKey rsa)) return null;
        int bits = rsa.getModulus().decodeToBigInteger().bitLength();
        return bits < RSA_BITS_MIN || bits > RSA_BITS_MAX ? null : new RSASSAVerifier(rsa);
    }

    boolean isEmpty() {
        return keys.isEmpty();
    }

    boolean hasKeyOf(JWSObject token) {
        return keys.stream().anyMatch(each -> isNamed(each, token));
    }

    /// Whether the token is signed with the key that it names.
    boolean signed(JWSObject token) {
        return keys.stream().anyMatch(each -> isNamed(each, token) && verifies(each.verifier, token));
    }

    /// Whether the token's key id selects this key. A token may omit the id if there is only one key.
    private boolean isNamed(Key key, JWSObject token) {
        String id = token.getHeader().getKeyID();
        return Objects.equals(id, key.id) || id == null && keys.size() == 1;
    }

    private static boolean verifies(JWSVerifier verifier, JWSObject token) {
        try {
            return token.verify(verifier);
        } catch (JOSEException algorithmOfAnotherKeyType) {
            return false;
        }
    }
}
