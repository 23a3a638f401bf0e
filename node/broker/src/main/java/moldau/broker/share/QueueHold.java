package moldau.broker.share;

import java.time.Duration;
import java.time.Instant;
import java.util.function.LongConsumer;
import moldau.base.Guard;
import moldau.base.Printable;
import moldau.broker.partition.Partition;
import moldau.log.LogSettings;
import moldau.state.share.DeliveryRules;
import moldau.state.share.RecordTraits;
import moldau.state.share.Scheduling;
import moldau.state.share.ShareStateResult;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Which expired records of one partition have to stay for one share group.
///
/// A job does not age while the broker holds it back. The log stays from the first such job on, until the group has had
/// time to take it. The hold then moves with the group's start offset, because later jobs may have waited behind that
/// job's key. A group that is merely slow or abandoned holds nothing, as in Kafka.
final class QueueHold {
    private static final Logger LOG = LoggerFactory.getLogger(QueueHold.class);
    /// Workers have at least so long to take a job that has become due.
    static final long GRACE_MS = Duration.ofHours(1).toMillis();

    private final Partition partition;
    private final String group;
    private final Guard guard;
    private DeliveryRules rules;
    /// The group's start offset at the last check.
    private long start = -1;
    /// No job between the start and this offset has to stay.
    private long searchedEnd;
    /// The delayed job that was found last; null for none.
    private RecordTraits job;
    /// Until when the records before `retriesEnd` stay for jobs in backoff. That time begins again only when the group
    /// has finished all of them, or a slow group that always has some job in backoff would stop retention for good.
    private long retriesUntilWallMs;
    private long retriesEnd;

    QueueHold(Partition partition, String group, Guard guard) {
        this.partition = partition;
        this.group = group;
        this.guard = guard;
    }

    /// Whether a group may have unfinished records before `end`. That is assumed if the coordinator returned an error.
    static boolean mayNeed(ShareStateResult progress, long end) {
        return progress.isRefusal() || hasSubscribed(progress) && progress.progress().start() < end;
    }

    static boolean hasSubscribed(ShareStateResult progress) {
        return progress.stateEpoch() > 0 || progress.progress().start() >= 0;
    }

    /// The jobs that retention has to leave in the partition at this moment.
    static DelayedJobSearch.Wanted wanted(Partition partition, Scheduling scheduling) {
        long wallMs = partition.shard().wallMs();
        long dueAfterMs = wallMs - keptMs(partition.log().settings());
        return new DelayedJobSearch.Wanted(scheduling, dueAfterMs, wallMs + TraitsReader.DELAY_MS_MAX);
    }

    /// @param found gets the offset before which this group needs no record
    void find(DeliveryRules now, ShareStateResult progress, long expiredEnd, LongConsumer found) {
        long wallMs = partition.shard().wallMs();
        follow(now, progress, wallMs);
        if (progress.progress().start() >= retriesEnd) {
            boolean hasRetries = progress.redeliveries() > 0 && rules.backoffsMs() > 0;
            retriesUntilWallMs = hasRetries ? wallMs + rules.backoffsMs() + GRACE_MS : 0;
            retriesEnd = hasRetries ? expiredEnd : 0;
        }
        DelayedJobSearch.Wanted wanted = wanted(partition, rules.scheduling());
        if (wallMs < retriesUntilWallMs) {
            found.accept(start);
        } else if (job != null && job.notBeforeMs() > wanted.dueAfterMs()) {
            found.accept(Math.max(start, job.offset()));
        } else {
            new DelayedJobSearch(partition, wanted, expiredEnd, guard, result -> {
                job = result.job();
                searchedEnd = result.end();
                if (partition.isLeader() && !progress.isRefusal()) report(expiredEnd);
                found.accept(searchedEnd);
            }).from(Math.max(start, searchedEnd));
        }
    }

    private void follow(DeliveryRules now, ShareStateResult progress, long wallMs) {
        long told = progress.isRefusal() ? start : progress.progress().start();
        long next = Math.max(told, partition.log().earliestOffset());
        boolean isCancelled = job != null && job.offset() < next && job.notBeforeMs() > wallMs;
        if (next < start || isCancelled || !now.equals(rules)) {
            job = null;
            searchedEnd = 0;
        }
        if (next < start || !now.equals(rules)) retriesEnd = 0;
        rules = now;
        start = next;
    }

    /// How long a job stays after its time. A size limit protects the disk, so it is exceeded as briefly as can be.
    private static long keptMs(LogSettings settings) {
        return settings.retentionBytes() >= 0 ? GRACE_MS : Math.max(GRACE_MS, settings.retentionMs());
    }

    private void report(long expiredEnd) {
        if (job != null) {
            LOG.warn("{} is kept beyond its retention from offset {} on, because that job of share group {} is due at"
                    + " {}. To free the space earlier, delete the records", partition, job.offset(),
                    Printable.escape(group), Instant.ofEpochMilli(job.notBeforeMs()));
        } else if (searchedEnd < expiredEnd) {
            LOG.warn("Retention of {} waits, because offset {} cannot be read and may be a delayed job of share group"
                    + " {}", partition, searchedEnd, Printable.escape(group));
        } else if (start < expiredEnd) {
            LOG.warn("Offsets {} to {} of {} have expired before share group {} has finished all of them. None is"
                    + " waiting for a time within ten years", start, expiredEnd - 1, partition,
                    Printable.escape(group));
        }
    }
}
