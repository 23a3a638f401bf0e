package moldau.client.common.config.provider;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import moldau.client.common.config.ConfigData;
import moldau.client.common.config.ConfigException;

/// Values from a directory that has a file for each key, as Kubernetes mounts secrets.
public class DirectoryConfigProvider implements ConfigProvider {
    public static final String ALLOWED_PATHS_CONFIG = PermittedPaths.SETTING;
    public static final String ALLOWED_PATHS_DOC = PermittedPaths.NOTE;

    private volatile PermittedPaths permitted;

    @Override
    public void configure(Map<String, ?> configs) {
        permitted = PermittedPaths.of(configs);
    }

    @Override
    public ConfigData get(String path) {
        return read(path, _ -> true);
    }

    @Override
    public ConfigData get(String path, Set<String> keys) {
        return read(path, keys::contains);
    }

    private ConfigData read(String path, Predicate<String> wanted) {
        PermittedPaths paths = PermittedPaths.configured(permitted);
        var values = new HashMap<String, String>();
        if (path == null || path.isEmpty() || !Files.isDirectory(Path.of(path)) || !paths.permit(Path.of(path))) {
            return new ConfigData(values);
        }
        try (var files = Files.newDirectoryStream(Path.of(path), Files::isRegularFile)) {
            for (Path file : files) {
                String key = file.getFileName().toString();
                if (wanted.test(key) && paths.permit(file)) values.put(key, Files.readString(file));
            }
            return new ConfigData(values);
        } catch (IOException failed) {
            throw new ConfigException("The directory " + path + ", which a setting refers to, cannot be read: "
                    + failed);
        }
    }

    @Override
    public void close() throws IOException {
    }
}
