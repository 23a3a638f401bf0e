package moldau.broker.share;

import java.time.Duration;
import java.time.Instant;
import java.util.function.LongConsumer;
import moldau.base.Guard;
import moldau.base.Printable;
import moldau.broker.partition.Partition;
import moldau.state.share.RecordTraits;
import moldau.state.share.Scheduling;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The delayed jobs of one partition to which no worker has subscribed yet.
///
/// Only a group's header says that these records are jobs, and the topic may as well be one that no worker will ever
/// read. So retention waits for a limited time, during which the leader warns. Every topic of the cluster is a
/// candidate, so the search gives up early where no record has the header.
final class UnclaimedJobs {
    private static final Logger LOG = LoggerFactory.getLogger(UnclaimedJobs.class);
    private static final long NOTICE_MS = Duration.ofDays(7).toMillis();
    private static final long WARNING_INTERVAL_MS = Duration.ofHours(1).toMillis();
    private static final int PROBE_BYTES = 16 << 20;

    private final Partition partition;
    private final Guard guard;
    /// No job before this offset has to stay.
    private long searchedEnd;
    /// When retention stops waiting for a worker; 0 until a job has been found.
    private long deadlineWallMs;
    private long warnedWallMs;

    UnclaimedJobs(Partition partition, Guard guard) {
        this.partition = partition;
        this.guard = guard;
    }

    /// @param group one of those with this header, for the warning
    /// @param found gets the offset before which records may go
    void find(String group, Scheduling scheduling, long expiredEnd, LongConsumer found) {
        var wanted = QueueHold.wanted(partition, scheduling);
        new DelayedJobSearch(partition, wanted, expiredEnd, guard, result -> {
            boolean stays = result.job() != null && waitsFor(result.job(), group, scheduling);
            searchedEnd = stays ? result.job().offset() : expiredEnd;
            found.accept(searchedEnd);
        }).unlessNoHeaderIn(PROBE_BYTES).from(searchedEnd);
    }

    private boolean waitsFor(RecordTraits job, String group, Scheduling scheduling) {
        long wallMs = partition.shard().wallMs();
        // A size limit protects the disk, so it is exceeded as briefly as can be.
        boolean hasSizeLimit = partition.log().settings().retentionBytes() >= 0;
        if (deadlineWallMs == 0) deadlineWallMs = wallMs + (hasSizeLimit ? QueueHold.GRACE_MS : NOTICE_MS);
        boolean waits = wallMs < deadlineWallMs;
        boolean hasJustEnded = !waits && warnedWallMs < deadlineWallMs;
        if (partition.isLeader() && (hasJustEnded || wallMs - warnedWallMs >= WARNING_INTERVAL_MS)) {
            warnedWallMs = wallMs;
            LOG.warn("Offset {} of {} has expired, and by its header {} it is a job that is due at {}. No worker of"
                    + " share group {} has subscribed to the topic, so retention {}. If the topic is a queue, set the"
                    + " group's share.auto.offset.reset to earliest and start a worker", job.offset(), partition,
                    Printable.escape(scheduling.notBeforeHeader()), Instant.ofEpochMilli(job.notBeforeMs()),
                    Printable.escape(group),
                    waits ? "keeps it only until " + Instant.ofEpochMilli(deadlineWallMs) : "deletes it now");
        }
        return waits;
    }
}
