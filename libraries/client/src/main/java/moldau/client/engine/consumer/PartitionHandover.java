package moldau.client.engine.consumer;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import moldau.client.RebalanceListener;
import moldau.client.TopicPartition;
import moldau.client.common.errors.InterruptException;
import moldau.client.common.errors.WakeupException;
import moldau.client.config.ConsumerSettings;
import moldau.client.engine.ConsumerContext;
import moldau.client.engine.ConsumerObserver.Timed;
import moldau.client.engine.group.HeldPartitions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Does what the group decides: commits if the consumer does that by itself, tells the program's listener, and has
/// the fetcher read other partitions. On the consumer's thread.
///
/// Whatever the listener throws ends the poll, and the next one goes on from there. Partitions that were to be given
/// up are gone all the same, unless the listener was only woken or interrupted: then it gets another chance to commit.
/// No record of a new partition is handed out until the listener has heard of it without failing.
public final class PartitionHandover implements HeldPartitions {
    private static final Logger LOG = LoggerFactory.getLogger(PartitionHandover.class);
    /// How long giving partitions up may be held up by a commit.
    public static final long COMMIT_MS_MAX = 5_000;
    private static final long NONE = -1;

    private final ConsumerContext context;
    private final RecordFetcher fetcher;
    private final boolean autoCommits;
    private final Set<TopicPartition> unannounced = new TreeSet<>();
    private OffsetCommitter committer;
    private RebalanceListener listener = RebalanceListener.NONE;
    /// What is to be read; null when that is so.
    private Set<TopicPartition> target;
    /// Tells the group that the target is read; null when it has been told.
    private Runnable taken;
    private boolean hasRevoked;
    private long commitAtMs;
    /// The number of the last automatic commit, and of the last commit that the next generation waits for.
    private long lastAutomatic;
    private long lastAwaited = NONE;
    private long awaitedUntilMs;

    public PartitionHandover(ConsumerContext context, RecordFetcher fetcher) {
        this.context = context;
        this.fetcher = fetcher;
        this.autoCommits = !context.groupId().isEmpty() && context.settings().get(ConsumerSettings.ENABLE_AUTO_COMMIT);
        this.commitAtMs = nowMs() + context.settings().get(ConsumerSettings.AUTO_COMMIT_INTERVAL_MS);
    }

    /// The committer needs the member, and that needs this; so it is given after both are made.
    public void commitBy(OffsetCommitter committer) {
        this.committer = committer;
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
        goOn();
    }

    /// Takes what is to be taken, if anything is left of that.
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
            awaitedUntilMs = nowMs() + COMMIT_MS_MAX;
        }
        if (holdsRecordsBack()) return true;
        lastAwaited = NONE;
        return false;
    }

    /// While commits are awaited no records are handed out, since they would lead to more commits.
    public boolean holdsRecordsBack() {
        return lastAwaited != NONE && nowMs() < awaitedUntilMs && !committer.areDone(lastAwaited);
    }

    private void timed(Timed what, Runnable call) {
        long begunMs = nowMs();
        call.run();
        context.observer().took(what, nowMs() - begunMs);
    }

    /// If the consumer commits by itself and it is time: what was returned by the polls before counts as done.
    public void commitInTime() {
        if (!autoCommits || nowMs() < commitAtMs || !committer.areDone(lastAutomatic)) return;
        commitAtMs = nowMs() + context.settings().get(ConsumerSettings.AUTO_COMMIT_INTERVAL_MS);
        lastAutomatic = committer.count() + 1;
        committer.commitLater(fetcher.positions(), this::noteFailure);
    }

    /// If the consumer commits by itself, does so now.
    void commitAndWait(long deadlineMs) {
        if (!autoCommits || owned().isEmpty()) return;
        noteFailure(committer.tryToCommit(fetcher.positions(), deadlineMs, () -> { }));
    }

    /// Records may be read twice: that is what committing by itself promises.
    private void noteFailure(RuntimeException why) {
        if (why == null) return;
        LOG.warn("An automatic offset commit of group {} failed: {}", context.groupId(), why.getMessage());
    }
}
