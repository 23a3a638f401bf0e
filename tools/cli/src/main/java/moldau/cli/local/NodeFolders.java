package moldau.cli.local;

import java.nio.file.Path;
import java.util.List;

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

    private NodeFolders() {}

    /// Where the node of this folder listens, or the cluster here, or else where a node would.
    public static String addressHere() {
        for (String data : DATA) {
            NodeFile file = NodeFile.read(data);
            boolean runs = file != null && !file.address().isEmpty() && file.process() != null;
            if (runs) return file.address();
        }
        String cluster = new LocalCluster(Path.of(LocalCluster.FOLDER)).addresses();
        return cluster.isEmpty() ? "127.0.0.1:9092" : cluster;
    }
}
