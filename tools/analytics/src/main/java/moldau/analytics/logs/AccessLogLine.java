package moldau.analytics.logs;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.DateTimeParseException;
import java.time.format.ResolverStyle;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import moldau.analytics.collect.PageAddress;
import moldau.analytics.collect.UserAgent;

/// One request in the log format `combined`, `common` or `vhost_combined`, or in Caddy's JSON.
///
/// @param host the virtual host; empty if the format has none
/// @param userAgent null if the format has none
/// @param forwardedFor the quoted field after the user agent, where nginx's format `main` has `X-Forwarded-For`
record AccessLogLine(String host, String address, long atMs, String method, PageAddress page, int status,
        String referrer, String userAgent, List<String> forwardedFor) {
    private static final String QUOTED = "\"((?:[^\"\\\\]++|\\\\.)*+)\"";
    private static final Pattern FORMAT = Pattern.compile("(?:([\\w.-]++)(?::\\d++)? )??([\\w.:%-]++) \\S++ \\S++"
            + " \\[([^]]++)] " + QUOTED + " (\\d{3}) (?:\\d++|-)"
            + "(?: " + QUOTED + " " + QUOTED + "(?: " + QUOTED + ")?(?:\\s.*)?)?", Pattern.DOTALL);
    private static final Pattern ADDRESSES = Pattern.compile("[0-9a-fA-F]*+[.:][0-9a-fA-F.:, ]++");
    private static final DateTimeFormatter TIME = new DateTimeFormatterBuilder().parseCaseInsensitive()
            .appendPattern("d/MMM/uuuu:HH:mm:ss Z").toFormatter(Locale.ENGLISH).withResolverStyle(ResolverStyle.STRICT);
    private static final Set<String> ASSETS = Set.of(("css js mjs map json xml rss atom txt ico png jpg jpeg gif svg"
            + " webp avif bmp woff woff2 ttf otf eot mp3 mp4 m4a webm ogg wav mov pdf zip gz tgz xz bz2 tar jar deb"
            + " rpm dmg exe msi apk wasm webmanifest csv").split(" "));

    /// @throws IllegalArgumentException with a reason that does not quote the line, which holds an address
    static AccessLogLine parse(String line) {
        if (line.stripLeading().startsWith("{")) return CaddyLogLine.parse(line);
        Matcher fields = FORMAT.matcher(line.strip());
        if (!fields.matches()) throw new IllegalArgumentException("it is not in the log format combined or common");
        // A request that the server could not parse is logged too, with anything in this field.
        String[] request = unescape(fields.group(4)).split(" ");
        return new AccessLogLine(
                fields.group(1) == null ? "" : PageAddress.parse("http://" + fields.group(1)).host(),
                fields.group(2), timeMs(fields.group(3)), request.length < 2 ? "" : request[0],
                PageAddress.parse(request.length < 2 ? "" : request[1]), Integer.parseInt(fields.group(5)),
                fields.group(6) == null ? "" : unescape(fields.group(6)),
                fields.group(7) == null ? null : unescape(fields.group(7)), addresses(fields.group(8)));
    }

    /// @param forwarded null, or a field that may hold `X-Forwarded-For`
    static List<String> addresses(String forwarded) {
        return forwarded == null || !ADDRESSES.matcher(forwarded).matches() ? List.of()
                : Stream.of(forwarded.split(",")).map(String::strip).toList();
    }

    static long timeMs(String text) {
        try {
            OffsetDateTime time = text.contains("/") ? OffsetDateTime.parse(text, TIME) : OffsetDateTime.parse(text);
            if (time.getYear() > 1970 && time.getYear() < 2200) return time.toInstant().toEpochMilli();
        } catch (DateTimeParseException _) {
            // The message below covers both cases.
        }
        throw new IllegalArgumentException("its time is not a valid one like 31/Jan/2026:23:59:00 +0100");
    }

    /// Both servers write bytes outside ASCII as `\xHH`. Apache httpd also puts a backslash before a quote.
    private static String unescape(String text) {
        if (text.indexOf('\\') < 0) return text;
        byte[] in = text.getBytes(UTF_8);
        var out = new ByteArrayOutputStream(in.length);
        for (int i = 0; i < in.length; i++) {
            if (in[i] != '\\' || i + 1 == in.length) {
                out.write(in[i]);
            } else if (in[++i] == 'x' && i + 2 < in.length && HexFormat.isHexDigit(in[i + 1])
                    && HexFormat.isHexDigit(in[i + 2])) {
                out.write(HexFormat.fromHexDigit(in[i + 1]) << 4 | HexFormat.fromHexDigit(in[i + 2]));
                i += 2;
            } else {
                out.write(in[i]);
            }
        }
        return out.toString(UTF_8);
    }

    boolean isByBot() {
        return userAgent != null && UserAgent.parse(userAgent).isBot();
    }

    /// Whether a page was delivered, or the browser's cached copy was confirmed. Images, scripts and downloads are no
    /// pages.
    boolean isPageView() {
        if (!method.equals("GET") || status != 200 && status != 304) return false;
        String path = page.path();
        int dot = path.lastIndexOf('.');
        return dot < 0 || !ASSETS.contains(path.substring(dot + 1).toLowerCase(Locale.ROOT));
    }
}
