package moldau.wire.sasl;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import moldau.base.fault.Malformed;

/// Messages of SCRAM (RFC 5802, without channel binding):
///
/// ```text
///   client first   n,,n=user,r=nonce              server first   r=nonce+more,s=salt,i=iterations
///   client final   c=biws,r=nonce+more,p=proof    server final   v=signature, or e=error
/// ```
///
/// The proofs are of `client first without n,,` `,` `server first` `,` `client final without its proof`.
public final class ScramText {
    /// The GS2 header without channel binding and without an authorization id.
    public static final String HEADER = "n,,";
    private static final int CHARS_MAX = 8_192;

    private ScramText() {}

    /// A message's attributes, in their order.
    ///
    /// @throws Malformed if it is no such message
    public static Map<String, String> read(String text) {
        if (text.length() > CHARS_MAX) throw new Malformed("a SCRAM message is too long");
        var parts = new LinkedHashMap<String, String>();
        for (String each : text.split(",", -1)) {
            int equals = each.indexOf('=');
            if (equals < 1) throw new Malformed("a SCRAM message has a part without a name");
            if (parts.put(each.substring(0, equals), each.substring(equals + 1)) != null) {
                throw new Malformed("a SCRAM message has a part twice");
            }
        }
        return parts;
    }

    /// Returns a required attribute of a SCRAM message.
    public static String part(Map<String, String> parts, String name) {
        String value = parts.get(name);
        if (value == null) throw new Malformed("a SCRAM message has no " + name);
        return value;
    }

    public static byte[] bytes(Map<String, String> parts, String name) {
        try {
            return Base64.getDecoder().decode(part(parts, name));
        } catch (IllegalArgumentException e) {
            throw new Malformed("the " + name + " of a SCRAM message is not in Base64");
        }
    }

    public static String base64(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }

    /// Escapes commas and equals signs in a user name, because SCRAM uses them as separators.
    public static String escaped(String name) {
        return name.replace("=", "=3D").replace(",", "=2C");
    }

    /// @throws Malformed if it was not written by [#escaped]
    public static String unescaped(String name) {
        String plain = name.replace("=2C", ",").replace("=3D", "=");
        if (!escaped(plain).equals(name)) {
            throw new Malformed("a user name in a SCRAM message is not escaped correctly");
        }
        return plain;
    }

    public static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    public static String text(byte[] utf8) {
        return new String(utf8, StandardCharsets.UTF_8);
    }
}
