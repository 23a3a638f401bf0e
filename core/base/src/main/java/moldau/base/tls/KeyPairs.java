package moldau.base.tls;

import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.util.Collections;
import java.util.Map;

/// Checks that a private key belongs to its certificate. The JDK loads a keystore without that check.
final class KeyPairs {
    private static final Map<String, String> SIGNATURES =
            Map.of("RSA", "SHA256withRSA", "EC", "SHA256withECDSA", "EdDSA", "EdDSA", "DSA", "SHA256withDSA");

    private KeyPairs() {}

    static boolean anyMatches(Stores.Keys keys) {
        try {
            KeyStore store = keys.store();
            for (String alias : Collections.list(store.aliases())) {
                if (store.entryInstanceOf(alias, KeyStore.PrivateKeyEntry.class)
                        && store.getKey(alias, keys.password()) instanceof PrivateKey key
                        && matches(key, store.getCertificate(alias).getPublicKey())) {
                    return true;
                }
            }
            return false;
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException("the keystore cannot be read: " + e.getMessage(), e);
        }
    }

    /// A key of another type cannot be checked, and is taken to match.
    private static boolean matches(PrivateKey key, PublicKey certified) {
        String algorithm = SIGNATURES.get(certified.getAlgorithm());
        if (algorithm == null) return true;
        try {
            Signature signer = Signature.getInstance(algorithm);
            signer.initSign(key);
            signer.update(certified.getEncoded());
            Signature verifier = Signature.getInstance(algorithm);
            verifier.initVerify(certified);
            verifier.update(certified.getEncoded());
            return verifier.verify(signer.sign());
        } catch (GeneralSecurityException ofAnotherTypeOrSize) {
            return false;
        }
    }
}
