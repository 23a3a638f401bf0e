package moldau.client.engine.consumer;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import moldau.client.RebalanceListener;
import moldau.client.TopicPartition;
import moldau.client.common.errors.InterruptException;
import moldau.client.common.errors.WakeupException;
import moldau.client.config.ConsumerSettings;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.client.engine.ConsumerContext;
import moldau.client.engine.ConsumerObserver.Timed;
import moldau.client.engine.group.HeldPartitions;
import moldau.client.net.ClientEvent;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Applies the group's assignments: it makes the automatic commit, calls the rebalance listener, and updates the
/// fetcher's partitions. It runs on the consumer's thread.
///
/// An exception from the listener ends the poll, and the next poll resumes the work. Revoked partitions are dropped
/// anyway, unless the listener was woken or interrupted, in which case it gets another chance to commit. No record of a
/// new partition is returned until `onPartitionsAssigned` has succeeded.
public final class PartitionHandover implements HeldPartitions {
    private static final Logger LOG = LoggerFactory.getLogger(PartitionHandover.class);
    /// How long a commit may delay the revocation of partitions.
    public static final long COMMIT_MS_MAX = 5_000;
    private static final long NONE = -1;

    private final ConsumerContext context;
    private final RecordFetcher fetcher;
    private final boolean autoCommits;
    private final Set<TopicPartition> unannounced = new TreeSet<>();
    private final LastPoll lastPoll = new LastPoll();
    private OffsetCommitter committer;
    private RebalanceListener listener = RebalanceListener.NONE;
    /// The assignment that is being applied, or null if none is pending.
    private Set<TopicPartition> target;
    /// The callback that acknowledges the applied assignment to the group, or null once it has run.
    private Runnable taken;
    private boolean hasRevoked;
    private long commitAtMs;
    /// The number of the last automatic commit, and of the last commit that the next generation waits for.
    private long lastAutomatic;
    private long lastAwaited = NONE;
    private long awaitedSinceMs;

    public PartitionHandover(ConsumerContext context, RecordFetcher fetcher) {
        this.context = context;
        this.fetcher = fetcher;
        this.autoCommits = !context.groupId().isEmpty() && context.settings().get(ConsumerSettings.ENABLE_AUTO_COMMIT);
        this.commitAtMs = nowMs() + context.settings().get(ConsumerSettings.AUTO_COMMIT_INTERVAL_MS);
    }

    /// Sets the committer. It cannot be a constructor parameter, because it needs the group member, which needs this
    /// object.
    public void commitBy(OffsetCommitter committer) {
        this.committer = committer;
    }

    boolean commitsByItself() {
        return autoCommits;
    }

    LastPoll lastPoll() {
        return lastPoll;
    }

    public void tell(RebalanceListener listener) {
        this.listener = listener;
    }

    private long nowMs() {
        return context.links().nowMs();
    }

    @Override
    public Set<TopicPartition> owned() {
        return fetcher.assignment();
    }

    @Override
    public void take(Collection<TopicPartition> partitions, Runnable taken) {
        this.target = new TreeSet<>(partitions);
        this.taken = taken;
        context.log().tell(ClientEvent.MEMBERSHIP_CHANGED, "Group " + context.groupId() + " has assigned " + target);
        goOn();
    }

    /// Continues to apply and acknowledge the pending assignment, if there is one.
    public void goOn() {
        if (target != null) approach(target);
        if (target != null || taken == null || hasRevoked && awaitsCommits()) return;
        Runnable telling = taken;
        taken = null;
        hasRevoked = false;
        telling.run();
    }

    private void approach(Set<TopicPartition> aimed) {
        Set<TopicPartition> gone = owned();
        gone.removeAll(aimed);
        hasRevoked |= !gone.isEmpty();
        if (!gone.isEmpty() || unannounced.isEmpty()) commitAndWait(nowMs() + COMMIT_MS_MAX);
        if (!gone.isEmpty()) revoke(gone);
        // The listener may have unsubscribed.
        if (target != aimed) return;
        for (ReadPosition each : fetcher.assign(aimed)) {
            each.resume();
            unannounced.add(each.partition);
        }
        unannounced.retainAll(aimed);
        timed(Timed.PARTITIONS_ASSIGNED, () -> listener.assigned(List.copyOf(unannounced)));
        unannounced.clear();
        if (target == aimed) target = null;
    }

    @Override
    public void giveUp() {
        forgetTarget();
        commitAndWait(nowMs() + COMMIT_MS_MAX);
        giveUpWithoutCommit();
    }

    @Override
    public void keepOnly(Collection<String> topics) {
        Set<String> kept = Set.copyOf(topics);
        if (target != null) target.removeIf(each -> !kept.contains(each.topic()));
        Set<TopicPartition> gone = owned();
        gone.removeIf(each -> kept.contains(each.topic()));
        if (gone.isEmpty()) return;
        commitAndWait(nowMs() + COMMIT_MS_MAX);
        revoke(gone);
    }

    /// Revokes all partitions, and leaves it to the listener whether to commit.
    void giveUpWithoutCommit() {
        forgetTarget();
        Set<TopicPartition> all = owned();
        if (!all.isEmpty()) revoke(all);
    }

    private void revoke(Set<TopicPartition> gone) {
        context.log().tell(ClientEvent.MEMBERSHIP_CHANGED, "Group " + context.groupId() + " revokes " + gone);
        boolean keeps = false;
        try {
            timed(Timed.PARTITIONS_REVOKED, () -> listener.revoked(new TreeSet<>(gone)));
        } catch (WakeupException | InterruptException e) {
            keeps = true;
            throw e;
        } finally {
            if (!keeps) drop(gone);
            lastAwaited = NONE;
        }
    }

    @Override
    public void lose() {
        forgetTarget();
        Set<TopicPartition> all = owned();
        if (all.isEmpty()) return;
        context.log().tell(ClientEvent.MEMBERSHIP_LOST, all, "The consumer is no longer in group " + context.groupId()
                + ", and has lost " + all + ". What it has not committed will be read again");
        try {
            timed(Timed.PARTITIONS_LOST, () -> listener.lost(new TreeSet<>(all)));
        } finally {
            drop(all);
        }
    }

    private void forgetTarget() {
        target = null;
        taken = null;
        hasRevoked = false;
    }

    private void drop(Set<TopicPartition> gone) {
        Set<TopicPartition> kept = owned();
        kept.removeAll(gone);
        fetcher.assign(kept);
        unannounced.removeAll(gone);
    }

    @Override
    public boolean awaitsCommits() {
        if (lastAwaited == NONE) {
            lastAwaited = committer.count();
            awaitedSinceMs = nowMs();
        }
        if (holdsRecordsBack()) return true;
        lastAwaited = NONE;
        return false;
    }

    /// While commits are awaited no records are handed out, since they would lead to more commits.
    public boolean holdsRecordsBack() {
        return lastAwaited != NONE && nowMs() < awaitedUntilMs() && !committer.areDone(lastAwaited);
    }

    /// Each commit waits for the coordinator's disk, so a long row of them takes its time. The wait goes on while they
    /// are taken, but leaves the member half of the time that the group gives it for a rebalance.
    private long awaitedUntilMs() {
        long longestMs = Math.max(COMMIT_MS_MAX, context.settings().get(ConsumerSettings.MAX_POLL_INTERVAL_MS) / 2);
        return Math.min(awaitedSinceMs + longestMs, Math.max(awaitedSinceMs, committer.lastTakenMs()) + COMMIT_MS_MAX);
    }

    private void timed(Timed what, Runnable call) {
        long begunMs = nowMs();
        call.run();
        context.observer().took(what, nowMs() - begunMs);
    }

    /// Commits the positions of earlier polls asynchronously, if auto-commit is on and its interval has passed.
    public void commitInTime() {
        if (!autoCommits || nowMs() < commitAtMs || !committer.areDone(lastAutomatic)) return;
        commitAtMs = nowMs() + context.settings().get(ConsumerSettings.AUTO_COMMIT_INTERVAL_MS);
        lastAutomatic = committer.count() + 1;
        committer.commitLater(fetcher.positions(), this::noteFailure);
    }

    /// Commits what the program has finished, and waits, if auto-commit is on.
    void commitAndWait(long deadlineMs) {
        if (!autoCommits || owned().isEmpty()) return;
        Map<TopicPartition, OffsetAndMetadata> positions = fetcher.positions();
        Map<TopicPartition, OffsetAndMetadata> finished = lastPoll.finished(positions);
        finished.forEach((partition, next) -> {
            if (next.offset() >= positions.get(partition).offset()) return;
            context.log().tell(ClientEvent.POSITION_SET, "Group " + context.groupId() + " will read " + partition
                    + " again from offset " + next.offset() + ", because no iterator has moved past that record");
        });
        noteFailure(committer.tryToCommit(finished, deadlineMs, () -> { }));
    }

    /// Logs a failed automatic commit. It is not thrown, because auto-commit allows records to be read twice.
    private void noteFailure(RuntimeException why) {
        if (why == null) return;
        LOG.warn("An automatic offset commit of group {} failed: {}", context.groupId(), why.getMessage());
    }
}
