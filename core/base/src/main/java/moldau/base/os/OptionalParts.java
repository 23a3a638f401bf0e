package moldau.base.os;

import java.io.IOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Optional;
import java.util.ServiceLoader;

/// Finds the parts of Moldau that are not on the class path, so that a node that does not use them opens none of
/// their jars. Which parts there are is written in our code: no setting names a folder or a class.
final class OptionalParts {
    private OptionalParts() {}

    /// Where Moldau is a library of another program, the part is looked for on that program's class path.
    static <T> Optional<T> find(String part, Class<T> service) {
        var loader = new URLClassLoader(part, jars(part), service.getClassLoader());
        return ServiceLoader.load(service, loader).findFirst();
    }

    private static URL[] jars(String part) {
        Path folder = folder(part);
        if (folder == null || !Files.isDirectory(folder)) return new URL[0];
        try (var files = Files.newDirectoryStream(folder, "*.jar")) {
            var urls = new ArrayList<URL>();
            for (Path each : files) urls.add(each.toUri().toURL());
            return urls.toArray(URL[]::new);
        } catch (IOException e) {
            throw Faults.of(e, "list", folder, 0);
        }
    }

    /// @return null if our own classes do not come from a file
    private static Path folder(String part) {
        URL own = OptionalParts.class.getProtectionDomain().getCodeSource().getLocation();
        try {
            return own.getProtocol().equals("file") ? Path.of(own.toURI()).resolveSibling(part) : null;
        } catch (URISyntaxException _) {
            return null;
        }
    }
}
