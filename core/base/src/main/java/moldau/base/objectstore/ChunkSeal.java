package moldau.base.objectstore;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import java.util.Map;
import javax.crypto.Cipher;
import javax.crypto.KeyGenerator;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.OAEPParameterSpec;
import javax.crypto.spec.PSource;
import javax.crypto.spec.SecretKeySpec;
import moldau.base.tls.Pem;

/// Encrypts the chunks of one segment, or of one file of a backup, with AES-256-GCM under a key of its own. That key
/// stands in a manifest, protected by one of the operator's RSA keys.
public final class ChunkSeal {
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BYTES = 16;
    private static final String AES_GCM = "AES/GCM/NoPadding";
    public static final int OVERHEAD_BYTES = NONCE_BYTES + TAG_BYTES;

    private final SecretKey key;
    private final byte[] aad;

    /// The encrypted data key, as it is stored in a manifest.
    ///
    /// @param dataKey the id of the RSA key, a colon, and the encrypted key in Base64
    public record Wrapped(String dataKey, String aad) {
        public String pairId() {
            return dataKey.substring(0, Math.max(0, dataKey.indexOf(':')));
        }
    }

    private ChunkSeal(SecretKey key, byte[] aad) {
        this.key = key;
        this.aad = aad;
    }

    /// Reads an RSA pair from the texts of two PEM files.
    public static KeyPair keyPair(String publicPem, String privatePem) throws GeneralSecurityException {
        KeyFactory rsa = KeyFactory.getInstance("RSA");
        var pair = new KeyPair(rsa.generatePublic(new X509EncodedKeySpec(Pem.der(publicPem, "PUBLIC KEY"))),
                rsa.generatePrivate(new PKCS8EncodedKeySpec(Pem.der(privatePem, "PRIVATE KEY"))));
        // Test a round trip now. Otherwise mismatched keys would be noticed only after the local copy was deleted.
        rsa(Cipher.DECRYPT_MODE, pair.getPrivate()).doFinal(
                rsa(Cipher.ENCRYPT_MODE, pair.getPublic()).doFinal(new byte[32]));
        return pair;
    }

    private static Cipher rsa(int mode, Key key) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("RSA/ECB/OAEPPadding");
        cipher.init(mode, key,
                new OAEPParameterSpec("SHA3-512", "MGF1", MGF1ParameterSpec.SHA3_512, PSource.PSpecified.DEFAULT));
        return cipher;
    }

    /// @param key of 32 bytes
    /// @param aad is authenticated with each chunk, and not stored
    public static ChunkSeal of(byte[] key, byte[] aad) {
        return new ChunkSeal(new SecretKeySpec(key, "AES"), aad);
    }

    public static ChunkSeal fresh() throws GeneralSecurityException {
        KeyGenerator keys = KeyGenerator.getInstance("AES");
        keys.init(256);
        return new ChunkSeal(keys.generateKey(), keys.generateKey().getEncoded());
    }

    public Wrapped wrap(String keyId, KeyPair pair) throws GeneralSecurityException {
        byte[] wrapped = rsa(Cipher.ENCRYPT_MODE, pair.getPublic()).doFinal(key.getEncoded());
        Base64.Encoder base64 = Base64.getEncoder();
        return new Wrapped(keyId + ":" + base64.encodeToString(wrapped), base64.encodeToString(aad));
    }

    public static ChunkSeal unwrap(Wrapped wrapped, Map<String, KeyPair> ring) throws GeneralSecurityException {
        String id = wrapped.pairId();
        if (!ring.containsKey(id)) {
            throw new GeneralSecurityException("it needs the key '" + id + "', which is not in encryption.key.pairs");
        }
        Base64.Decoder base64 = Base64.getDecoder();
        byte[] key = rsa(Cipher.DECRYPT_MODE, ring.get(id).getPrivate())
                .doFinal(base64.decode(wrapped.dataKey.substring(id.length() + 1)));
        return of(key, base64.decode(wrapped.aad));
    }

    /// @return a nonce, the encrypted bytes and their tag
    public ByteBuffer seal(ByteBuffer plain) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance(AES_GCM);
        cipher.init(Cipher.ENCRYPT_MODE, key);
        cipher.updateAAD(aad);
        var sealed = ByteBuffer.allocate(plain.remaining() + OVERHEAD_BYTES).put(cipher.getIV());
        cipher.doFinal(plain, sealed);
        return sealed.flip();
    }

    public ByteBuffer open(ByteBuffer sealed) throws GeneralSecurityException {
        if (sealed.remaining() < OVERHEAD_BYTES) throw new GeneralSecurityException("it is truncated");
        byte[] nonce = new byte[NONCE_BYTES];
        sealed.get(nonce);
        Cipher cipher = Cipher.getInstance(AES_GCM);
        cipher.init(Cipher.DECRYPT_MODE, key, new GCMParameterSpec(TAG_BYTES * Byte.SIZE, nonce));
        cipher.updateAAD(aad);
        var plain = ByteBuffer.allocate(sealed.remaining() - TAG_BYTES);
        cipher.doFinal(sealed, plain);
        return plain.flip();
    }
}
