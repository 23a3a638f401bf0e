package moldau.swap.trials;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import moldau.server.Server;

/// Starts the node that the programs of this module use.
final class TrialNode {
    private TrialNode() {}

    static Server start(Path folder, Map<String, String> more) throws Exception {
        var settings = new HashMap<>(Map.of(
                "listeners", "PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:0",
                "log.dirs", folder.resolve("data").toString(),
                "moldau.durability", "replicated",
                "moldau.http.listeners", "",
                "offsets.topic.num.partitions", "1",
                "transaction.state.log.num.partitions", "1"));
        settings.putAll(more);
        return Server.startDevelopment(settings);
    }
}
