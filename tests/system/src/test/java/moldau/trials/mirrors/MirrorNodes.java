package moldau.trials.mirrors;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.broker.config.NodeSettings;
import moldau.records.json.JsonFields;
import moldau.records.subject.SchemaDefinition;
import moldau.registry.rest.RegistryClient;
import moldau.registry.rest.RemoteRegistry;
import moldau.server.NodeServer;
import moldau.trials.kit.FreePort;

/// Clusters of one node each, in this process.
final class MirrorNodes implements AutoCloseable {
    static final Map<String, String> AUTHORIZER = Map.of("super.users", "User:ANONYMOUS;User:mirror",
            "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");

    private final List<NodeServer> servers = new ArrayList<>();

    NodeServer start(Path directory, String moreListeners, Map<String, String> more) {
        servers.add(NodeServer.startDevelopment(settings(directory, moreListeners, more)));
        return servers.getLast();
    }

    /// Starts a cluster with a given id.
    NodeServer start(Path directory, Map<String, String> more, String clusterId) {
        var read = (NodeSettings.Read.Good) NodeSettings.development(settings(directory, "", more));
        servers.add(NodeServer.launch(read.node(), clusterId));
        return servers.getLast().awaitReady();
    }

    private static Map<String, String> settings(Path directory, String moreListeners, Map<String, String> more) {
        var settings = new HashMap<>(Map.of("log.dirs", directory.toString(),
                "listeners", "PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:" + FreePort.next() + moreListeners,
                "moldau.http.listeners", "http://127.0.0.1:" + FreePort.next(), "moldau.durability", "replicated",
                "offsets.topic.num.partitions", "2", "transaction.state.log.num.partitions", "1", "moldau.loops", "2"));
        settings.put("share.coordinator.state.topic.num.partitions", "1");
        settings.putAll(more);
        return settings;
    }

    /// Registers a primitive Avro type under a subject of its own, and returns its id.
    static int register(NodeServer at, String type) {
        return new RegistryClient(new RemoteRegistry(at.consoleAddress().orElseThrow())).register(type + "-value",
                SchemaDefinition.of(new JsonFields(Map.of("schema", '"' + type + '"'))), false, Map.of()).id();
    }

    @Override
    public void close() {
        servers.reversed().forEach(NodeServer::close);
    }
}
