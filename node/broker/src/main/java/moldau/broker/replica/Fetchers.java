package moldau.broker.replica;

import java.util.ArrayList;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import moldau.base.Endpoint;
import moldau.broker.carrier.Carriers;
import moldau.broker.carrier.PeerLine;
import moldau.broker.carrier.PeerRoute;
import moldau.broker.metrics.FollowerFigures;
import moldau.broker.partition.Component;
import moldau.broker.partition.GuardedJob;
import moldau.broker.partition.Partition;
import moldau.broker.partition.Shard;
import moldau.broker.remote.LinkTimes.Purpose;
import moldau.broker.remote.NodeLinks;
import moldau.broker.storage.AssignedPartitions;
import moldau.state.cluster.BrokerImage;
import moldau.state.cluster.ClusterDelta;
import moldau.wire.conversation.Addressee;
import moldau.wire.conversation.FrameReader;
import moldau.wire.conversation.Link;

/// Copies what others lead to the partitions of one shard: one or several [Fetcher]s for each leader.
/// On the shard's loop.
public final class Fetchers implements Component {
    /// One event loop gains nothing from more connections to one leader.
    private static final int PER_LEADER_MAX = 256;
    /// A response gets its whole buffer at once, as one that grows has to be copied. It is larger than its records, by
    /// a row for each partition.
    private static final int ROWS_BYTES = 1 << 20;
    private static final int TRUSTED_RECORDS_MAX = 64 << 20;
    /// As [PeerRoute.Terms] has them. A detour begins before fast failover takes a stalled loop for a failure.
    private static final int SHORT_WAIT_MS = 5;
    private static final long LATE_MS = 500;
    private static final long REPAIR_LATE_MS = 5_000;

    private final Self self;
    private final Shard shard;
    private final AssignedPartitions assigned;
    private final CopyRules rules;
    private final Link.Way way;
    private final PeerRoute route;
    private final PeerRoute throttledRoute;
    private final IntSupplier ofNode;
    private final TreeMap<Integer, Fetcher[]> byLeader = new TreeMap<>();
    private final TreeMap<Integer, GuardedJob> jobs = new TreeMap<>();
    private final DeferredFollowers deferred;
    private int count;
    private boolean stopped;
    private BooleanSupplier beginsAtTierEnd = () -> false;
    /// Fetch requests sent, and bytes of records received, since the start.
    long requests;
    long bytes;

    /// This broker, as leaders know it.
    ///
    /// @param epoch of its registration; -1 before
    /// @param listener brokers use among themselves
    public record Self(int id, LongSupplier epoch, String listener, NodeLinks links, Carriers carriers) {}

    /// @param ofNode `num.replica.fetchers` as of now
    public Fetchers(Self self, Shard shard, AssignedPartitions assigned, CopyRules rules, IntSupplier ofNode) {
        this.self = self;
        this.shard = shard;
        this.assigned = assigned;
        this.rules = rules;
        this.deferred = new DeferredFollowers(this);
        this.ofNode = ofNode;
        this.way = way("fetcher");
        int answerBytes = Math.min(rules.answerBytes(), TRUSTED_RECORDS_MAX) + ROWS_BYTES;
        this.route = route(way, "replication", answerBytes, LATE_MS);
        this.throttledRoute = route(way, "throttled replication", answerBytes, LATE_MS);
        configure();
    }

    private Link.Way way(String purpose) {
        return self.links().way(Purpose.REPLICATION, shard.loop(),
                "broker-" + self.id() + "-" + purpose + "-" + shard.loop().index(), shard.containment().ofLinks());
    }

    private PeerRoute route(Link.Way by, String purpose, int answerBytes, long lateMs) {
        return new PeerRoute(self.carriers(), by, new PeerRoute.Terms(purpose, answerBytes, SHORT_WAIT_MS, lateMs));
    }

    /// Divides `num.replica.fetchers` among the event loops.
    ///
    /// @return whether this loop's number of fetchers has changed
    private boolean configure() {
        int wanted = ofNode.getAsInt();
        int before = count;
        route.groupsAtLeast(wanted);
        throttledRoute.groupsAtLeast(wanted);
        count = Math.min(Math.ceilDiv(wanted, self.carriers().loopCount()), PER_LEADER_MAX);
        return count != before;
    }

    /// The partition follows somebody else, or in another epoch, or nobody.
    @Override
    public void follows(Partition partition) {
        if (stopped || partition.following() == null) return;
        follow(partition);
    }

    /// The guard of all fetchers from one leader. A bug in one partition's log is that partition's own.
    GuardedJob job(int leader) {
        return jobs.computeIfAbsent(leader, _ -> new GuardedJob(shard, "replication from broker " + leader, () -> {
            // What was gathered borrows the buffer of a connection that is about to close.
            shard.writeGathered();
            close(byLeader.remove(leader));
        }, () -> {
            for (Partition each : shard.partitions()) {
                if (each.following() != null && each.following().leader() == leader) follows(each);
            }
        }));
    }

    private void follow(Partition partition) {
        if (deferred.defers(partition) || job(partition.following().leader()).isPaused()) return;
        Fetcher[] of = byLeader.computeIfAbsent(
                partition.following().leader(), _ -> new Fetcher[count]);
        int index = Math.floorMod(
                31 * partition.name().topic().hashCode() + partition.name().partition(), count);
        if (of[index] == null) of[index] = new Fetcher(this, partition.following().leader());
        of[index].add(new Followed(partition));
    }

    /// The image changed: a leader that could not be reached may be elsewhere, and there may be
    /// another number of fetchers.
    @Override
    public void applied(ClusterDelta delta) {
        if (stopped) return;
        // Whether a replica is throttled depends on the ISR in the image, which the shard has only now.
        delta.eachPartition((topic, index, _, _) -> {
            if (shard.held(topic.id(), index) instanceof Partition held) held.changed();
        });
        deferred.reconsider();
        if (configure()) spread();
        for (Fetcher[] of : byLeader.values()) {
            for (Fetcher each : of) if (each != null) each.wake();
        }
    }

    private void spread() {
        closeAll();
        for (Partition each : shard.partitions()) if (each.following() != null) follow(each);
    }

    private void closeAll() {
        byLeader.values().forEach(Fetchers::close);
        byLeader.clear();
    }

    private static void close(Fetcher[] ofLeader) {
        if (ofLeader == null) return;
        for (Fetcher each : ofLeader) if (each != null) each.close();
    }

    public FollowerFigures figures() {
        var lags = new ArrayList<FollowerFigures.Lag>();
        var rates = new ArrayList<Double>();
        int failed = 0;
        for (Fetcher[] of : byLeader.values()) {
            for (Fetcher each : of) if (each != null) failed += each.measure(lags, rates);
        }
        return new FollowerFigures(way.clientId(), lags, failed, requests, bytes, rates);
    }

    /// Copies nothing any more.
    @Override
    public void stop() {
        stopped = true;
        closeAll();
    }

    /// @param setting `follower.fetch.last.tiered.offset.enable` as of now
    public void beginsAtTierEnd(BooleanSupplier setting) {
        beginsAtTierEnd = setting;
    }

    boolean beginsAtTierEnd() {
        return beginsAtTierEnd.getAsBoolean();
    }

    boolean isStopped() {
        return stopped;
    }

    Self self() {
        return self;
    }

    Shard shard() {
        return shard;
    }

    AssignedPartitions assigned() {
        return assigned;
    }

    CopyRules rules() {
        return rules;
    }

    PeerRoute route() {
        return route;
    }

    PeerRoute throttledRoute() {
        return throttledRoute;
    }

    /// @param purpose is part of the client id
    PeerRoute repairRoute(String purpose) {
        return route(way(purpose), purpose, FrameReader.TRUSTED_BYTES_MAX, REPAIR_LATE_MS);
    }

    PeerLine.Target target(int broker, Endpoint at) {
        return new PeerLine.Target(way.clusterId() == null ? null : new Addressee(way.clusterId(), broker), at);
    }

    /// @return null while the metadata does not tell where that broker is
    Endpoint endpoint(int broker) {
        BrokerImage image = shard.image().broker(broker);
        BrokerImage.Listener at = image == null ? null : image.listener(self.listener());
        return at == null ? null : new Endpoint(at.host(), at.port());
    }
}
