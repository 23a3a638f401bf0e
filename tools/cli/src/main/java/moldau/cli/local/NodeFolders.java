package moldau.cli.local;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;

/// The directories that nodes create in their working directory. Commands run there use them to find the node's
/// address.
public final class NodeFolders {
    /// The directory of a development node, which is started without any configuration.
    public static final String DEVELOPMENT = "moldau-data";
    /// The directory of a node without TLS, created by `--listen` or `--join`.
    public static final String JOINED = "moldau-node";
    /// The directory of a secure node, created by `--secure`, `--listen` or `--join`.
    public static final String SECURE = "moldau-secure";

    /// The data directories of development, joined and secure nodes.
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
        // Files.notExists is false if this user cannot enter the directory, so that case is reported as a permission
        // error.
        if (hasOwn || Files.notExists(service)) return null;
        if (Files.isReadable(service)) return service.toString();
        throw Failure.of(Exit.DENIED, "M-2031 NOT_PERMITTED", "you have no permission to read " + service)
                .hint("for the service", "run the same command with sudo");
    }

    /// Returns the address of the node or local cluster in the working directory, or else `127.0.0.1:9092`.
    public static String addressHere() {
        for (String data : DATA) {
            NodeFile file = NodeFile.read(data);
            boolean runs = file != null && !file.isStarting() && file.process() != null;
            if (runs) return file.localAddress();
        }
        String cluster = new LocalCluster(Path.of(LocalCluster.FOLDER)).addresses();
        return cluster.isEmpty() ? "127.0.0.1:9092" : cluster;
    }
}
