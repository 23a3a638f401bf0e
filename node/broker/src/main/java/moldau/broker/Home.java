package moldau.broker;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import moldau.base.Disk;
import moldau.base.LogDir;
import moldau.base.World;
import moldau.base.fault.DiskFault;
import moldau.base.settings.Settings;
import moldau.broker.config.AdvertisedAddresses;
import moldau.broker.config.FastFailover;
import moldau.broker.config.NodeSettings;
import moldau.broker.config.QuorumSettings;
import moldau.broker.metadata.Directories;
import moldau.broker.metadata.DirectoryRefused;
import moldau.broker.metadata.Format;
import moldau.broker.metadata.MetaProperties;
import moldau.broker.metadata.MetadataLog;
import moldau.broker.metadata.MetadataLogSettings;
import moldau.broker.metadata.ReservingDisk;
import moldau.broker.quorum.VoterMessages;
import moldau.broker.storage.DataDirectory;
import moldau.broker.storage.DiskProbe;
import moldau.log.Logs;
import moldau.replication.raft.ReplicaKey;
import moldau.replication.raft.Timeouts;
import moldau.replication.raft.Voter;
import moldau.replication.raft.VoterSet;
import moldau.state.cluster.Bootstrap;
import moldau.state.cluster.Features;
import moldau.wire.Uuid;
import moldau.wire.record.MetadataRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The directories of this node: locked, checked, formatted if they are empty and the node was told
/// nothing, and what they say of its former life.
final class Home {
    private static final Logger LOG = LoggerFactory.getLogger(Home.class);
    private static final String NO_ROOM_FOR_REPLAY = ". Its journal has acknowledged records that must be written back"
            + " first.\n  to do: free 200 MB on that disk and start again. Do not delete the files moldau-journal-N";

    private final String clusterId;
    /// `log.dirs`, which need not include the directory of the metadata log.
    private final List<LogDir> logDirs;
    private final List<DataDirectory> directories;
    private final DataDirectory metadata;
    private final List<MetadataRecord> bootstrap;
    private final Set<DataDirectory> failed = new LinkedHashSet<>();

    private Home(
            String clusterId, List<LogDir> logDirs, List<DataDirectory> directories, DataDirectory metadata,
            List<MetadataRecord> bootstrap) {
        this.clusterId = clusterId;
        this.logDirs = logDirs;
        this.directories = directories;
        this.metadata = metadata;
        this.bootstrap = bootstrap;
    }

    /// Locks and checks all directories. Blocks. Empty ones of a node that is its own quorum are
    /// formatted; others wait to be told which cluster they belong to.
    ///
    /// @param clusterId of a cluster made here; empty for a random one
    static Home open(World world, NodeSettings settings, AdvertisedAddresses addresses, String clusterId) {
        var dirs = new ArrayList<LogDir>();
        for (String path : settings.logDirs()) dirs.add(new LogDir(path));
        var all = new Directories(world, dirs, new LogDir(settings.metadataLogDir()));
        if (all.isUnformatted() && settings.isOwnCluster(world.network())) {
            format(world, settings, addresses, all, clusterId);
        }
        Directories.Found found = all.open(settings.nodeId());
        try {
            found.offline().forEach((dir, fault) -> LOG.error("Log directory {} is offline: {}", dir,
                    fault.getMessage()));
            var directories = new ArrayList<DataDirectory>();
            DataDirectory metadata = null;
            for (Directories.Ready ready : found.ready()) {
                DataDirectory directory = takeInventory(ready, ready == found.metadata());
                if (directory == null) continue;
                directory.unopened().remove(MetadataLog.PARTITION);
                DiskProbe.cleanUp(ready.disk());
                directories.add(directory);
                if (ready == found.metadata()) metadata = directory;
            }
            List<MetadataRecord> bootstrap = Format.bootstrap(metadata.disk());
            if (bootstrap.isEmpty()) bootstrap = Bootstrap.atFormat(Features.METADATA_LATEST);
            List<LogDir> logDirs = dirs.stream().map(each -> world.disk(each).dir()).toList();
            return new Home(found.clusterId(), logDirs, directories, metadata, bootstrap);
        } catch (RuntimeException e) {
            for (Directories.Ready ready : found.ready()) ready.disk().unlock();
            throw e;
        }
    }

    /// @return null if the directory is offline
    private static DataDirectory takeInventory(Directories.Ready ready, boolean hasMetadata) {
        var logs = new Logs(ready.disk());
        try {
            return DataDirectory.of(ready.id(), ready.disk(), logs, logs.takeInventory());
        } catch (DiskFault fault) {
            boolean isFull = fault.kind() == DiskFault.Kind.FULL;
            String why = fault.getMessage() + (isFull ? NO_ROOM_FOR_REPLAY : "");
            if (hasMetadata) throw isFull ? new DirectoryRefused(why, fault) : fault;
            LOG.error("Log directory {} is offline: {}", ready.disk().dir(), why);
            ready.disk().unlock();
            return null;
        }
    }

    private static void format(
            World world, NodeSettings settings, AdvertisedAddresses addresses, Directories all, String clusterId) {
        String id = clusterId.isEmpty() ? MetaProperties.randomId(world.random()).toString() : clusterId;
        Format.Quorum quorum = settings.voters().isEmpty()
                ? new Format.Quorum.Standalone(addresses.ofVoter())
                : Format.Quorum.None.FIXED;
        var wish = new Format.Wish(id, settings.nodeId(), true, quorum,
                Bootstrap.atFormat(Features.METADATA_LATEST), false);
        new Format(world, wish).run(all);
    }

    MetadataLog openMetadataLog(World world, NodeSettings settings, AdvertisedAddresses addresses) {
        Settings all = settings.settings();
        var timeouts = new Timeouts(
                all.get(QuorumSettings.CONTROLLER_QUORUM_ELECTION_TIMEOUT_MS),
                all.get(QuorumSettings.CONTROLLER_QUORUM_FETCH_TIMEOUT_MS),
                all.get(QuorumSettings.CONTROLLER_QUORUM_REQUEST_TIMEOUT_MS),
                all.get(QuorumSettings.CONTROLLER_QUORUM_RETRY_BACKOFF_MS),
                Timeouts.KAFKA.fetchWaitMs(),
                FastFailover.shortens(all, QuorumSettings.CONTROLLER_QUORUM_FETCH_TIMEOUT_MS));
        var snapshots = new MetadataLogSettings.Snapshots(
                all.get(QuorumSettings.METADATA_LOG_MAX_RECORD_BYTES_BETWEEN_SNAPSHOTS),
                all.get(QuorumSettings.METADATA_LOG_MAX_SNAPSHOT_INTERVAL_MS),
                all.get(QuorumSettings.METADATA_MAX_RETENTION_BYTES),
                all.get(QuorumSettings.METADATA_MAX_RETENTION_MS));
        var log = MetadataLogSettings.of(settings.nodeId(), metadata.id(), fixedVoters(settings))
                .withOwn(own(settings, addresses), all.get(QuorumSettings.CONTROLLER_QUORUM_AUTO_JOIN_ENABLE))
                .withTimeouts(timeouts)
                .withSnapshots(snapshots)
                .withSegments(all.get(QuorumSettings.METADATA_LOG_SEGMENT_BYTES),
                        all.get(QuorumSettings.METADATA_LOG_SEGMENT_MS));
        Disk disk = ReservingDisk.of(metadata.disk(), all.get(QuorumSettings.MOLDAU_METADATA_RESERVE_BYTES));
        return MetadataLog.open(world, disk, metadata.inventory(), log);
    }

    private Voter own(NodeSettings settings, AdvertisedAddresses addresses) {
        if (!settings.isController()) return null;
        return VoterMessages.own(replica(settings), addresses.ofVoter());
    }

    /// Voters of `controller.quorum.voters`; none where they stand in the metadata log. Settings know no
    /// directories, not even this node's: all members show the same voters (KIP-853).
    private static VoterSet fixedVoters(NodeSettings settings) {
        var voters = new ArrayList<Voter>();
        for (moldau.broker.config.Voter each : settings.voters()) {
            String name = settings.controllerListeners().isEmpty()
                    ? "CONTROLLER" : settings.controllerListeners().getFirst().name();
            voters.add(new Voter(new ReplicaKey(each.id(), Uuid.ZERO),
                    List.of(new Voter.Listener(name, each.at())), (short) 0, (short) 1));
        }
        return new VoterSet(voters);
    }

    /// This node as a member of the quorum.
    ReplicaKey replica(NodeSettings settings) {
        return new ReplicaKey(settings.nodeId(), metadata.id());
    }

    Disk metadataDisk() {
        return metadata.disk();
    }

    String clusterId() {
        return clusterId;
    }

    List<DataDirectory> directories() {
        return directories;
    }

    /// What the metadata log of a new cluster begins with.
    List<MetadataRecord> bootstrap() {
        return bootstrap;
    }

    /// The broker epoch of the former life if it ended in good order everywhere; -1 if not (KIP-966).
    /// A disk with another epoch has missed that life, or was restored from a snapshot.
    long previousEpoch() {
        long epoch = metadata.inventory().cleanBrokerEpoch().orElse(-1);
        for (DataDirectory each : directories) {
            if (each.inventory().cleanBrokerEpoch().orElse(-1) != epoch) return -1;
        }
        return epoch;
    }

    /// @return whether no directory for partitions is left, or the one with the metadata failed
    synchronized boolean failed(DataDirectory directory) {
        failed.add(directory);
        return directory == metadata || directories.stream()
                .noneMatch(each -> logDirs.contains(each.disk().dir()) && !failed.contains(each));
    }

    synchronized List<Uuid> failedIds() {
        var ids = new ArrayList<Uuid>();
        for (DataDirectory each : failed) ids.add(each.id());
        return ids;
    }

    void close() {
        for (DataDirectory each : directories) {
            try {
                each.disk().unlock();
            } catch (DiskFault broken) {
                LOG.debug("{} cannot be unlocked", each, broken);
            }
        }
    }
}
