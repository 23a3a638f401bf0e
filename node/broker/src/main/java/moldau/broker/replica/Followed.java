package moldau.broker.replica;

import moldau.broker.partition.Partition;
import moldau.log.Log;
import moldau.log.LogSettings;
import moldau.replication.isr.Copy;
import moldau.replication.isr.EpochEnd;
import moldau.replication.isr.Following;
import moldau.wire.conversation.FetchSession;
import moldau.wire.message.FetchRequest;

/// One partition in one epoch, as its fetcher knows it.
final class Followed extends FetchSession.Member implements Copy {
    final Partition partition;
    final Following following;
    /// Part of a request that is not answered.
    boolean isAsked;
    /// Whether the follower's throttle may hold it back, as of the latest request.
    boolean isThrottled;
    /// How long the latest response with throttled records took.
    long roundTripMs;
    /// When that response arrived.
    long servedMs = Long.MIN_VALUE;
    final FreshCopy freshCopy;
    final Hindrance hindrance = new Hindrance();
    final AnnouncedStart announced;
    /// As the leader last reported it; -1 before its first response.
    long leaderHighWatermark = -1;
    /// When a response last left it with all that was committed; at first, when it began to follow.
    long caughtUpMs;

    // What the leader heard last.
    long fetchOffset = -1;
    private long startOffset = -1;
    private int latestEpoch = -1;
    private int bytes = -1;

    Followed(Partition partition) {
        super(partition.name().topic(), partition.topicId(), partition.name().partition());
        this.partition = partition;
        this.freshCopy = new FreshCopy(partition);
        this.following = partition.following();
        this.announced = new AnnouncedStart(following.isLeaderMoldau());
        this.caughtUpMs = partition.shard().clock().nowMs();
    }

    /// False once we lead, follow in another epoch, or hold it no more.
    boolean isCurrent() {
        return !partition.isGone() && partition.following() == following;
    }

    /// Whether it has all that was committed when the leader last responded.
    boolean hasCaughtUp() {
        return leaderHighWatermark >= 0 && endOffset() >= leaderHighWatermark;
    }

    /// Under `moldau.durability=fsync` a fetch offset promises what is on the platter (I17).
    boolean mayBeAsked(long nowMs) {
        if (isAsked || !following.mayFetch(nowMs)) return false;
        Log log = partition.log();
        return log.settings().durability() == LogSettings.Durability.REPLICATED
                || log.recoveryPoint() >= log.endOffset();
    }

    @Override
    protected boolean note(int unthrottledMax) {
        int bytesMax = !isThrottled ? unthrottledMax
                : Math.min(unthrottledMax, partition.shard().throttles().following().pacedBytes(roundTripMs));
        Log log = partition.log();
        int epoch = freshCopy.isProbing() ? -1 : following.lastFetchedEpoch(this, log.latestEpoch());
        long offset = freshCopy.isProbing() ? FreshCopy.PROBE_OFFSET : log.endOffset();
        isAsked = true;
        boolean same = fetchOffset == offset && startOffset == partition.confirmedStart()
                && latestEpoch == epoch && bytes == bytesMax;
        fetchOffset = offset;
        startOffset = partition.confirmedStart();
        latestEpoch = epoch;
        bytes = bytesMax;
        return !same;
    }

    @Override
    protected FetchRequest.Partition row() {
        return FetchRequest.Partition.DEFAULT
                .withPartition(partition())
                .withCurrentLeaderEpoch(following.epoch())
                .withFetchOffset(fetchOffset)
                .withLastFetchedEpoch(latestEpoch)
                .withLogStartOffset(startOffset)
                .withPartitionMaxBytes(bytes);
    }

    @Override
    public long startOffset() {
        return partition.log().earliestOffset();
    }

    @Override
    public long endOffset() {
        return partition.log().endOffset();
    }

    @Override
    public EpochEnd endOfEpoch(int epoch) {
        moldau.log.EpochEnd end = partition.log().endOfEpoch(epoch);
        return new EpochEnd(end.epoch(), end.endOffset());
    }

    @Override
    public String toString() {
        return partition + " of epoch " + following.epoch();
    }
}
