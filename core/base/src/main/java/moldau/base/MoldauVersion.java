package moldau.base;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.io.InputStream;

/// The version of this build. Maven writes it into a resource, which survives when an application merges its jars
/// into one. A manifest would then have the version of that application.
public final class MoldauVersion {
    private static final String UNKNOWN = "unknown";

    /// The version, or `unknown` if the resource is missing or was copied without Maven.
    public static final String NUMBER = read();

    private MoldauVersion() {}

    private static String read() {
        try (InputStream in = MoldauVersion.class.getResourceAsStream("MoldauVersion.txt")) {
            String text = in == null ? "" : new String(in.readAllBytes(), US_ASCII).strip();
            return !text.isEmpty() && Character.isDigit(text.charAt(0)) ? text : UNKNOWN;
        } catch (IOException e) {
            return UNKNOWN;
        }
    }
}
