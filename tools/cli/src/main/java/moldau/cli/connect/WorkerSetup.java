package moldau.cli.connect;

import static moldau.cli.connect.WorkerSettings.BROKERS;
import static moldau.cli.connect.WorkerSettings.PROTOCOL;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.base.fault.Malformed;
import moldau.base.os.DurableFile;
import moldau.base.os.TokenFile;
import moldau.base.settings.PropertiesText;
import moldau.base.settings.SecuritySettings;
import moldau.cli.local.NodeFolders;
import moldau.cli.options.Arguments;
import moldau.cli.session.ClusterClients;
import moldau.cli.session.Session;
import moldau.cli.terminal.Terminal;
import moldau.client.Refused;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.registry.connect.RestAdmission;

/// Finds the cluster of a worker as every command does, and completes the worker's settings for it.
final class WorkerSetup {
    /// The worker's files, in the directory where it is started.
    static final Path DIRECTORY = Path.of("moldau-connect");
    static final Path PLUGINS = DIRECTORY.resolve("plugins");
    static final String NAME = "moldau";

    private final Terminal terminal;
    private final WorkerSettings settings;
    private final Map<String, String> connection;
    /// Whether the worker's own settings define the connection. This command cannot use such settings, because they may
    /// name classes and config providers that only the worker has.
    private final boolean connectsByItself;

    /// @param chosen the worker settings that the user has given
    WorkerSetup(Terminal terminal, Arguments given, Map<String, String> chosen, ApacheJars jars) {
        this.terminal = terminal;
        Map<String, String> client = Session.settings(terminal, given);
        String brokers = client.remove(BROKERS);
        var own = new LinkedHashMap<>(chosen);
        // The address in the worker's file beats the variable MOLDAU_BROKERS, but not the command line.
        boolean isTyped = given.has("--brokers") || given.pairs("-X").containsKey(BROKERS);
        if (!isTyped && !own.getOrDefault(BROKERS, "").isBlank()) brokers = own.get(BROKERS).strip();
        if (brokers.isEmpty()) brokers = Session.withPorts(NodeFolders.addressHere());
        own.put(BROKERS, brokers);
        for (String key : client.keySet()) {
            if (WorkerSettings.isOfConnection(key)) continue;
            terminal.err().println("warning " + key + " is no connection setting, so the worker does not get it");
        }
        connectsByItself = own.containsKey(PROTOCOL) || brokers.contains("${");
        // ClusterClients adds the saved credentials of the secure node in this directory, if that is the address.
        connection = connectsByItself ? client : new ClusterClients(brokers, client).settings();
        settings = new WorkerSettings(own).connectedBy(connection).withDefaults();
        if (jars.has(WorkerSettings.VARIABLES)) settings.withSecretsFromVariables();
        if (Files.isDirectory(PLUGINS)) settings.orElse(WorkerSettings.PLUGINS, PLUGINS.toAbsolutePath().toString());
    }

    /// Protects the worker's REST API.
    ///
    /// @param distrustsNetwork whether an address on a network needs a password even without credentials. The scripts
    ///     take the `listeners` of a file as Apache's do.
    WorkerSetup protect(boolean distrustsNetwork) {
        new RestProtection(settings).apply(hasSecretVariables(), distrustsNetwork, this::password);
        return this;
    }

    private boolean hasSecretVariables() {
        return terminal.environment().keySet().stream().anyMatch(each -> each.matches(WorkerSettings.SECRET_NAMES));
    }

    /// Whether the worker's memory has credentials that a heap dump would show.
    boolean hasSecrets() {
        return hasSecretVariables() || SecuritySettings.isSecured(settings.all())
                || !settings.get(RestAdmission.PASSWORD).isEmpty();
    }

    private String password(String named) {
        Path file = named.isEmpty() ? DIRECTORY.resolve("password") : Path.of(named);
        try {
            String password = new TokenFile(file).createIfMissing().read();
            terminal.err().println("The REST API asks for the password in " + file + ", with any user name");
            terminal.err().flush();
            return password;
        } catch (IOException e) {
            throw Failure.of(Exit.FAILED, "M-2004 UNREADABLE_FILE", "the REST API has no password: " + e)
                    .hint("elsewhere", "name a file in the worker's setting " + RestProtection.PASSWORD_FILE);
        }
    }

    /// Reads a worker's file. Its references to configuration providers stay, for the worker to resolve.
    static Map<String, String> read(String file) {
        try {
            return new LinkedHashMap<>(PropertiesText.parse(ConnectorFile.bytes(file)));
        } catch (Malformed e) {
            throw Failure.of(Exit.FAILED, "M-2004 UNREADABLE_FILE", file + " cannot be read: " + e.getMessage());
        }
    }

    /// Returns the settings of a distributed worker.
    ///
    /// @param name the Connect cluster's name, from which the group id and the topic names are derived
    /// @param isPatient whether to wait for a cluster that is still starting, as Apache's scripts do
    WorkerSettings distributed(String name, boolean isPatient) {
        return settings.distributed(name + "-connect", () -> connectsByItself ? -1 : countBrokers(isPatient));
    }

    /// Brokers that are down count too, because a topic keeps a replication factor that it has asked for.
    ///
    /// @return -1 if the default of a small cluster uses all its brokers, so that the topics grow with it
    private int countBrokers(boolean isPatient) {
        Map<String, String> shared = connection.entrySet().stream()
                .filter(each -> WorkerSettings.isOfConnection(each.getKey()))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        return Session.run(settings.get(BROKERS), shared, cluster -> {
            if (isPatient) cluster.patient(terminal.err(), -1);
            int brokers = Math.max(1, cluster.admin().nodes().registeredBrokers().brokers().size());
            return brokers == 1 || brokers == 2 && hasDefaultOfTwo(cluster.admin()) ? -1 : brokers;
        });
    }

    private static boolean hasDefaultOfTwo(ClusterAdmin admin) {
        try {
            String broker = Integer.toString(admin.nodes().describe().brokers().getFirst().brokerId());
            return admin.configs().of(AdminConfigs.BROKER, broker, List.of("default.replication.factor")).stream()
                    .anyMatch(each -> "2".equals(each.value()));
        } catch (Refused _) {
            return false;
        }
    }

    WorkerSettings standalone() {
        String key = "offset.storage.file.filename";
        if (settings.get(key).isEmpty()) createDirectory(DIRECTORY);
        return settings.orElse(key, DIRECTORY.resolve("standalone.offsets").toAbsolutePath().toString());
    }

    private static void createDirectory(Path directory) {
        try {
            DurableFile.PRIVATE.createDirectories(directory);
        } catch (IOException _) {
            throw Failure.of(Exit.FAILED, "M-2007 DIRECTORY_FAILED", "cannot create " + directory.toAbsolutePath())
                    .hint("elsewhere", "set offset.storage.file.filename in the worker's file");
        }
    }
}
