package moldau.swap;

import java.util.List;
import java.util.Map;
import moldau.swap.client.config.Given;
import org.apache.kafka.clients.ApiVersions;
import org.apache.kafka.clients.Metadata;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.ClusterResourceListener;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/// The values of the private fields that OpenTelemetry's agent and library read from a producer. The build adds the
/// fields, and fills each by the method of its name.
///
/// @param listeners the producer tells them the id of its cluster
public record AgentValues(Given settings, List<ClusterResourceListener> listeners) {
    public ApiVersions apiVersions() {
        return new ApiVersions();
    }

    public String clientId() {
        return settings.values().get(ProducerConfig.CLIENT_ID_CONFIG).toString();
    }

    /// Returns a minimal config, because OpenTelemetry reads only the bootstrap servers, and passing all settings would
    /// call config providers a second time. The field is always filled, since OpenTelemetry may be shaded or in another
    /// class loader.
    public ProducerConfig producerConfig() {
        String servers = ProducerConfig.BOOTSTRAP_SERVERS_CONFIG;
        return new ProducerConfig(Map.of(servers, settings.texts().get(servers),
                ProducerConfig.CLIENT_ID_CONFIG, clientId(),
                ProducerConfig.KEY_SERIALIZER_CLASS_CONFIG, ByteArraySerializer.class,
                ProducerConfig.VALUE_SERIALIZER_CLASS_CONFIG, ByteArraySerializer.class));
    }

    public Metadata metadata() {
        var metadata = new Metadata();
        listeners.add(metadata);
        return metadata;
    }
}
