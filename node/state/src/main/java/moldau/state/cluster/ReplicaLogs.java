package moldau.state.cluster;

import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import moldau.base.RareSituation;
import moldau.wire.message.AssignReplicasToDirsRequest;

/// The logs of one partition's replicas as their brokers have reported them, and which of them is the most complete.
///
/// The log whose last batch has the highest leader epoch wins, and among those the longest. There is one exception. A
/// leader commits the records of earlier epochs without writing any of its own, so a replica that led in between can
/// end with a higher epoch and yet lack them. Such a log counts only up to where it diverges from the others.
///
/// The agreed epochs tell which side that is. A replica stores the epoch of a leader that had all of its log before the
/// log counts for a commit, and no leader from that commit on has another record at the same offset. Releases up to
/// 0.7.0 report no such epoch, which leaves the last leader's log and the high watermarks as evidence.
///
/// @param lastLeader -1 if it is not known
record ReplicaLogs(Map<Integer, AssignReplicasToDirsRequest.LogReport> byBroker, int lastLeader) {
    boolean has(int broker) {
        return byBroker.containsKey(broker);
    }

    /// Whether the broker vouches that it still has all that it has ever confirmed.
    boolean isWhole(int broker) {
        return has(broker) && byBroker.get(broker).isWhole() && !byBroker.get(broker).hasGap();
    }

    /// Whether no log has ever had a record.
    boolean areEmpty() {
        return byBroker.keySet().stream().allMatch(each -> endOffset(each) == 0);
    }

    /// Among equal logs one without a gap wins, then the last leader's, and then the first.
    ///
    /// @return -1 if none of the brokers has reported
    int best(Ids brokers) {
        int best = PartitionImage.NO_LEADER;
        for (int each : brokers.where(this::has).toArray()) {
            int order = best == PartitionImage.NO_LEADER ? 1 : compare(each, best);
            if (order == 0) order = Boolean.compare(byBroker.get(best).hasGap(), byBroker.get(each).hasGap());
            if (order > 0 || order == 0 && each == lastLeader) best = each;
        }
        return best;
    }

    /// Positive if the log of `broker` is more complete than that of `other`.
    int compare(int broker, int other) {
        int order = compare(broker, validEnd(broker), other, validEnd(other));
        return order != 0 ? order : compare(broker, endOffset(broker), other, endOffset(other));
    }

    private int compare(int broker, long end, int other, long otherEnd) {
        int epoch = epochAt(broker, end - 1);
        int otherEpoch = epochAt(other, otherEnd - 1);
        // A log has no epoch if retention has emptied it, or if its format is older than Kafka 0.11.
        boolean doEpochsDecide = epoch >= 0 && otherEpoch >= 0 && epoch != otherEpoch;
        return doEpochsDecide ? Integer.compare(epoch, otherEpoch) : Long.compare(end, otherEnd);
    }

    /// Returns the log's end offset, or the offset at which a dead branch of it begins.
    private long validEnd(int broker) {
        long end = endOffset(broker);
        for (int other : byBroker.keySet()) {
            long fork = fork(broker, other);
            if (fork >= 0 && outranks(other, broker, fork)) end = Math.min(end, fork);
            if (divergesBeforeStartOf(broker, other) && agreedEpoch(other) > agreedEpoch(broker)) end = 0;
        }
        return end;
    }

    /// Whether the record of `broker` at `offset` has a better claim to be committed than that of `other`.
    ///
    /// A high watermark counts most, because a replica stores no agreed epoch for records that it knows to be
    /// committed. The last leader's log counts unless it is outdated, as on a disk that was restored from a snapshot.
    private boolean outranks(int broker, int other, long offset) {
        RareSituation.COMPARED_LOGS_DIVERGE.mark();
        int order = Integer.compare(agreedEpochAt(broker, offset), agreedEpochAt(other, offset));
        boolean isConfirmed = isCommitted(broker, offset) || order >= 0 && hasLastLeader(broker, offset);
        boolean isOtherConfirmed = isCommitted(other, offset) || order <= 0 && hasLastLeader(other, offset);
        return isConfirmed == isOtherConfirmed ? order > 0 : isConfirmed;
    }

    private boolean isCommitted(int broker, long offset) {
        return holders(broker, offset).anyMatch(each -> byBroker.get(each).highWatermark() > offset);
    }

    private boolean hasLastLeader(int broker, long offset) {
        return holders(broker, offset).anyMatch(each -> each == lastLeader);
    }

    private int agreedEpochAt(int broker, long offset) {
        return holders(broker, offset).mapToInt(this::agreedEpoch).max().orElseThrow();
    }

    /// Returns -1 unless all replicas report one. Otherwise a dead branch could win only because its broker is newer.
    private int agreedEpoch(int broker) {
        return byBroker.values().stream().allMatch(each -> each.agreedEpoch() >= 0)
                ? byBroker.get(broker).agreedEpoch() : -1;
    }

    /// The brokers that have the same record at `offset` as this one.
    private Stream<Integer> holders(int broker, long offset) {
        return byBroker.keySet().stream().filter(each -> epochAt(each, offset) == epochAt(broker, offset));
    }

    /// Epochs never fall along a log, so two logs have diverged if one goes on in an earlier epoch than the other has
    /// ended in. That shows even after retention has deleted the place.
    private boolean divergesBeforeStartOf(int broker, int other) {
        var epochs = byBroker.get(other).epochs();
        return !epochs.isEmpty() && epochs.getFirst().startOffset() >= endOffset(broker)
                && epochs.getFirst().epoch() < lastEpoch(broker);
    }

    /// The first offset at which both logs have a record, and of different epochs; -1 if none is known.
    private long fork(int one, int other) {
        return Stream.of(one, other).flatMap(each -> byBroker.get(each).epochs().stream())
                .mapToLong(AssignReplicasToDirsRequest.EpochStart::startOffset)
                .filter(at -> epochAt(one, at) >= 0 && epochAt(other, at) >= 0)
                .filter(at -> epochAt(one, at) != epochAt(other, at)).min().orElse(-1);
    }

    private int epochAt(int broker, long offset) {
        int epoch = -1;
        for (var each : byBroker.get(broker).epochs()) if (each.startOffset() <= offset) epoch = each.epoch();
        return offset < endOffset(broker) ? epoch : -1;
    }

    private int lastEpoch(int broker) {
        return epochAt(broker, endOffset(broker) - 1);
    }

    private long endOffset(int broker) {
        return byBroker.get(broker).endOffset();
    }

    /// Says where the log of each of these brokers ends.
    String describe(Ids brokers) {
        return brokers.toList().stream().map(this::describe).collect(Collectors.joining(", "));
    }

    private String describe(int broker) {
        if (!has(broker)) return "broker " + broker + " did not report";
        boolean hasLaterLeader = lastEpoch(broker) >= 0 && agreedEpoch(broker) > lastEpoch(broker);
        return "broker " + broker + " ends at offset " + endOffset(broker) + " in epoch " + lastEpoch(broker)
                + (hasLaterLeader ? " and agrees with the leader of epoch " + agreedEpoch(broker) : "");
    }
}
