package moldau.cli.local;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import moldau.base.Endpoint;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.base.fault.Malformed;
import moldau.base.os.MachineName;
import moldau.base.settings.PropertiesText;
import moldau.broker.config.Listener;
import moldau.wire.Uuid;
import moldau.wire.message.AddRaftVoterRequest;

/// A controller that is to vote, as its settings and its metadata directory say it.
///
/// @param directory the id in `meta.properties` of the directory that holds the metadata log
public record NewVoter(int node, Uuid directory, List<AddRaftVoterRequest.Listener> listeners) {
    /// @param settings of a `server.properties`
    /// @throws Failure if it is no controller, or was not formatted
    public static NewVoter of(Map<String, String> settings) {
        if (!settings.getOrDefault("process.roles", "").contains("controller")) {
            throw Failure.of(Exit.FAILED, "M-2021 NO_CONTROLLER", "process.roles does not include controller");
        }
        String dirs = settings.getOrDefault("metadata.log.dir",
                settings.getOrDefault("log.dirs", settings.getOrDefault("log.dir", "")));
        String dir = dirs.split(",")[0].trim();
        try {
            Map<String, String> meta = PropertiesText.parse(Files.readAllBytes(Path.of(dir, "meta.properties")));
            int node = Integer.parseInt(settings.getOrDefault("node.id", "-1").trim());
            return new NewVoter(node, Uuid.parse(meta.getOrDefault("directory.id", "")), listeners(settings));
        } catch (IOException e) {
            throw Failure.of(Exit.FAILED, "M-2004 UNREADABLE_FILE", dir + " has no meta.properties: format it first")
                    .hint("format it",
                            "kafka-storage.sh format --no-initial-controllers -t CLUSTER -c server.properties");
        } catch (Malformed e) {
            throw Failure.of(Exit.FAILED, "M-2004 UNREADABLE_FILE",
                    Path.of(dir, "meta.properties") + " cannot be read: " + e.getMessage());
        } catch (IllegalArgumentException e) {
            throw Failure.of(Exit.FAILED, "M-2002 INVALID_SETTINGS", e.getMessage());
        }
    }

    /// The file need not be whole, as for Apache Kafka's tool, so it is not read as a node's settings.
    private static List<AddRaftVoterRequest.Listener> listeners(Map<String, String> settings) {
        Map<String, Endpoint> bound = Listener.addressesIn(settings.get("listeners"));
        Map<String, Endpoint> told = Listener.addressesIn(settings.get("advertised.listeners"));
        var found = new ArrayList<AddRaftVoterRequest.Listener>();
        for (String each : settings.getOrDefault("controller.listener.names", "").split(",")) {
            String name = each.strip().toUpperCase(Locale.ROOT);
            if (!(told.getOrDefault(name, bound.get(name)) instanceof Endpoint at)) continue;
            // The command reads the controller's directory, so it runs on that controller's machine.
            found.add(new AddRaftVoterRequest.Listener(name, at.isWildcard() ? MachineName.lookUp() : at.host(),
                    at.port()));
        }
        if (found.isEmpty()) {
            throw new IllegalArgumentException("listeners includes none of the controller.listener.names");
        }
        return found;
    }
}
