package moldau.client.common.config.provider;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import moldau.client.common.config.ConfigException;

/// The paths that a config provider may read, from `allowed.paths`.
///
/// @param roots empty if all paths are allowed
record PermittedPaths(List<Path> roots) {
    static final String SETTING = "allowed.paths";
    static final String NOTE = "Files and directories that may be read, as a list; all if none is named.";

    static PermittedPaths of(Map<String, ?> configs) {
        String text = Objects.toString(configs.get(SETTING), "");
        if (text.isBlank()) return new PermittedPaths(List.of());
        return new PermittedPaths(Stream.of(text.split(",")).map(String::trim).map(name -> {
            Path root = Path.of(name).isAbsolute() ? real(Path.of(name)) : null;
            if (root == null) throw new ConfigException(SETTING, name, "it must be an absolute path that exists");
            return root;
        }).toList());
    }

    static PermittedPaths configured(PermittedPaths paths) {
        if (paths == null) throw new IllegalStateException("Call configure() before asking the provider.");
        return paths;
    }

    /// Returns whether the path is allowed. Symbolic links and `..` are resolved first, so that they cannot escape the
    /// roots.
    boolean permit(Path path) {
        if (roots.isEmpty()) return true;
        Path real = Objects.requireNonNullElse(real(path), path.normalize());
        return roots.stream().anyMatch(real::startsWith);
    }

    private static Path real(Path path) {
        try {
            return path.toRealPath();
        } catch (IOException _) {
            return null;
        }
    }
}
