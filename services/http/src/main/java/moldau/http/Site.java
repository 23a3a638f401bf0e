package moldau.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/// Serves the static files of the web pages. They are small, so each is gzipped once and cached in memory.
public final class Site implements Answerer {
    private record Kept(byte[] packed, String tag) {}

    private static final Pattern NAME = Pattern.compile("[a-z0-9-]+(\\.[a-z0-9-]+)*\\.[a-z0-9]+");
    private static final Pattern LINK = Pattern.compile("(src|href)=\"([a-z0-9.-]+\\.(?:js|css|svg))\"");
    private static final Pattern STYLE = Pattern.compile("<link rel=\"stylesheet\" href=\"([a-z0-9-]+\\.css)\">\n");
    private static final Pattern STYLES = Pattern.compile("(?:" + STYLE + ")+");
    private static final Pattern SCRIPT = Pattern.compile("<script src=\"([a-z0-9-]+\\.js)\"");
    private static final Pattern BUNDLE = Pattern.compile("([a-z0-9-]+)\\.bundle\\.(js|css)");
    private static final Pattern VERSIONED = Pattern.compile("^v/[0-9a-f]+/(?=.*\\.(?:js|css|svg)$)");
    private static final Map<String, String> TYPES = Map.of(
            "html", "text/html; charset=utf-8",
            "js", "text/javascript; charset=utf-8",
            "css", "text/css; charset=utf-8",
            "svg", "image/svg+xml",
            "png", "image/png");

    private final Class<?> beside;
    private final String folder;
    /// The directory in which pages look for their scripts and styles; empty if those are beside them.
    private final String version;
    private final Map<String, Kept> kept = new ConcurrentHashMap<>();

    /// @param folder the resource directory of the files, relative to the class `beside`
    public Site(Class<?> beside, String folder) {
        this(beside, folder, "");
    }

    private Site(Class<?> beside, String folder, String version) {
        this.beside = beside;
        this.folder = folder;
        this.version = version;
    }

    /// A site whose scripts and styles a browser loads once, instead of asking about each of them for every page. Their
    /// directory has another name after each start, so the site must answer all paths below its pages.
    ///
    /// Each page has one script and one block of links to styles, and gets them as `PAGE.bundle.js` and
    /// `PAGE.bundle.css`.
    public static Site versioned(Class<?> beside, String folder) {
        return new Site(beside, folder, "v/" + HttpListener.random().substring(0, 12) + "/");
    }

    @Override
    public void answer(Call call) throws IOException {
        // A page from before a restart, or from another node, names another version. It gets its files too.
        String name = VERSIONED.matcher(call.path().substring(1)).replaceFirst("");
        if (name.isEmpty()) name = "home.html";
        if (name.indexOf('.') < 0) name += ".html";
        String type = TYPES.get(name.substring(name.lastIndexOf('.') + 1));
        Kept file = type == null || !NAME.matcher(name).matches() ? null : file(name);
        if (file == null) throw new Refusal(404, "the page " + call.path() + " was not found");
        // Any other file is checked each time, since a newer release has other files under the same names.
        boolean isOwnVersion = !version.isEmpty() && call.path().startsWith("/" + version);
        call.with("ETag", file.tag).with("Vary", "Accept-Encoding")
                .with("Cache-Control", isOwnVersion ? "max-age=604800, immutable" : "no-cache");
        if (file.tag.equals(call.header("If-None-Match"))) {
            call.send(304, type, new byte[0]);
            return;
        }
        String accepted = call.header("Accept-Encoding");
        boolean isPacked = accepted != null && accepted.contains("gzip");
        if (isPacked) call.with("Content-Encoding", "gzip");
        call.send(200, type, isPacked ? file.packed : unpacked(file.packed));
    }

    private static byte[] unpacked(byte[] packed) throws IOException {
        try (var in = new GZIPInputStream(new ByteArrayInputStream(packed))) {
            return in.readAllBytes();
        }
    }

    /// Returns the cached, gzipped file, or null if it does not exist.
    private Kept file(String name) throws IOException {
        Kept known = kept.get(name);
        if (known != null) return known;
        byte[] plain = content(name);
        if (plain == null) return null;
        var packed = new ByteArrayOutputStream();
        try (var gzip = new GZIPOutputStream(packed)) {
            gzip.write(plain);
        }
        var checksum = new CRC32C();
        checksum.update(plain);
        Kept file = new Kept(packed.toByteArray(), "\"" + checksum.getValue() + "\"");
        kept.put(name, file);
        return file;
    }

    /// Returns the uncompressed content of a file or bundle, or null if it does not exist.
    private byte[] content(String name) {
        Matcher bundle = BUNDLE.matcher(name);
        if (version.isEmpty() || !bundle.matches() && !name.endsWith(".html")) return resource(name);
        String page = bundle.matches() ? bundle.group(1) : name.substring(0, name.lastIndexOf('.'));
        String html = text(page + ".html");
        if (html == null) return null;
        if (!bundle.matches()) return withBundles(page, html).getBytes(UTF_8);
        boolean isScript = bundle.group(2).equals("js");
        return (isScript ? SCRIPT : STYLE).matcher(html).results().map(each -> each.group(1))
                .map(file -> isScript ? ScriptBundle.of(file, this::text) : text(file))
                .collect(Collectors.joining("\n")).getBytes(UTF_8);
    }

    private String withBundles(String page, String html) {
        String styled =
                STYLES.matcher(html).replaceFirst("<link rel=\"stylesheet\" href=\"" + page + ".bundle.css\">\n");
        String scripted = SCRIPT.matcher(styled).replaceFirst("<script src=\"" + page + ".bundle.js\"");
        return LINK.matcher(scripted).replaceAll("$1=\"" + version + "$2\"");
    }

    private String text(String name) {
        byte[] bytes = resource(name);
        return bytes == null ? null : new String(bytes, UTF_8);
    }

    private byte[] resource(String name) {
        try (InputStream in = beside.getResourceAsStream(folder + "/" + name)) {
            return in == null ? null : in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
