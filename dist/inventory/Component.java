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

    /// The runtime that is made from `jdk`, which may be for another architecture than the one that runs this program.
    static Component runtime(Path jdk) throws IOException {
        var release = new Properties();
        try (Reader in = Files.newBufferedReader(jdk.resolve("release"))) {
            release.load(in);
        }
        release.replaceAll((_, value) -> value.toString().replace("\"", ""));
        var license = new License("GPL-2.0-only WITH Classpath-exception-2.0",
                "https://openjdk.org/legal/gplv2+ce.html");
        String vendor = release.getProperty("IMPLEMENTOR", "unknown");
        return new Component(Path.of("runtime"), vendor, "openjdk", release.getProperty("JAVA_RUNTIME_VERSION"),
                List.of(license), sourceOfRuntime(release, vendor));
    }

    /// The GPL demands the source of exactly this build. Some vendors name its repository and commit.
    private static String sourceOfRuntime(Properties release, String vendor) {
        String site = vendor.equals(System.getProperty("java.vendor")) ? System.getProperty("java.vendor.url", "") : "";
        String repository = release.getProperty("SOURCE_REPO", site);
        return (repository + " " + release.getProperty("SOURCE", "")).replace(".:", "").strip();
    }

    boolean isJar() {
        return file.toString().endsWith(".jar");
    }
}
