import java.nio.file.Path;
import java.util.List;

/// Somebody else's work in a package.
///
/// @param file where it lies in the installation
/// @param source where its source code is, or an empty string if its makers do not say
record Component(Path file, String group, String name, String version, List<License> licenses, String source) {
    /// @param url may be empty
    record License(String name, String url) {
    }

    /// The bundled runtime is made from the JDK that runs this program.
    static Component runtime() {
        var license = new License("GPL-2.0-only WITH Classpath-exception-2.0",
                "https://openjdk.org/legal/gplv2+ce.html");
        return new Component(Path.of("runtime"), System.getProperty("java.vendor"), "openjdk",
                Runtime.version().toString(), List.of(license), System.getProperty("java.vendor.url", ""));
    }

    boolean isJar() {
        return file.toString().endsWith(".jar");
    }
}
