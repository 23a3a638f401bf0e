package moldau.streams.engine.snapshot;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import javax.crypto.KeyAgreement;

/// What an instance proves to be a member of its group by. It makes the pair when it starts, and names the public half
/// as it joins, which only those can who may read the group. One who may describe the group learns nothing of use.
public final class MemberKey {
    private static final String CURVE = "X25519";

    private final KeyPair pair;

    public MemberKey() {
        try {
            pair = KeyPairGenerator.getInstance(CURVE).generateKeyPair();
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException("This Java has no " + CURVE + ", which snapshots need", missing);
        }
    }

    /// The public half.
    public String text() {
        return Base64.getEncoder().encodeToString(pair.getPublic().getEncoded());
    }

    /// What nobody knows but this instance and the one with that public half.
    byte[] secretWith(String other) throws IOException {
        try {
            KeyAgreement agreement = KeyAgreement.getInstance(CURVE);
            agreement.init(pair.getPrivate());
            agreement.doPhase(KeyFactory.getInstance(CURVE)
                    .generatePublic(new X509EncodedKeySpec(Base64.getDecoder().decode(other))), true);
            return agreement.generateSecret();
        } catch (GeneralSecurityException | IllegalArgumentException strange) {
            throw new IOException("the other instance's key cannot be used", strange);
        }
    }
}
