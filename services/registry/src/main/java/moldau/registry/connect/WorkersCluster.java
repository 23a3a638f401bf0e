package moldau.registry.connect;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.Supplier;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.config.AdminSettings;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.records.key.StoredKeys;
import moldau.registry.rest.LocalRegistry;
import moldau.registry.rest.Registry;
import moldau.registry.store.SchemaStore;
import moldau.wire.Errors;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.RetriableException;

/// The worker's own cluster, which all its converters share for as long as it runs. They reach it with the credentials
/// of the connectors' admin clients, so its registry needs no URL and no further password.
final class WorkersCluster {
    private static final String BROKERS = "bootstrap.servers";
    private static final String PREFIX = "admin.";

    private static ClusterAdmin admin;
    private static Registry registry;

    private WorkersCluster() {}

    /// The registry in the cluster's topic of schemas.
    static synchronized Registry registry() {
        if (registry == null) {
            ClusterAdmin opened = admin();
            registry = new LocalRegistry(new SchemaStore(() -> opened));
        }
        return registry;
    }

    /// See [StoredKeys#newest]. It returns null if they are gone, or if the worker's admin clients cannot read them.
    static List<byte[]> newestKeys(String topic) {
        return unlessUnknown(topic, () -> {
            StoredKeys keys = StoredKeys.of(admin(), topic);
            return keys.isReadable() && !keys.mayHaveMissedAll() ? keys.newest() : null;
        });
    }

    /// Whether the topic is compacted, or the worker's admin clients cannot find out.
    static boolean mayBeCompacted(String topic) {
        String policy = unlessUnknown(topic, () -> {
            try {
                return admin().configs().of(AdminConfigs.TOPIC, topic, List.of("cleanup.policy")).getFirst().value();
            } catch (Refused e) {
                return e.code() == Errors.UNKNOWN_TOPIC_OR_PARTITION ? "" : null;
            }
        });
        return policy == null || policy.contains("compact");
    }

    private static <T> T unlessUnknown(String topic, Supplier<T> question) {
        try {
            return question.get();
        } catch (ConnectException _) {
            return null;
        } catch (Refused | Unreachable e) {
            // A worker whose converters use a registry's URL may have credentials only for its other clients.
            if (!hasRegistry()) return null;
            throw new RetriableException("the keys of " + topic + " cannot be read: " + e.getMessage(), e);
        }
    }

    private static synchronized boolean hasRegistry() {
        return registry != null;
    }

    private static synchronized ClusterAdmin admin() {
        if (admin == null) admin = ClusterAdmin.open(connection());
        return admin;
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
