package kafka.server;

import java.util.List;
import org.apache.kafka.clients.admin.Config;

/// A broker's settings, as it describes them to Admin.
public class KafkaConfig {
    private final Config described;

    public KafkaConfig(Config described) {
        this.described = described;
    }

    public List<String> logDirs() {
        return List.of(described.get("log.dirs").value().split(","));
    }
}
