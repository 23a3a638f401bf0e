package moldau.broker.replica;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import moldau.base.Guard;
import moldau.base.fault.DiskFault;
import moldau.broker.logging.Seldom;
import moldau.broker.partition.Partition;
import moldau.broker.partition.Shard;
import moldau.log.Gap;
import moldau.log.Log;
import moldau.state.cluster.PartitionImage;
import moldau.wire.Errors;
import moldau.wire.message.FetchResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Fills one [Gap] with the batches of other replicas, each of which may have only a part. On the shard's loop.
///
/// A round asks them in turn, and stays with one as long as it has the next offset. Offsets are given up only when
/// every replica has said that it lacks them, so a broker that is down keeps the gap open.
final class GapFill {
    private static final Logger LOG = LoggerFactory.getLogger(GapFill.class);
    /// A follower that has just started serves only up to an old high watermark, until it hears from its leader.
    private static final int ROUNDS_BEFORE_GIVING_UP = 5;

    private final Partition partition;
    private final Shard shard;
    private final Log log;
    private final Gap gap;
    private final ReplicaReader reader;
    private final Seldom warnings;
    private final Guard guard = this::failed;
    private final ArrayDeque<Integer> brokersToTry = new ArrayDeque<>();
    /// The brokers that may have the next offset but did not send it in this round, with the reasons.
    private final List<String> unsure = new ArrayList<>();
    /// The lowest later offset that a broker has named in this round.
    private long resumesAt;
    private long offsetBeforeRound;
    private int roundsInVain;
    private boolean isBusy;

    GapFill(Partition partition, Gap gap, ReplicaReader reader, Seldom warnings) {
        this.partition = partition;
        this.shard = partition.shard();
        this.log = partition.log();
        this.gap = gap;
        this.reader = reader;
        this.warnings = warnings;
    }

    static String howToGiveUp(Partition partition, Gap gap) {
        return "To go on without these records, stop this broker and delete " + partition.directory().path() + "/"
                + gap.marker();
    }

    boolean isOver() {
        return reader.isClosed() || partition.isGone() || partition.log() != log || !gap.isOpen()
                || log.losses().hasGapInCompactedLog();
    }

    boolean isBusy() {
        return isBusy;
    }

    void beginRound() {
        guard.run(() -> {
            isBusy = true;
            brokersToTry.clear();
            brokersToTry.addAll(reader.others(partition));
            unsure.clear();
            resumesAt = gap.endOffset();
            offsetBeforeRound = gap.offset();
            next();
        });
    }

    private void next() {
        if (isOver()) return;
        if (gap.isFilled()) finish();
        else if (brokersToTry.isEmpty()) endRound();
        else reader.read(brokersToTry.peek(), partition, gap.offset(), guard.callback(this::take));
    }

    private void take(FetchResponse.Partition row) {
        if (isOver()) return;
        long purgedEnd = Math.min(row.logState().purgedEnd(), gap.endOffset());
        if (ReplicaReader.hasRecords(row) && purgedEnd > gap.offset()) {
            // Those batches may lack the tombstones and markers of earlier records here. With this note the log counts
            // as compacted, and is copied whole. On a full disk the next round tries again.
            log.purges().inherit(purgedEnd);
            isBusy = false;
            return;
        }
        if (!ReplicaReader.hasRecords(row) || !gap.append(row.records())) handleResponse(brokersToTry.remove(), row);
        next();
    }

    private void handleResponse(int broker, FetchResponse.Partition row) {
        PartitionImage image = image();
        boolean isBehind = row.errorCode() == Errors.NONE && row.highWatermark() <= gap.offset()
                && image != null && image.hasLeader() && !image.complete().has(broker);
        if (row.logState().resumesAt() > gap.offset()) {
            resumesAt = Math.min(resumesAt, row.logState().resumesAt());
        } else if (!isBehind && row.errorCode() != Errors.OFFSET_OUT_OF_RANGE) {
            String why = row.errorCode() == Errors.NONE ? "no records that fit" : Errors.name(row.errorCode());
            unsure.add("broker " + broker + ": " + why);
        }
    }

    private void endRound() {
        isBusy = false;
        boolean isInVain = gap.offset() == offsetBeforeRound && unsure.isEmpty() && image() != null;
        roundsInVain = isInVain ? roundsInVain + 1 : 0;
        if (roundsInVain == ROUNDS_BEFORE_GIVING_UP) {
            LOG.error("{} has lost the records at offsets {} to {}: no replica has them", partition, gap.offset(),
                    resumesAt - 1);
            gap.skipTo(resumesAt);
            roundsInVain = 0;
        } else if (!unsure.isEmpty() && warnings.isDue(partition.toString())) {
            LOG.warn("{} cannot serve {} until another replica sends them ({}). {}", partition, gap,
                    String.join(", ", unsure), howToGiveUp(partition, gap));
        }
    }

    private PartitionImage image() {
        return shard.image().partition(partition.topicId(), partition.name().partition());
    }

    private void finish() {
        shard.work().run(null, gap.flush()::run, shard.loop(), guard.done(failure -> {
            if (isOver()) return;
            if (failure != null) throw failure;
            gap.close();
            LOG.info("{} has all that its replicas have of the lost segment before offset {}", partition,
                    gap.endOffset());
        }));
    }

    private void failed(Throwable failure) {
        isBusy = false;
        if (!(failure instanceof DiskFault fault) || fault.kind() != DiskFault.Kind.FULL) {
            shard.broken(partition, failure);
        } else if (warnings.isDue(partition.toString())) {
            LOG.warn("{} cannot fetch {}, because its disk is full", partition, gap);
        }
    }
}
