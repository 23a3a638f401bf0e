package moldau.base.objectstore;

import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.Signature;
import java.security.SignatureException;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.PSSParameterSpec;
import java.util.Map;

/// The operator's RSA key pairs, which protect the keys of tiered segments and of backups.
///
/// @param currentId of the pair that protects new keys; null if nothing new is encrypted
/// @param pairs all that decrypt, by id
public record KeyRing(String currentId, Map<String, KeyPair> pairs) {
    public static final KeyRing NONE = new KeyRing(null, Map.of());

    private static final int SALT_BYTES = 32;

    public KeyRing {
        assert currentId == null || pairs.containsKey(currentId) : "there is no key pair " + currentId;
    }

    public boolean encrypts() {
        return currentId != null;
    }

    public ChunkSeal.Wrapped wrap(ChunkSeal seal) throws GeneralSecurityException {
        return seal.wrap(currentId, pairs.get(currentId));
    }

    public ChunkSeal unwrap(ChunkSeal.Wrapped wrapped) throws GeneralSecurityException {
        return ChunkSeal.unwrap(wrapped, pairs);
    }

    /// Anybody with the public key can wrap a key, so only a signature shows who wrote something.
    public byte[] sign(byte[] bytes) throws GeneralSecurityException {
        Signature signature = signature();
        signature.initSign(pairs.get(currentId).getPrivate());
        signature.update(bytes);
        return signature.sign();
    }

    /// Verifies a signature.
    ///
    /// @param pairId the id of a key pair in this ring
    public boolean hasSigned(String pairId, byte[] bytes, byte[] claimed) throws GeneralSecurityException {
        Signature signature = signature();
        signature.initVerify(pairs.get(pairId).getPublic());
        signature.update(bytes);
        try {
            return signature.verify(claimed);
        } catch (SignatureException _) {
            return false;
        }
    }

    private static Signature signature() throws GeneralSecurityException {
        Signature signature = Signature.getInstance("RSASSA-PSS");
        signature.setParameter(new PSSParameterSpec(
                "SHA-256", "MGF1", MGF1ParameterSpec.SHA256, SALT_BYTES, PSSParameterSpec.TRAILER_FIELD_BC));
        return signature;
    }
}
