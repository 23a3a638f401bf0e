package moldau.broker.replica;

import moldau.broker.partition.Partition;
import moldau.broker.protocol.Discards;
import moldau.log.Log;
import moldau.log.Purges;
import moldau.replication.isr.Following;
import moldau.state.cluster.BrokerImage;
import moldau.state.cluster.Capability;
import moldau.state.cluster.PartitionImage;
import moldau.wire.message.FetchResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Finds out, for one follower in one leader epoch, whether it must discard its log and copy the leader's from the
/// start. [Discards] says when it may.
///
/// One reason shows in the leader's responses: compaction there has removed tombstones or markers that the follower
/// never got. The others are defects of the follower's own log. It then begins with a probe, a fetch beyond any log's
/// end. The refusal proves that the leader runs, and unlike a real fetch it cannot bring the follower into the ISR just
/// before its log is discarded.
final class FreshCopy {
    private static final Logger LOG = LoggerFactory.getLogger(FreshCopy.class);

    private final Partition partition;
    private final Following following;
    /// Why the follower's log needs a fresh copy; null if it does not, or the probe is over.
    private String defect;
    /// The leader's count of purges when this log was last known to have missed none; -1 before.
    private int leaderPurges = -1;

    /// What the follower does with a response.
    sealed interface Verdict {
        Verdict GO_ON = new GoOn();

        record GoOn() implements Verdict {}

        record Wait(String why) implements Verdict {}

        record Discard(long startOffset) implements Verdict {}
    }

    FreshCopy(Partition partition) {
        this.partition = partition;
        this.following = partition.following();
        Log log = partition.log();
        if (log.losses().hasGapInCompactedLog()) {
            defect = log.losses().firstGap() + " are missing";
        } else if (log.tier().lacksPast() && log.settings().tiering().hasStore() && following.isLeaderMoldau()) {
            defect = "it does not know which transactions were open at its local start offset";
        }
    }

    boolean isProbing() {
        return defect != null;
    }

    /// The leader has refused the probe's offset.
    Verdict probed(FetchResponse.Partition row, int self) {
        PartitionImage image = image();
        if (image == null) return new Verdict.Wait("this broker is still applying the metadata");
        String why = defect;
        defect = null;
        boolean discards = Discards.mayDiscardDefective(following, image, self, row.logState().hasGap())
                && !partition.log().losses().waitsForRoom();
        return discards ? discard(0, why) : Verdict.GO_ON;
    }

    /// Checks a regular fetch response for tombstones or markers that this follower has missed.
    Verdict fetched(FetchResponse.Partition row, int self) {
        FetchResponse.LogState leader = row.logState();
        Purges own = partition.log().purges();
        if (leader.purges() == leaderPurges || !own.mayHaveMissed(leader.purgedEnd())
                || own.hasCopiedOnlyCleanBelow(leader.purgedEnd())) {
            leaderPurges = leader.purges();
            if (ReplicaReader.hasRecords(row)) own.copies(leader.cleanEnd());
            boolean isNoted = own.inherit(leader.purgedEnd())
                    && (!ReplicaReader.hasRecords(row) || reportsPurges() || own.inheritMissingOffsets(row.records()));
            return isNoted ? Verdict.GO_ON : new Verdict.Wait("the disk is full");
        }
        if (Discards.whyOutdatedLogWaits(image(), self, leader.hasGap()) instanceof String why) {
            return new Verdict.Wait(why);
        }
        return discard(row.logStartOffset(), "it ends at offset " + partition.log().endOffset() + ", and compaction has"
                + " removed the leader's tombstones or transaction markers up to offset " + (leader.purgedEnd() - 1));
    }

    /// False for a leader that runs Apache Kafka.
    private boolean reportsPurges() {
        BrokerImage leader = partition.shard().image().broker(following.leader());
        return leader == null ? following.isLeaderMoldau() : leader.has(Capability.LOG_REPORTS);
    }

    private Verdict discard(long leaderStart, String why) {
        LOG.warn("{} is copied again from broker {}: {}", partition, following.leader(), why);
        return new Verdict.Discard(Math.max(leaderStart, partition.log().tier().deletedBefore()));
    }

    /// @return null while the shard's image is of another leader epoch
    private PartitionImage image() {
        PartitionImage image = partition.shard().image().partition(partition.topicId(), partition.name().partition());
        return image != null && image.leaderEpoch() == following.epoch() ? image : null;
    }
}
