package moldau.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.jose.CompressionAlgorithm;
import com.nimbusds.jose.EncryptionMethod;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWEAlgorithm;
import com.nimbusds.jose.JWEHeader;
import com.nimbusds.jose.JWEObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.DirectDecrypter;
import com.nimbusds.jose.crypto.DirectEncrypter;
import java.net.URI;
import java.text.ParseException;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import moldau.wire.ScramMechanism;

/// An encrypted and authenticated cookie, which the browser can neither read nor change. Every node behind the same
/// address that knows the secret can decrypt it.
final class SealedCookie {
    /// Browsers drop a cookie of more than 4,096 bytes, so a longer value is cut into several.
    private static final int PIECE_CHARS = 3_900;
    private static final int PIECES_MAX = 3;
    /// The payload is compressed: tokens are Base64 already, and encoding them again would make them a third longer.
    private static final JWEHeader HEADER = new JWEHeader.Builder(JWEAlgorithm.DIR, EncryptionMethod.A256GCM)
            .compressionAlgorithm(CompressionAlgorithm.DEF).build();

    private final String name;
    private final boolean isSecure;
    private final byte[] key;

    /// @param purpose is part of the key, so that one kind of cookie cannot stand in for another
    /// @param site the address under which browsers see the nodes
    SealedCookie(String purpose, URI site, String secret) {
        isSecure = site.getScheme().equals("https");
        // The `__Host-` prefix keeps other hosts of the domain from setting the cookie. The name includes the port,
        // because browsers share cookies among ports.
        name = (isSecure ? "__Host-" : "") + "moldau-" + purpose + (site.getPort() < 0 ? "" : "-" + site.getPort());
        key = ScramMechanism.SHA_256.signature(secret.getBytes(UTF_8), "cookie " + purpose + " of " + site);
    }

    private SealedCookie(SealedCookie same, String name) {
        this.name = name;
        this.isSecure = same.isSecure;
        this.key = same.key;
    }

    /// One of several cookies with the same purpose.
    ///
    /// @param id of letters and digits
    SealedCookie variant(String id) {
        return new SealedCookie(this, name + "_" + id);
    }

    /// The variants that the request has, in its order.
    List<SealedCookie> variants(Call call) {
        Pattern firstPiece = Pattern.compile(Pattern.quote(name) + "_(\\p{Alnum}+)\\.0");
        return call.cookieNames().stream().map(firstPiece::matcher).filter(Matcher::matches)
                .map(found -> variant(found.group(1))).toList();
    }

    /// The sealed value; empty if the request has none.
    String text(Call call) {
        var text = new StringBuilder();
        for (int i = 0; i < PIECES_MAX && call.cookie(piece(i)) != null; i++) text.append(call.cookie(piece(i)));
        return text.toString();
    }

    /// @return null if the request has no such cookie, or one that these nodes have not sealed
    Map<String, Object> read(Call call) {
        String text = text(call);
        if (text.isEmpty()) return null;
        try {
            JWEObject sealed = JWEObject.parse(text);
            sealed.decrypt(new DirectDecrypter(key));
            return sealed.getPayload().toJSONObject();
        } catch (ParseException | JOSEException | RuntimeException _) {
            // The parser reports some malformed headers by unchecked exceptions.
            return null;
        }
    }

    /// @throws Refusal if the values do not fit
    void write(Call call, Map<String, Object> values) {
        var sealed = new JWEObject(HEADER, new Payload(values));
        try {
            sealed.encrypt(new DirectEncrypter(key));
        } catch (JOSEException e) {
            throw new IllegalStateException("every JDK has AES-GCM", e);
        }
        String text = sealed.serialize();
        if (text.length() > PIECES_MAX * PIECE_CHARS) {
            throw new Refusal(403, "The identity provider's tokens are too large for the browser's cookies; have it"
                    + " put fewer groups or other claims into them");
        }
        keep(call, text);
    }

    void clear(Call call) {
        keep(call, "");
    }

    private void keep(Call call, String text) {
        for (int i = 0; i < PIECES_MAX; i++) {
            int from = Math.min(text.length(), i * PIECE_CHARS);
            String value = text.substring(from, Math.min(text.length(), from + PIECE_CHARS));
            if (!value.isEmpty() || call.cookie(piece(i)) != null) call.keep(piece(i), value, isSecure);
        }
    }

    private String piece(int index) {
        return name + "." + index;
    }
}
