package moldau.broker.share;

import java.time.Duration;
import java.time.Instant;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import moldau.base.Disk;
import moldau.base.Guard;
import moldau.base.Printable;
import moldau.broker.partition.Partition;
import moldau.broker.partition.RetentionRoom;
import moldau.log.LogSettings;
import moldau.state.share.RecordTraits;
import moldau.state.share.Scheduling;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The delayed jobs of one partition to which no worker has subscribed yet.
///
/// Only a group's header says that these records are jobs, and the topic may as well be one that no worker will ever
/// read. So they cannot become the group's dead letters, which would be replayed into it. A retention that nobody has
/// set waits for them while the disk has room, and any other for a limited time. The leader warns meanwhile. Every
/// topic of the cluster is a candidate, so the search gives up early where no record has the header.
final class UnclaimedJobs {
    private static final Logger LOG = LoggerFactory.getLogger(UnclaimedJobs.class);
    private static final long NOTICE_MS = Duration.ofDays(7).toMillis();
    private static final long WARNING_INTERVAL_MS = Duration.ofHours(1).toMillis();
    private static final int PROBE_BYTES = 16 << 20;

    private final Partition partition;
    private final Guard guard;
    /// No job before this offset has to stay.
    private long searchedEnd;
    /// Until when retention waits for a worker in any case; 0 until a job has been found.
    private long deadlineWallMs;
    private long warnedWallMs;
    private boolean wasWaiting = true;

    UnclaimedJobs(Partition partition, Guard guard) {
        this.partition = partition;
        this.guard = guard;
    }

    /// @param group one of those with this header, for the warning
    /// @param disk the one that has the partition
    /// @param found gets the offset before which records may go
    void find(String group, Scheduling scheduling, Disk disk, long expiredEnd, LongConsumer found) {
        var wanted = QueueHold.wanted(partition, scheduling);
        new DelayedJobSearch(partition, wanted, expiredEnd, guard, result -> {
            RecordTraits job = result.job();
            Consumer<Boolean> decide = hasRoom -> {
                searchedEnd = job != null && waitsFor(job, group, scheduling, hasRoom) ? job.offset() : expiredEnd;
                found.accept(searchedEnd);
            };
            if (job == null || partition.isGone() || hasSizeLimit() || !settings().retentionAge().isDefault()) {
                decide.accept(false);
            } else {
                RetentionRoom.measure(partition.shard(), partition.directory(), disk, guard, decide);
            }
        }).unlessNoHeaderIn(PROBE_BYTES).from(searchedEnd);
    }

    private LogSettings settings() {
        return partition.log().settings();
    }

    /// A size limit protects the disk, so it is exceeded as briefly as can be.
    private boolean hasSizeLimit() {
        return settings().retentionBytes() >= 0;
    }

    private boolean waitsFor(RecordTraits job, String group, Scheduling scheduling, boolean hasRoom) {
        long wallMs = partition.shard().wallMs();
        if (deadlineWallMs == 0) deadlineWallMs = wallMs + (hasSizeLimit() ? QueueHold.GRACE_MS : NOTICE_MS);
        boolean waits = hasRoom || wallMs < deadlineWallMs;
        if (partition.isLeader() && (waits != wasWaiting || wallMs - warnedWallMs >= WARNING_INTERVAL_MS)) {
            warnedWallMs = wallMs;
            LOG.warn("Offset {} of {} has expired, and by its header {} it is a job that is due at {}. No worker of"
                    + " share group {} has subscribed to the topic, so retention {}. If the topic is a queue, start a"
                    + " worker", job.offset(), partition,
                    Printable.escape(scheduling.notBeforeHeader()), Instant.ofEpochMilli(job.notBeforeMs()),
                    Printable.escape(group), hasRoom ? "keeps it only while the disk has room"
                            : waits ? "keeps it only until " + Instant.ofEpochMilli(deadlineWallMs) : "deletes it now");
        }
        wasWaiting = waits;
        return waits;
    }
}
