import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;

/// Somebody else's work in a package.
///
/// @param file where it lies in the installation
/// @param source where its source code is, or an empty string if its makers do not say
record Component(Path file, String group, String name, String version, List<License> licenses, String source) {
    /// @param url may be empty
    record License(String name, String url) {
    }

    /// The bundled runtime is made from the JDK that runs this program.
    static Component runtime() throws IOException {
        var license = new License("GPL-2.0-only WITH Classpath-exception-2.0",
                "https://openjdk.org/legal/gplv2+ce.html");
        return new Component(Path.of("runtime"), System.getProperty("java.vendor"), "openjdk",
                Runtime.version().toString(), List.of(license), sourceOfRuntime());
    }

    /// The GPL demands the source of exactly this build. Some vendors name its repository and commit.
    private static String sourceOfRuntime() throws IOException {
        var release = new Properties();
        try (Reader in = Files.newBufferedReader(Path.of(System.getProperty("java.home"), "release"))) {
            release.load(in);
        }
        String repository = release.getProperty("SOURCE_REPO", System.getProperty("java.vendor.url", ""));
        return (repository + " " + release.getProperty("SOURCE", "")).replace("\"", "").replace(".:", "").strip();
    }

    boolean isJar() {
        return file.toString().endsWith(".jar");
    }
}
