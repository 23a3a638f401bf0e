package moldau.broker;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import moldau.base.Containment;
import moldau.base.Loop;
import moldau.base.World;
import moldau.broker.audit.OwnChanges;
import moldau.broker.controller.ActiveController;
import moldau.broker.controller.ClusterFeed;
import moldau.broker.controller.LocalChannel;
import moldau.broker.controller.QuorumView;
import moldau.broker.controller.Vettings;
import moldau.broker.failover.Failovers;
import moldau.broker.metadata.EssentialMarks;
import moldau.broker.metadata.MetadataListener;
import moldau.broker.metadata.MetadataLog;
import moldau.broker.metadata.SnapshotSource;
import moldau.broker.remote.MovedBrokers;
import moldau.broker.storage.LastUses;
import moldau.replication.raft.OffsetAndEpoch;
import moldau.replication.raft.Quorum;
import moldau.state.Runtime;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.ConfigRules;
import moldau.state.cluster.Controller;
import moldau.state.cluster.ControllerLimits;
import moldau.state.cluster.RecordVersions;
import moldau.wire.record.MetadataRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// What makes a node part of the metadata quorum: it hears what is committed, feeds this broker with
/// it, and runs the controller while this node leads. All on the controller's loop.
final class MetadataSide implements MetadataListener, SnapshotSource {

    private static final Logger LOG = LoggerFactory.getLogger(MetadataSide.class);

    private final World world;
    private final Loop loop;
    private final ControllerLimits limits;
    private final ConfigRules rules;
    private final ClusterFeed feed;
    private final LocalChannel channel;
    private final FeatureTable features;
    private final Elsewhere elsewhere;
    private final Vettings vettings;
    private final Consumer<ClusterImage> authentications;
    private final Containment containment;
    private final OwnChanges ownChanges;
    private final Failovers failovers;
    private final boolean failsOverFast;
    private final MovedBrokers moved;
    /// Null on a node that is no broker.
    private final LastUses lastUses;
    private MetadataLog log;
    private Controller controller;
    private ActiveController active;
    private List<MetadataRecord> snapshot;
    private long endOffset;
    private short kraftVersion;
    private boolean upToDate;
    private long heardNanos;

    /// @param elsewhere told when another leader is known, or this node has become the active
    ///     controller
    /// @param authentications told of all that is known, first of all: others may have to log in before this node
    ///     is up to date
    MetadataSide(
            World world, ControllerLimits limits, ConfigRules rules, ClusterFeed feed,
            LocalChannel channel, FeatureTable features, Elsewhere elsewhere, Vettings vettings,
            Consumer<ClusterImage> authentications, Containment containment, Failovers failovers,
            boolean failsOverFast, MovedBrokers moved, LastUses lastUses) {
        this.lastUses = lastUses;
        this.moved = moved;
        this.failovers = failovers;
        this.failsOverFast = failsOverFast;
        this.containment = containment;
        this.world = world;
        this.ownChanges = new OwnChanges(world.audit());
        this.loop = world.loops().controller();
        this.limits = limits;
        this.rules = rules;
        this.feed = feed;
        this.channel = channel;
        this.features = features;
        this.elsewhere = elsewhere;
        this.vettings = vettings;
        this.heardNanos = world.clock().nowNanos();
        this.authentications = authentications;
    }

    /// The log this listens to. Before it is started.
    void listenTo(MetadataLog log) {
        this.log = log;
        log.versions(record -> controller == null
                ? RecordVersions.of(record, feed.image().metadataVersion())
                : controller.version(record));
        log.add(this);
        log.snapshotsFrom(this);
    }

    /// When metadata was committed last, as far as this node knows; the leader commits something even when
    /// nothing happens. On the loop.
    long heardNanos() {
        return heardNanos;
    }

    @Override
    public void snapshotBegins(OffsetAndEpoch id) {
        snapshot = new ArrayList<>();
        endOffset = id.offset();
    }

    @Override
    public void snapshotRecords(List<MetadataRecord> records) {
        snapshot.addAll(records);
    }

    @Override
    public void snapshotEnds() {
        feed.loaded(snapshot, endOffset);
        snapshot = null;
        if (lastUses != null && !upToDate) lastUses.skipped(endOffset);
    }

    @Override
    public void written(long baseOffset, int epoch, long timestampMs) {
        if (lastUses == null || upToDate || log.isUpToDate(baseOffset)) return;
        lastUses.replayed(baseOffset, epoch, timestampMs, feed.broker(limits.nodeId()));
    }

    @Override
    public void committed(long baseOffset, List<MetadataRecord> records) {
        endOffset = baseOffset + records.size();
        if (active != null) ownChanges.committed(records, feed.image());
        feed.committed(records, endOffset);
    }

    /// Shards are told before the controller's answers leave: whoever is answered finds it so. They are told
    /// nothing before all is known that was committed before: a log would be taken for a stranger's where
    /// its topic was made after the newest snapshot, in place of another of its name.
    @Override
    public void reached(long endOffset) {
        this.endOffset = endOffset;
        heardNanos = world.clock().nowNanos();
        feed.reached(endOffset);
        if (!feed.inTransaction()) ownChanges.reached(feed.image());
        authentications.accept(feed.image());
        upToDate = upToDate || log.isUpToDate(endOffset);
        if (upToDate) EssentialMarks.check(feed.image());
        boolean shown = upToDate && feed.publish();
        if (shown || kraftVersion != log.kraftVersion()) {
            kraftVersion = log.kraftVersion();
            features.update(feed.image(), endOffset, kraftVersion);
        }
        if (active != null) active.committed(endOffset);
        if (lastUses != null && upToDate) lastUses.reached(feed.image(), endOffset);
    }

    @Override
    public void leads(int epoch, long endOffset) {
        assert active == null : "already led";
        controller = new Controller(limits, rules, world.random(), feed.image());
        if (log.takeDoubt() instanceof Quorum.Doubt(int former, boolean isSilent, long sinceMs)) {
            boolean hasEnded = !isSilent && elsewhere.hasLocated(former);
            String evidence = (isSilent ? "it did not answer a fetch"
                    : hasEnded ? "it closed or refused connections" : "it could not be reached at its address")
                    + ", and a majority elected controller " + limits.nodeId();
            failovers.record(former, Failovers.Kind.ELECTION, evidence, world.clock().nowMs() - sinceMs);
            // A node that is silent or out of reach may be running, and gets its whole session.
            if (hasEnded) controller.succeeds(former);
        }
        controller.connections(broker -> broker == limits.nodeId() || channel.heartbeats().isOpen(broker));
        controller.movedBrokers(moved::has);
        controller.failsOverFast(failsOverFast);
        controller.beginsAt(feed.imageEnd());
        controller.wallClock(world.clock()::wallMs);
        // All that earlier leaders committed is in the image, and more is not in the log.
        var runtime = new Runtime<MetadataRecord>(controller, log, Integer.MAX_VALUE);
        active = new ActiveController(loop, world.clock(), controller, runtime,
                new QuorumView(log, world.clock()), elsewhere.voterRequests(), vettings, log::endOffset,
                containment, failovers);
        active.start();
        world.witness().saw("controls", runtime, 0, 0);
        // Its first answers would otherwise wait for the next commit, which an idle cluster makes half a second later.
        active.committed(this.endOffset);
        channel.active(active);
        elsewhere.leaderMoved();
        elsewhere.voterAddresses().updateIfAlone();
    }

    @Override
    public void leaderChanged(int epoch, int leaderId) {
        if (leaderId >= 0) LOG.info("Node {} is the active controller in epoch {}", leaderId, epoch);
        elsewhere.leaderMoved();
    }

    @Override
    public void resigned(int epoch) {
        if (active == null) return;
        channel.active(null);
        active.end();
        active = null;
        controller = null;
    }

    @Override
    public Captured capture() {
        if (feed.inTransaction()) return null;
        ClusterImage image = feed.image();
        long end = endOffset;
        return new Captured() {
            @Override
            public long endOffset() {
                return end;
            }

            @Override
            public void write(Consumer<MetadataRecord> to) {
                image.records(to);
            }

            @Override
            public int version(MetadataRecord record) {
                return RecordVersions.of(record, image.metadataVersion());
            }
        };
    }
}
