package moldau.registry.connect;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import moldau.client.Admin;
import moldau.client.config.AdminSettings;
import moldau.registry.rest.LocalRegistry;
import moldau.registry.rest.Registry;
import moldau.registry.store.SchemaStore;
import org.apache.kafka.connect.errors.ConnectException;

/// The registry of the worker's own cluster, which all its converters share for as long as it runs. It is read from
/// its topic, with the credentials of the connectors' admin clients, so it needs no URL and no further password.
final class WorkersRegistry {
    private static final String BROKERS = "bootstrap.servers";
    private static final String PREFIX = "admin.";

    private static Registry shared;

    private WorkersRegistry() {}

    static synchronized Registry shared() {
        if (shared == null) {
            Admin admin = Admin.open(connection());
            shared = new LocalRegistry(new SchemaStore(() -> admin));
        }
        return shared;
    }

    private static Map<String, String> connection() {
        var worker = new Properties();
        try (InputStream in = Files.newInputStream(Path.of(System.getProperty(ConverterProperties.WORKER_FILE, "")))) {
            worker.load(in);
        } catch (IOException e) {
            throw new ConnectException("the worker's cluster is not known; give the converter schema.registry.url", e);
        }
        var connection = new HashMap<>(Map.of(BROKERS, worker.getProperty(BROKERS)));
        for (String each : worker.stringPropertyNames()) {
            if (!each.startsWith(PREFIX) || !AdminSettings.TABLE.has(each.substring(PREFIX.length()))) continue;
            String value = worker.getProperty(each);
            connection.put(each.substring(PREFIX.length()),
                    each.endsWith(".class") ? value.replace("org.apache.kafka.", "moldau.client.") : value);
        }
        if (connection.values().stream().anyMatch(each -> each.matches("(?s).*\\$\\{\\w+:.*}.*"))) {
            throw new ConnectException("the worker's connection settings refer to a configuration provider, which only"
                    + " the worker can ask; give the converter schema.registry.url");
        }
        return connection;
    }
}
