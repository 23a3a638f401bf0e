package moldau.base.tls;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import javax.security.auth.x500.X500Principal;

/// A certificate authority that issues elliptic-curve certificates (RFC 5280). It serves the setup of a secure cluster,
/// and tests that need valid, expired or mismatched certificates.
///
/// ```text
///   Certificate = SEQUENCE { what is signed, algorithm, BIT STRING signature }
///   what is signed = SEQUENCE { [0] version, serial, algorithm, issuer, times, subject, key, [3] extensions }
/// ```
public final class Authority {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMddHHmmss'Z'").withZone(ZoneOffset.UTC);
    /// ecdsa-with-SHA256.
    private static final byte[] ALGORITHM = of(0x30, of(0x06, bytes(0x2a, 0x86, 0x48, 0xce, 0x3d, 4, 3, 2)));
    private static final byte[] CONSTRAINTS = bytes(0x55, 0x1d, 0x13);
    private static final byte[] OTHER_NAMES = bytes(0x55, 0x1d, 0x11);
    private static final byte[] OWN_KEY_ID = bytes(0x55, 0x1d, 0x0e);
    private static final byte[] ISSUER_KEY_ID = bytes(0x55, 0x1d, 0x23);
    private static final byte[] KEY_USAGE = bytes(0x55, 0x1d, 0x0f);
    /// The bits digitalSignature, keyCertSign and cRLSign.
    private static final byte[] SIGNS = bytes(3, 2, 1, 0x86);
    private static final byte[] TRUE = bytes(1, 1, 0xff);

    private static final int SERIAL_BYTES = 16;
    private static final int KEY_ID_BYTES = 20;

    private final KeyPair keys;
    private final X500Principal name;
    private final X509Certificate certificate;

    /// A certificate and its key.
    public record Issued(X509Certificate certificate, KeyPair keys) {
        public String certificatePem() {
            return pem(certificate);
        }

        public String keyPem() {
            return Authority.keyPem(keys);
        }

        /// Key and certificate in one text, as a file of PEM has them.
        public String bothPem() {
            return keyPem() + certificatePem();
        }
    }

    /// The contents of a certificate that is to be issued.
    ///
    /// @param hosts its subject alternative names: host names and IP addresses
    public record Spec(String subject, List<String> hosts, Instant from, Instant until) {
        /// Describes a certificate that is valid from yesterday until tomorrow.
        public static Spec of(String subject, String... hosts) {
            Instant now = Instant.now();
            return new Spec(subject, List.of(hosts), now.minusSeconds(86_400), now.plusSeconds(86_400));
        }

        /// Returns a copy that expires when this one becomes valid.
        public Spec expired() {
            return new Spec(subject, hosts, from.minusSeconds(864_000), from);
        }
    }

    /// Creates a certificate authority that is valid from yesterday until tomorrow.
    ///
    /// @param name such as `CN=Test CA`
    public Authority(String name) {
        this(Spec.of(name));
    }

    /// @param own the contents of the authority's self-signed certificate
    public Authority(Spec own) {
        this.keys = newKeys();
        this.name = new X500Principal(own.subject);
        this.certificate = sign(own, keys.getPublic(), true);
    }

    private Authority(X509Certificate certificate, KeyPair keys) {
        this.keys = keys;
        this.name = certificate.getSubjectX500Principal();
        this.certificate = certificate;
    }

    /// Loads an existing certificate authority.
    ///
    /// @param pem the result of [#pem]
    /// @param keyPem the result of [#keyPem]
    /// @throws GeneralSecurityException if a text cannot be parsed
    public static Authority read(String pem, String keyPem) throws GeneralSecurityException {
        X509Certificate certificate = certificate(pem);
        return new Authority(certificate,
                new KeyPair(certificate.getPublicKey(), Pem.key(keyPem, null, "the authority's key")));
    }

    /// The first certificate in a text, which may have a key too.
    public static X509Certificate certificate(String pem) throws GeneralSecurityException {
        return (X509Certificate) Pem.certificates(pem, "the text").getFirst();
    }

    /// The authority's certificate as PEM, for truststores.
    public String pem() {
        return new Issued(certificate, keys).certificatePem();
    }

    /// The authority's private key as PEM. It must be kept secret.
    public String keyPem() {
        return new Issued(certificate, keys).keyPem();
    }

    public X509Certificate certificate() {
        return certificate;
    }

    public Issued issue(Spec wish) {
        KeyPair own = newKeys();
        return new Issued(sign(wish, own.getPublic(), false), own);
    }

    /// Issues a certificate, as PEM, for a public key whose private key stays with its owner.
    public String issue(Spec wish, PublicKey key) {
        return pem(sign(wish, key, false));
    }

    /// Generates a 256-bit elliptic-curve key pair.
    public static KeyPair newKeys() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(256);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private X509Certificate sign(Spec wish, PublicKey subject, boolean isAuthority) {
        byte[] signed = of(0x30,
                of(0xa0, of(2, bytes(2))),
                of(2, serial(wish, subject)),
                ALGORITHM,
                name.getEncoded(),
                of(0x30, time(wish.from), time(wish.until)),
                new X500Principal(wish.subject).getEncoded(),
                subject.getEncoded(),
                of(0xa3, of(0x30, extensions(wish, isAuthority), isAuthority ? ofAuthority() : issuerKeyId())));
        try {
            Signature signature = Signature.getInstance("SHA256withECDSA");
            signature.initSign(keys.getPrivate());
            signature.update(signed);
            byte[] whole = of(0x30, signed, ALGORITHM, of(3, bytes(0), signature.sign()));
            return (X509Certificate) CertificateFactory.getInstance("X.509")
                    .generateCertificate(new ByteArrayInputStream(whole));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /// Derives a unique serial number without a counter, by hashing: two certificates differ in their keys or validity.
    private static byte[] serial(Spec wish, PublicKey subject) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            digest.update(wish.toString().getBytes(StandardCharsets.UTF_8));
            byte[] serial = Arrays.copyOf(digest.digest(subject.getEncoded()), SERIAL_BYTES);
            // The serial number must be positive and have no leading zero byte.
            serial[0] = (byte) (serial[0] & 0x3f | 0x40);
            return serial;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private static byte[] extensions(Spec wish, boolean isAuthority) {
        byte[] constraints = of(0x30, of(6, CONSTRAINTS), TRUE,
                of(4, isAuthority ? of(0x30, TRUE) : of(0x30)));
        if (wish.hosts.isEmpty()) return constraints;
        byte[][] names = wish.hosts.stream().map(Authority::host).toArray(byte[][]::new);
        return join(constraints, of(0x30, of(6, OTHER_NAMES), of(4, of(0x30, names))));
    }

    /// Strict clients, such as those in Python from 3.13, refuse an authority without these extensions.
    private byte[] ofAuthority() {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(keys.getPublic().getEncoded());
            return join(of(0x30, of(6, OWN_KEY_ID), of(4, of(4, Arrays.copyOf(digest, KEY_ID_BYTES)))),
                    of(0x30, of(6, KEY_USAGE), TRUE, of(4, SIGNS)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /// Strict clients also want each certificate to repeat its authority's key id. This is empty if there is none.
    private byte[] issuerKeyId() {
        byte[] wrapped = certificate.getExtensionValue("2.5.29.14");
        if (wrapped == null) return bytes();
        // The id stands in two octet strings, each of which begins with a tag and a length.
        byte[] id = Arrays.copyOfRange(wrapped, 4, wrapped.length);
        return of(0x30, of(6, ISSUER_KEY_ID), of(4, of(0x30, of(0x80, id))));
    }

    private static byte[] host(String host) {
        if (!host.matches("[0-9.]+")) return of(0x82, host.getBytes(StandardCharsets.US_ASCII));
        byte[] address = new byte[4];
        String[] parts = host.split("\\.");
        for (int i = 0; i < 4; i++) address[i] = (byte) Integer.parseInt(parts[i]);
        return of(0x87, address);
    }

    private static byte[] time(Instant at) {
        return of(0x18, TIME.format(at).getBytes(StandardCharsets.US_ASCII));
    }

    private static byte[] of(int tag, byte[]... parts) {
        byte[] content = join(parts);
        int length = content.length;
        // DER allows only the shortest encoding of a length, and verifiers re-encode before they check the signature.
        byte[] head = length < 128 ? bytes(tag, length)
                : length < 256 ? bytes(tag, 0x81, length) : bytes(tag, 0x82, length >> 8, length);
        return join(head, content);
    }

    private static byte[] join(byte[]... parts) {
        var all = new ByteArrayOutputStream();
        for (byte[] each : parts) all.writeBytes(each);
        return all.toByteArray();
    }

    private static byte[] bytes(int... values) {
        byte[] bytes = new byte[values.length];
        for (int i = 0; i < values.length; i++) bytes[i] = (byte) values[i];
        return bytes;
    }

    private static String pem(X509Certificate certificate) {
        try {
            return pem("CERTIFICATE", certificate.getEncoded());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    public static String keyPem(KeyPair keys) {
        return pem("PRIVATE KEY", keys.getPrivate().getEncoded());
    }

    private static String pem(String label, byte[] bytes) {
        return "-----BEGIN " + label + "-----\n" + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(bytes)
                + "\n-----END " + label + "-----\n";
    }
}
