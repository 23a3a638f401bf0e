package moldau.broker.security;

import java.math.BigInteger;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.Signature;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECParameterSpec;
import java.security.spec.ECPoint;
import java.security.spec.ECPublicKeySpec;
import java.security.spec.RSAPublicKeySpec;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.base.fault.Malformed;
import moldau.wire.sasl.JsonValue;
import moldau.wire.sasl.ScramText;

/// The public keys of who issues tokens (RFC 7517), by their ids. Immutable.
///
/// An algorithm belongs to a type of key: a token cannot have its signature checked by another (T27).
final class Jwks {
    private static final int KEYS_MAX = 100;
    private static final int RSA_BITS_MIN = 2_048;
    private static final int RSA_BITS_MAX = 8_192;
    private static final Map<String, String> RSA =
            Map.of("RS256", "SHA256withRSA", "RS384", "SHA384withRSA", "RS512", "SHA512withRSA");
    private static final Map<String, String> EC = Map.of("ES256", "SHA256withECDSAinP1363Format",
            "ES384", "SHA384withECDSAinP1363Format", "ES512", "SHA512withECDSAinP1363Format");
    private static final Map<String, String> CURVES =
            Map.of("P-256", "secp256r1", "P-384", "secp384r1", "P-521", "secp521r1");
    static final Jwks NONE = new Jwks(Map.of());

    private final Map<String, PublicKey> byId;

    private Jwks(Map<String, PublicKey> byId) {
        this.byId = byId;
    }

    /// Keys of types that are not known here are passed over.
    ///
    /// @throws Malformed if it is no set of keys
    static Jwks read(String text) {
        if (!(JsonValue.object(text).get("keys") instanceof List<?> keys)) throw new Malformed(
                "the JWKS contains no keys");
        var byId = new HashMap<String, PublicKey>();
        for (Object each : keys) {
            if (!(each instanceof Map<?, ?> key) || byId.size() >= KEYS_MAX) continue;
            if (key.get("use") != null && !"sig".equals(key.get("use"))) continue;
            PublicKey found = key(key);
            if (found != null) byId.put(key.get("kid") instanceof String id ? id : "", found);
        }
        return new Jwks(byId);
    }

    private static PublicKey key(Map<?, ?> key) {
        try {
            if ("RSA".equals(key.get("kty"))) {
                BigInteger modulus = number(key, "n");
                if (modulus.bitLength() < RSA_BITS_MIN || modulus.bitLength() > RSA_BITS_MAX) return null;
                return KeyFactory.getInstance("RSA").generatePublic(new RSAPublicKeySpec(modulus, number(key, "e")));
            }
            String curve = "EC".equals(key.get("kty")) ? CURVES.get(String.valueOf(key.get("crv"))) : null;
            if (curve == null) return null;
            AlgorithmParameters parameters = AlgorithmParameters.getInstance("EC");
            parameters.init(new ECGenParameterSpec(curve));
            return KeyFactory.getInstance("EC").generatePublic(new ECPublicKeySpec(
                    new ECPoint(number(key, "x"), number(key, "y")),
                    parameters.getParameterSpec(ECParameterSpec.class)));
        } catch (GeneralSecurityException e) {
            throw new Malformed("a key in the JWKS is invalid: " + e.getMessage());
        }
    }

    private static BigInteger number(Map<?, ?> key, String name) {
        return new BigInteger(1, bytes(String.valueOf(key.get(name))));
    }

    static byte[] bytes(String base64) {
        try {
            return Base64.getUrlDecoder().decode(base64);
        } catch (IllegalArgumentException e) {
            throw new Malformed("a value is not valid Base64url");
        }
    }

    boolean has(String id) {
        return byId.containsKey(id);
    }

    boolean isEmpty() {
        return byId.isEmpty();
    }

    /// Whether `signature` of `signed` is that of the key `id`.
    boolean isSigned(String id, String algorithm, String signed, byte[] signature) {
        PublicKey key = byId.get(id);
        String name = switch (key) {
            case RSAPublicKey _ -> RSA.get(algorithm);
            case ECPublicKey _ -> EC.get(algorithm);
            case null, default -> null;
        };
        if (name == null) return false;
        try {
            Signature check = Signature.getInstance(name);
            check.initVerify(key);
            check.update(ScramText.utf8(signed));
            return check.verify(signature);
        } catch (GeneralSecurityException e) {
            return false;
        }
    }
}
