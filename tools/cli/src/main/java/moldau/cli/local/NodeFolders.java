package moldau.cli.local;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import moldau.cli.terminal.Exit;
import moldau.cli.terminal.Failure;

/// The folders that nodes have where they were started, so that commands typed there need no address.
public final class NodeFolders {
    /// Of the node that was told nothing.
    public static final String DEVELOPMENT = "moldau-data";
    /// Of a node made by `--listen` or `--join`.
    public static final String JOINED = "moldau-node";
    /// Of a node made by `--secure`.
    public static final String SECURE = "moldau-secure";

    /// Their data directories.
    public static final List<String> DATA = List.of(DEVELOPMENT, JOINED + "/data", SECURE + "/data");
    /// The configuration file of the Debian service.
    public static final Path SERVICE = Path.of("/etc/moldau/server.properties");

    private NodeFolders() {}

    /// Returns the service's configuration file, or null if there is none or a node was started in `directory`.
    ///
    /// @throws Failure if this user cannot read the file
    public static String serviceFile(Path directory, Path service) {
        boolean hasOwn = Files.exists(directory.resolve(LocalCluster.FOLDER))
                || DATA.stream().anyMatch(each -> Files.exists(directory.resolve(each)));
        // A file in a directory that this user cannot enter is neither known to exist nor known not to.
        if (hasOwn || Files.notExists(service)) return null;
        if (Files.isReadable(service)) return service.toString();
        throw Failure.of(Exit.DENIED, "M-2031 NOT_PERMITTED", "you have no permission to read " + service)
                .hint("for the service", "run the same command with sudo");
    }

    /// Where the node of this folder listens, or the cluster here, or else where a node would.
    public static String addressHere() {
        for (String data : DATA) {
            NodeFile file = NodeFile.read(data);
            boolean runs = file != null && !file.isStarting() && file.process() != null;
            if (runs) return file.address();
        }
        String cluster = new LocalCluster(Path.of(LocalCluster.FOLDER)).addresses();
        return cluster.isEmpty() ? "127.0.0.1:9092" : cluster;
    }
}
