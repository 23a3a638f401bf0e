package moldau.client.consumer;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import moldau.client.common.ClusterResource;
import moldau.client.common.ClusterResourceListener;
import moldau.client.common.Configurable;
import moldau.client.common.KafkaException;
import moldau.client.common.serialization.Deserializer;
import moldau.client.config.ConnectionSettings;
import moldau.client.config.Given;
import moldau.client.config.PluginCalls;
import moldau.client.engine.metrics.ClientRegistry;

/// The plug-ins of one consumer: deserializers, interceptors, assignors and metric reporters. They are configured with
/// the consumer's `client.id`. A failure to close one does not keep the others open.
final class ConsumerPlugins<K, V> implements AutoCloseable {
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
        String clientId = given.get(ConnectionSettings.CLIENT_ID);
        try {
            registry = new ClientRegistry("kafka.consumer", clientId, given.values());
            opened.add(registry);
            keyDeserializer = deserializer(given, keys, ConsumerConfig.KEY_DESERIALIZER_CLASS_CONFIG, true);
            valueDeserializer = deserializer(given, values, ConsumerConfig.VALUE_DESERIALIZER_CLASS_CONFIG, false);
            interceptors = interceptors(given);
            assignors = BuiltIn.distinct(
                    given.all(ConsumerConfig.PARTITION_ASSIGNMENT_STRATEGY_CONFIG, ConsumerPartitionAssignor.class));
            for (Object each : Stream.concat(registry.metrics().reporters().stream(), opened.stream()).toList()) {
                if (each instanceof ClusterResourceListener listener) listeners.add(listener);
            }
        } catch (Throwable thrown) {
            close();
            if (thrown instanceof KafkaException || thrown instanceof Error) throw thrown;
            throw new KafkaException("Consumer " + clientId + " cannot be created: " + thrown, thrown);
        }
    }

    /// Generates the default client id in Kafka's format, because dashboards and quotas depend on it.
    private static String clientId(Given given) {
        Object instance = given.values().get(ConsumerConfig.GROUP_INSTANCE_ID_CONFIG);
        return "consumer-" + given.values().get(ConsumerConfig.GROUP_ID_CONFIG) + "-"
                + (instance != null ? instance : UNNAMED.incrementAndGet());
    }

    @SuppressWarnings("unchecked")
    private <T> Deserializer<T> deserializer(Given given, Deserializer<T> made, String setting, boolean isKey) {
        Deserializer<T> deserializer = made != null ? made : given.one(setting, Deserializer.class);
        opened.add(deserializer);
        if (made == null && deserializer instanceof Configurable also) also.configure(given.values());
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

    /// Passes the cluster id to the listeners. This runs on the event loop, so their exceptions are only logged.
    void notifyClusterListeners(String clusterId) {
        for (ClusterResourceListener each : listeners) {
            PluginCalls.tell(each, "onUpdate", () -> each.onUpdate(new ClusterResource(clusterId)));
        }
    }

    @Override
    public void close() {
        opened.reversed().forEach(PluginCalls::close);
        opened.clear();
    }
}
