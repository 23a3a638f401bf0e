package moldau.client.engine.consumer;

import java.time.Duration;
import java.util.function.BiConsumer;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.config.ConsumerSettings;
import moldau.client.engine.ConsumerContext;
import moldau.client.engine.ConsumerInbox;
import moldau.client.net.Links;

/// Drives the parts of a consumer while its thread waits for records or for a position.
public final class PollLoop {
    /// The longest single wait. Nothing signals the end of a backoff, so the waiting thread checks at this interval.
    private static final long WAIT_MS_MAX = 50;

    private final ConsumerContext context;
    private final ConsumerParts parts;
    private final Links links;
    private final ConsumerInbox inbox;
    private final RecordFetcher fetching;
    private volatile boolean woken;

    public PollLoop(ConsumerContext context, ConsumerParts parts) {
        this.context = context;
        this.parts = parts;
        this.links = context.links();
        this.inbox = context.inbox();
        this.fetching = parts.fetching();
    }

    /// @param taker receives each record, partition by partition
    /// @return the number of records
    public int poll(Duration timeout, BiConsumer<TopicPartition, Object> taker) {
        long deadlineMs = links.nowMs() + timeout.toMillis();
        int countMax = context.settings().get(ConsumerSettings.MAX_POLL_RECORDS);
        parts.added().look();
        while (true) {
            inbox.runAll();
            // Rebalances are handled first, so that no records of revoked partitions are returned.
            pollCoordinator();
            fetching.beginTheRest();
            int taken = parts.handover().holdsRecordsBack() ? 0 : fetching.take(countMax, taker);
            fetching.ask();
            if (taken > 0 || taker instanceof PositionTaker moves && moves.hasAdvanced()) return taken;
            long leftMs = deadlineMs - links.nowMs();
            if (woken || leftMs <= 0) {
                woken = false;
                return 0;
            }
            long idleNanos = links.nowNanos();
            inbox.await(Math.min(leftMs, WAIT_MS_MAX));
            context.observer().idled(links.nowNanos() - idleNanos);
        }
    }

    private void pollCoordinator() {
        if (context.groupId().isEmpty()) return;
        parts.lastMembership().note();
        parts.commits().tell();
        parts.subscription().look();
        if (!parts.subscription().isBeingMatched()) parts.member().polled();
        parts.handover().goOn();
        parts.handover().commitInTime();
        parts.committedOffsets().ask();
    }

    /// Waits until the partition has a validated position.
    ///
    /// @param beforeWait runs before each wait, and may throw to end the call
    public long position(TopicPartition partition, Duration timeout, Runnable beforeWait) {
        ReadPosition reading = fetching.reading(partition);
        if (reading.isSure()) return reading.position();
        long deadlineMs = links.nowMs() + timeout.toMillis();
        while (true) {
            inbox.runAnswers();
            if (reading.isSure()) return reading.position();
            beforeWait.run();
            fetching.beginTheRest();
            parts.committedOffsets().ask();
            fetching.ask();
            long leftMs = deadlineMs - links.nowMs();
            if (leftMs <= 0) {
                throw new Unreachable("no position for " + partition + " within " + timeout.toMillis() + " ms");
            }
            inbox.await(Math.min(leftMs, WAIT_MS_MAX));
        }
    }

    /// Makes a waiting [#poll], or else the next one, return at once. Callable from any thread.
    public void wakeup() {
        woken = true;
        inbox.nudge();
    }
}
