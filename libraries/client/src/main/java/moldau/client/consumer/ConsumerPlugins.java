package moldau.client.consumer;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import moldau.client.common.ClusterResource;
import moldau.client.common.ClusterResourceListener;
import moldau.client.common.serialization.Deserializer;
import moldau.client.config.ConnectionSettings;
import moldau.client.config.Given;
import moldau.client.engine.metrics.ClientRegistry;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The program's classes that one consumer works with: deserializers, interceptors, assignors and metric reporters.
/// Each is told the consumer's `client.id`, and each is closed whatever the others do.
final class ConsumerPlugins<K, V> implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ConsumerPlugins.class);
    private static final AtomicInteger UNNAMED = new AtomicInteger();

    final ClientRegistry registry;
    final Deserializer<K> keyDeserializer;
    final Deserializer<V> valueDeserializer;
    final Interceptors<K, V> interceptors;
    final List<ConsumerPartitionAssignor> assignors;
    private final List<AutoCloseable> opened = new ArrayList<>();
    private final List<ClusterResourceListener> listeners = new ArrayList<>();

    /// @param keys null for that of `key.deserializer`
    /// @param values null for that of `value.deserializer`
    ConsumerPlugins(Given given, Deserializer<K> keys, Deserializer<V> values) {
        if (!given.has(ConsumerConfig.CLIENT_ID_CONFIG)) {
            given.values().put(ConsumerConfig.CLIENT_ID_CONFIG, clientId(given));
        }
        registry = new ClientRegistry("kafka.consumer", given.get(ConnectionSettings.CLIENT_ID), given.values());
        opened.add(registry);
        try {
            keyDeserializer = deserializer(given, keys, ConsumerConfig.KEY_DESERIALIZER_CLASS_CONFIG, true);
            valueDeserializer = deserializer(given, values, ConsumerConfig.VALUE_DESERIALIZER_CLASS_CONFIG, false);
            interceptors = interceptors(given);
            assignors = BuiltIn.distinct(
                    given.all(ConsumerConfig.PARTITION_ASSIGNMENT_STRATEGY_CONFIG, ConsumerPartitionAssignor.class));
            for (Object each : Stream.concat(registry.metrics().reporters().stream(), opened.stream()).toList()) {
                if (each instanceof ClusterResourceListener listener) listeners.add(listener);
            }
        } catch (RuntimeException | Error e) {
            close();
            throw e;
        }
    }

    /// Made as Kafka makes it, for dashboards and quotas go by it.
    private static String clientId(Given given) {
        Object instance = given.values().get(ConsumerConfig.GROUP_INSTANCE_ID_CONFIG);
        return "consumer-" + given.values().get(ConsumerConfig.GROUP_ID_CONFIG) + "-"
                + (instance != null ? instance : UNNAMED.incrementAndGet());
    }

    @SuppressWarnings("unchecked")
    private <T> Deserializer<T> deserializer(Given given, Deserializer<T> made, String setting, boolean isKey) {
        Deserializer<T> deserializer = made != null ? made : given.one(setting, Deserializer.class);
        opened.add(deserializer);
        if (made == null) deserializer.configure(given.values(), isKey);
        return registry.monitor(deserializer, setting);
    }

    @SuppressWarnings("unchecked")
    private Interceptors<K, V> interceptors(Given given) {
        String setting = ConsumerConfig.INTERCEPTOR_CLASSES_CONFIG;
        var all = new ArrayList<ConsumerInterceptor<K, V>>();
        for (ConsumerInterceptor<K, V> each : given.all(setting, ConsumerInterceptor.class)) all.add(each);
        opened.addAll(all);
        for (var each : all) registry.monitor(each, setting);
        return new Interceptors<>(all);
    }

    /// On the loop, which no plug-in may end by failing.
    void tellCluster(String clusterId) {
        for (ClusterResourceListener each : listeners) {
            try {
                each.onUpdate(new ClusterResource(clusterId));
            } catch (Exception | LinkageError | AssertionError e) {
                LOG.warn("{} failed when it heard of cluster {}", each.getClass().getName(), clusterId, e);
            }
        }
    }

    @Override
    public void close() {
        for (AutoCloseable each : opened.reversed()) {
            try {
                each.close();
            } catch (Exception | LinkageError | AssertionError e) {
                LOG.warn("{} failed when it was closed", each.getClass().getName(), e);
            }
        }
        opened.clear();
    }
}
