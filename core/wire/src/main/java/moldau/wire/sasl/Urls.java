package moldau.wire.sasl;

import java.util.stream.Stream;
import moldau.base.World;

/// Restricts the URLs for tokens and keys to those that a system property allows, as Apache Kafka does since
/// CVE-2025-27817 (T30).
public final class Urls {
    private static final String ALLOWED = "org.apache.kafka.sasl.oauthbearer.allowed.urls";
    private static final String FILES = "file:";

    private Urls() {}

    /// @param key the setting's name, for error messages
    /// @throws IllegalArgumentException if the URL is not allowed
    public static void check(String key, String url) {
        if (!url.startsWith(FILES) && !url.startsWith("https://") && !url.startsWith("http://")) {
            throw new IllegalArgumentException(key + " must be an https, http or file URL: " + url);
        }
        if (isAllowed(url)) return;
        throw new IllegalArgumentException(url + " is not allowed. Update system property '" + ALLOWED + "' to allow "
                + url);
    }

    static boolean isAllowed(String url) {
        return Stream.of(System.getProperty(ALLOWED, "").split(",")).map(String::strip).anyMatch(url::equals);
    }

    public static boolean isFile(String url) {
        return url.startsWith(FILES);
    }

    /// The text at a `file:` URL. Blocks.
    ///
    /// @throws moldau.base.fault.DiskFault if it cannot be read
    public static String readFile(World world, String url) {
        String path = url.substring(FILES.length());
        return ScramText.text(world.file(path.startsWith("//") ? path.substring(2) : path));
    }
}
