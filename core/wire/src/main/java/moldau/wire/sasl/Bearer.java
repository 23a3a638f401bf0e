package moldau.wire.sasl;

import java.util.HashMap;
import java.util.Map;
import moldau.base.fault.Malformed;

/// Builds and parses the client message of OAUTHBEARER (RFC 7628): `n,,` 0x01 `auth=Bearer token` 0x01 0x01. SASL
/// extensions (KIP-342) follow the token.
public final class Bearer {
    private static final String AUTH = "auth=Bearer ";

    private Bearer() {}

    /// Supplies the token for each new connection.
    public interface Supplier {
        /// Returns the client's first message, as built by [#message]. May block.
        byte[] firstMessage();
    }

    public static byte[] message(String token) {
        return message(token, Map.of());
    }

    public static byte[] message(String token, Map<String, String> extensions) {
        var text = new StringBuilder("n,,\1" + AUTH + token + "\1");
        extensions.forEach((name, value) -> text.append(name).append('=').append(value).append('\1'));
        return ScramText.utf8(text + "\1");
    }

    /// The token in a message.
    ///
    /// @throws Malformed if there is none
    public static String token(byte[] message) {
        String text = ScramText.text(message);
        for (String part : text.split("\1")) {
            if (part.regionMatches(true, 0, AUTH, 0, AUTH.length())) return part.substring(AUTH.length()).strip();
        }
        throw new Malformed("an OAUTHBEARER message without a token");
    }

    /// The extensions in a message, by their names.
    public static Map<String, String> extensions(byte[] message) {
        var extensions = new HashMap<String, String>();
        for (String part : ScramText.text(message).split("\1")) {
            String[] pair = part.split("=", 2);
            if (pair.length == 2 && pair[0].matches("(?i)(?!auth$)[a-z]+")) extensions.put(pair[0], pair[1]);
        }
        return extensions;
    }

    /// Returns the authorization id in a message; empty if the client acts as itself.
    public static String actsFor(byte[] message) {
        String text = ScramText.text(message);
        int end = text.indexOf('\1');
        String[] header = text.substring(0, Math.max(0, end)).split(",", -1);
        return header.length > 1 && header[1].startsWith("a=") ? header[1].substring(2) : "";
    }
}
