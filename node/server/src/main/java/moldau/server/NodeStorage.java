package moldau.server;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import moldau.base.LogDir;
import moldau.base.World;
import moldau.base.os.MachineName;
import moldau.base.os.OsWorld;
import moldau.base.settings.Settings;
import moldau.broker.config.AdvertisedAddresses;
import moldau.broker.config.BrokerSettings;
import moldau.broker.config.NodeSettings;
import moldau.broker.copy.SnapshotRestore;
import moldau.broker.metadata.Directories;
import moldau.broker.metadata.DirectoryRefused;
import moldau.broker.metadata.Format;
import moldau.wire.record.MetadataRecord;

/// Prepares a node's log directories before it starts.
public final class NodeStorage {
    private final NodeSettings settings;

    public NodeStorage(NodeSettings settings) {
        this.settings = settings;
    }

    public Directories directories(World world) {
        var dirs = new ArrayList<LogDir>();
        for (String each : settings.logDirs()) dirs.add(new LogDir(each));
        return new Directories(world, dirs, new LogDir(settings.metadataLogDir()));
    }

    /// Whether the node is a cluster by itself; see [NodeSettings#isOwnCluster].
    public boolean isOwnCluster() {
        try (var world = new OsWorld(OsWorld.Options.standard())) {
            return settings.isOwnCluster(world.network());
        }
    }

    /// The quorum in which this node is the only voter.
    public Format.Quorum standalone() {
        return new Format.Quorum.Standalone(AdvertisedAddresses.of(settings, MachineName::lookUp).ofVoter());
    }

    /// Prepares directories that come from snapshots.
    public SnapshotRestore.Outcome restore(Function<SnapshotRestore, SnapshotRestore.Outcome> how) {
        try (var world = new OsWorld(OsWorld.Options.standard())) {
            return how.apply(new SnapshotRestore(world, settings, directories(world)));
        }
    }

    /// Formats the directories.
    ///
    /// @param bootstrap what the metadata log begins with; [moldau.state.cluster.Bootstrap#atFormat] has the usual
    /// @param skipsFormatted whether directories that are formatted are left alone, and no reason to refuse
    /// @return what was made
    /// @throws moldau.broker.metadata.DirectoryRefused if a directory is another's, or formatted and not to be skipped
    public List<Format.Formatted> format(
            String clusterId, Format.Quorum quorum, List<MetadataRecord> bootstrap, boolean skipsFormatted) {
        expectNamedDirectories();
        var wish = new Format.Wish(clusterId, settings.nodeId(), settings.isController(), quorum, bootstrap,
                skipsFormatted);
        try (var world = new OsWorld(OsWorld.Options.standard())) {
            return new Format(world, wish).run(directories(world));
        }
    }

    /// Kafka's default is below `/tmp`, which a reboot or a cleaner empties. Data that is there already still opens.
    private void expectNamedDirectories() {
        Settings given = settings.settings();
        boolean isNamed = given.isGiven(BrokerSettings.LOG_DIRS) || given.isGiven(BrokerSettings.LOG_DIR)
                || !settings.isBroker() && !settings.logDirs().contains(settings.metadataLogDir());
        if (isNamed) return;
        throw new DirectoryRefused("The node's settings name no directory for its data, and "
                + settings.logDirs().getFirst() + " would not outlast a reboot.\n  to do: set log.dirs");
    }
}
