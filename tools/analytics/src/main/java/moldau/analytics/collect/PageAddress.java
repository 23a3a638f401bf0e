package moldau.analytics.collect;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The parts of a URL that analytics uses. Browsers send URLs that `java.net.URI` rejects, so this parser
/// accepts any text.
///
/// @param host in lower case, without port and `www.`; empty if the URL has none
/// @param path decoded, with the fragment if the URL has one
/// @param query still encoded, without the question mark
public record PageAddress(String host, String path, String query) {
    private static final Pattern PARTS = Pattern.compile(
            "(?:[a-zA-Z][\\w+.-]*://(?:[^/?#@]*@)?(\\[[^]/]*]|[^/?#:]*)[^/?#]*)?([^?#]*)(?:\\?([^#]*))?(#[^?]*)?.*",
            Pattern.DOTALL);

    public static PageAddress parse(String url) {
        Matcher parts = PARTS.matcher(url);
        if (!parts.matches()) throw new AssertionError("every text matches");
        String host = parts.group(1) == null ? "" : withoutWww(parts.group(1).toLowerCase(Locale.ROOT));
        String path = parts.group(2).isEmpty() ? "/" : parts.group(2);
        if (parts.group(4) != null) path += parts.group(4);
        return new PageAddress(host, decode(path), parts.group(3) == null ? "" : parts.group(3));
    }

    static String withoutWww(String host) {
        return host.startsWith("www.") ? host.substring(4) : host;
    }

    /// The fields of a query or a form. The first of several with one name counts.
    static Map<String, String> fields(String query) {
        var fields = new HashMap<String, String>();
        for (String each : query.split("&")) {
            int equals = each.indexOf('=');
            if (equals < 0) continue;
            fields.putIfAbsent(each.substring(0, equals), decode(each.substring(equals + 1).replace('+', ' ')).strip());
        }
        return fields;
    }

    /// Decodes percent escapes. A text whose escapes are not UTF-8 stays as it is.
    private static String decode(String text) {
        if (text.indexOf('%') < 0) return text;
        byte[] in = text.getBytes(UTF_8);
        var out = new ByteArrayOutputStream(in.length);
        for (int i = 0; i < in.length; i++) {
            if (in[i] == '%' && i + 2 < in.length && HexFormat.isHexDigit(in[i + 1])
                    && HexFormat.isHexDigit(in[i + 2])) {
                out.write(HexFormat.fromHexDigit(in[i + 1]) << 4 | HexFormat.fromHexDigit(in[i + 2]));
                i += 2;
            } else {
                out.write(in[i]);
            }
        }
        try {
            return UTF_8.newDecoder().decode(ByteBuffer.wrap(out.toByteArray())).toString();
        } catch (CharacterCodingException e) {
            return text;
        }
    }
}
