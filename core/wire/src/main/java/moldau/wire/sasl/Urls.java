package moldau.wire.sasl;

import java.util.List;
import moldau.base.World;

/// Where settings may send us for tokens and keys: only to what `-D` options of this process allow, as in Apache
/// Kafka since CVE-2025-27817 (T30).
public final class Urls {
    private static final String ALLOWED = "org.apache.kafka.sasl.oauthbearer.allowed.urls";
    private static final String FILES = "file:";

    private Urls() {}

    /// @param key of the setting, for complaints
    /// @throws IllegalArgumentException if it is not allowed
    public static void check(String key, String url) {
        if (!url.startsWith(FILES) && !url.startsWith("https://") && !url.startsWith("http://")) {
            throw new IllegalArgumentException(key + " must be an https, http or file URL: " + url);
        }
        List<String> allowed = List.of(System.getProperty(ALLOWED, "").split(","));
        if (allowed.stream().map(String::strip).anyMatch(url::equals)) return;
        throw new IllegalArgumentException(url + " is not allowed. Update system property '" + ALLOWED + "' to allow "
                + url);
    }

    /// What is there. Blocks.
    ///
    /// @param headers names and values in turn
    /// @param body to be sent; null for none
    /// @throws moldau.base.fault.DiskFault if it cannot be had
    public static byte[] read(World world, String url, List<String> headers, byte[] body) {
        if (!url.startsWith(FILES)) return world.page(url, headers, body);
        String path = url.substring(FILES.length());
        return world.file(path.startsWith("//") ? path.substring(2) : path);
    }
}
