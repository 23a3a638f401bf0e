package moldau.swap;

import java.util.List;
import java.util.Map;
import moldau.swap.client.config.Given;
import moldau.swap.client.engine.TracingAgent;
import org.apache.kafka.clients.ApiVersions;
import org.apache.kafka.clients.Metadata;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.ClusterResourceListener;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/// The values of the private fields that OpenTelemetry's agent reads from a producer. The build adds the fields, and
/// fills each by the method of its name.
///
/// @param listeners the producer tells them the id of its cluster
public record AgentValues(Given settings, List<ClusterResourceListener> listeners) {
    public ApiVersions apiVersions() {
        return new ApiVersions();
    }

    public String clientId() {
        return settings.values().get(ProducerConfig.CLIENT_ID_CONFIG).toString();
    }

    /// The agent reads only the bootstrap servers. All settings would call config providers a second time.
    ///
    /// @return null without the agent, so that other programs do not wait for the definitions of all settings
    public ProducerConfig producerConfig() {
        if (!TracingAgent.IS_PRESENT) return null;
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
