package moldau.client.common.config.provider;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import moldau.client.common.config.ConfigData;
import moldau.client.common.config.ConfigException;

/// Values from a file of properties: `${file:/etc/app/secrets.properties:password}`.
public class FileConfigProvider implements ConfigProvider {
    public static final String ALLOWED_PATHS_CONFIG = PermittedPaths.SETTING;
    public static final String ALLOWED_PATHS_DOC = PermittedPaths.NOTE;

    private volatile PermittedPaths permitted;

    @Override
    public void configure(Map<String, ?> configs) {
        permitted = PermittedPaths.of(configs);
    }

    @Override
    public ConfigData get(String path) {
        PermittedPaths paths = PermittedPaths.configured(permitted);
        var values = new HashMap<String, String>();
        if (path == null || path.isEmpty() || !paths.permit(Path.of(path))) return new ConfigData(values);
        try (Reader in = reader(Path.of(path))) {
            var properties = new Properties();
            properties.load(in);
            properties.stringPropertyNames().forEach(name -> values.put(name, properties.getProperty(name)));
            return new ConfigData(values);
        } catch (IOException failed) {
            throw new ConfigException("The file " + path + ", which a setting refers to, cannot be read: " + failed);
        }
    }

    @Override
    public ConfigData get(String path, Set<String> keys) {
        var values = new HashMap<>(get(path).data());
        values.keySet().retainAll(keys);
        return new ConfigData(values);
    }

    protected Reader reader(Path path) throws IOException {
        return Files.newBufferedReader(path);
    }

    @Override
    public void close() {
    }
}
