package moldau.base.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Cipher;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/// Keys and certificates as text (RFC 7468): a private key in PKCS #8, encrypted or not, and any
/// number of certificates.
public final class Pem {
    private static final Pattern PART = Pattern.compile(
            "-----BEGIN ([A-Z0-9 ]+)-----([A-Za-z0-9+/=\\s]*)-----END \\1-----");
    private static final List<String> KEY_TYPES = List.of("RSA", "EC", "EdDSA", "DSA");

    private record Part(String label, byte[] bytes) {}

    private Pem() {}

    private static List<Part> parts(String text) {
        var parts = new ArrayList<Part>();
        Matcher matcher = PART.matcher(text);
        while (matcher.find()) {
            parts.add(new Part(matcher.group(1), Base64.getMimeDecoder().decode(matcher.group(2))));
        }
        return parts;
    }

    /// The bytes of the first part with this label, such as `PUBLIC KEY`.
    public static byte[] der(String text, String label) throws GeneralSecurityException {
        for (Part each : parts(text)) if (each.label.equals(label)) return each.bytes;
        throw new GeneralSecurityException("a file lacks the line -----BEGIN " + label + "-----");
    }

    /// Parses all certificates in the text, in order.
    ///
    /// @param where the source of the text, for error messages
    static List<Certificate> certificates(String text, String where) throws GeneralSecurityException {
        var factory = CertificateFactory.getInstance("X.509");
        var found = new ArrayList<Certificate>();
        for (Part each : parts(text)) {
            if (!each.label.equals("CERTIFICATE")) continue;
            found.add(factory.generateCertificate(new ByteArrayInputStream(each.bytes)));
        }
        if (found.isEmpty()) {
            throw new GeneralSecurityException("no certificate in " + where
                    + ": expected -----BEGIN CERTIFICATE-----");
        }
        return found;
    }

    /// The private key in the text.
    ///
    /// @param password null for a key that is not encrypted
    static PrivateKey key(String text, char[] password, String where) throws GeneralSecurityException {
        for (Part each : parts(text)) {
            switch (each.label) {
                case "PRIVATE KEY":
                    return key(new PKCS8EncodedKeySpec(each.bytes), where);
                case "ENCRYPTED PRIVATE KEY":
                    if (password == null) {
                        throw new GeneralSecurityException("the key in " + where
                                + " is encrypted: ssl.key.password is missing");
                    }
                    return key(decrypted(each.bytes, password, where), where);
                case "RSA PRIVATE KEY", "EC PRIVATE KEY":
                    throw new GeneralSecurityException("the key in " + where + " has an unsupported format ("
                            + each.label + "): convert it to PKCS#8 with `openssl pkcs8 -topk8`");
                default:
                    break;
            }
        }
        throw new GeneralSecurityException("no private key in " + where
                + ": expected -----BEGIN PRIVATE KEY-----");
    }

    private static PrivateKey key(PKCS8EncodedKeySpec spec, String where) throws GeneralSecurityException {
        for (String type : KEY_TYPES) {
            try {
                return KeyFactory.getInstance(type).generatePrivate(spec);
            } catch (InvalidKeySpecException e) {
                // The key is not of this type, so try the next.
            }
        }
        throw new GeneralSecurityException("the key in " + where + " has none of the supported types " + KEY_TYPES);
    }

    private static PKCS8EncodedKeySpec decrypted(byte[] bytes, char[] password, String where)
            throws GeneralSecurityException {
        try {
            var info = new EncryptedPrivateKeyInfo(bytes);
            // For PBES2, only the parameters name the actual algorithm.
            String algorithm = info.getAlgParameters() == null ? info.getAlgName()
                    : info.getAlgParameters().toString();
            var key = SecretKeyFactory.getInstance(algorithm).generateSecret(new PBEKeySpec(password));
            Cipher cipher = Cipher.getInstance(algorithm);
            cipher.init(Cipher.DECRYPT_MODE, key, info.getAlgParameters());
            return info.getKeySpec(cipher);
        } catch (IOException | GeneralSecurityException e) {
            throw new GeneralSecurityException("the key in " + where
                    + " cannot be decrypted: is ssl.key.password right?", e);
        }
    }

    static String text(byte[] file) {
        return new String(file, StandardCharsets.US_ASCII);
    }
}
