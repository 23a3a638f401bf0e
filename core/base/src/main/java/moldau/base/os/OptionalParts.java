package moldau.base.os;

import java.io.IOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.ConcurrentHashMap;

/// Finds the parts of Moldau that are not on the class path, so that a node that does not use them opens none of
/// their jars. Which parts there are is written in our code: no setting names a folder or a class.
final class OptionalParts {
    private record Key(String part, ClassLoader parent) {}

    /// A part is loaded once. Each further loader would define its classes again, and hold them and its jars for good.
    private static final Map<Key, ClassLoader> LOADERS = new ConcurrentHashMap<>();

    private OptionalParts() {}

    /// Where Moldau is a library of another program, the part is looked for on that program's class path.
    static <T> Optional<T> find(String part, Class<T> service) {
        ClassLoader loader = LOADERS.computeIfAbsent(new Key(part, service.getClassLoader()),
                key -> new URLClassLoader(part, jars(part), key.parent));
        Optional<T> found = ServiceLoader.load(service, loader).findFirst();
        // An operator who is told that the jars are missing may add them while the node runs.
        if (found.isEmpty()) LOADERS.values().remove(loader);
        return found;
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
