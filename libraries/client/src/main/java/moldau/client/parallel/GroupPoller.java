package moldau.client.parallel;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import moldau.client.TopicPartition;
import moldau.client.common.errors.OffsetMetadataTooLarge;
import moldau.client.common.errors.RebalanceInProgressException;
import moldau.client.common.errors.RetriableException;
import moldau.client.consumer.CommitFailedException;
import moldau.client.consumer.Consumer;
import moldau.client.consumer.ConsumerRebalanceListener;
import moldau.client.consumer.ConsumerRecord;
import moldau.client.consumer.ConsumerRecords;
import moldau.client.consumer.OffsetAndMetadata;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The one thread that uses the consumer: it polls, pauses, commits, and hands partitions over. It goes on polling
/// however long handlers take, so the member stays in its group.
final class GroupPoller implements Runnable, ConsumerRebalanceListener {
    private static final Logger LOG = LoggerFactory.getLogger(GroupPoller.class);
    /// The poll timeout while records are held. It is short, because neither an expired retry delay nor freed buffer
    /// space ends a poll.
    private static final Duration BUSY_POLL = Duration.ofMillis(10);
    private static final Duration IDLE_POLL = Duration.ofMillis(100);
    /// The timeout of blocking calls to the coordinator, during which nothing is polled.
    private static final Duration COORDINATOR_TIMEOUT = Duration.ofSeconds(10);

    private final Consumer<byte[], byte[]> consumer;
    private final HandlerThreads handlers;
    private final Duration commitInterval;
    private final Duration drainTimeout;
    /// The newly assigned partitions, which stay paused until their committed offsets have been fetched.
    private final Set<TopicPartition> unknown = new HashSet<>();
    /// The offsets of the latest commits, including one in flight, so that unchanged offsets are not committed again.
    private final Map<TopicPartition, OffsetAndMetadata> sent = new HashMap<>();
    private boolean isCommitting;
    private long commitAtMs = HandlerThreads.nowMs();

    GroupPoller(
            Consumer<byte[], byte[]> consumer, HandlerThreads handlers, Duration commitInterval,
                    Duration drainTimeout) {
        this.consumer = consumer;
        this.handlers = handlers;
        this.commitInterval = commitInterval;
        this.drainTimeout = drainTimeout;
    }

    @Override
    public void run() {
        // These are allocated in advance, so that the shutdown also works after an OutOfMemoryError.
        Runnable handOver = () -> onPartitionsRevoked(handlers.ask(WorkSchedule::assignment));
        Runnable close = consumer::close;
        orFail(this::pollUntilStopped);
        orFail(handOver);
        orFail(close);
    }

    private void pollUntilStopped() {
        while (!handlers.isStopping()) {
            learnWhatIsDone();
            pauseWhatIsFull();
            poll();
            commitInTime();
        }
    }

    private void orFail(Runnable step) {
        try {
            step.run();
        } catch (Throwable e) {
            handlers.fail(e);
        }
    }

    private void learnWhatIsDone() {
        if (unknown.isEmpty()) return;
        try {
            Map<TopicPartition, OffsetAndMetadata> committed = consumer.committed(unknown, COORDINATOR_TIMEOUT);
            handlers.tell(schedule -> unknown.forEach(each -> schedule.assign(each, committed.get(each))));
            unknown.clear();
        } catch (RetriableException e) {
            LOG.warn("The committed offsets of {} are not known yet, so these partitions wait: {}", unknown,
                    e.getMessage());
        }
    }

    private void pauseWhatIsFull() {
        var wanted = new HashSet<>(handlers.ask(WorkSchedule::toPause));
        wanted.addAll(unknown);
        var paused = new HashSet<>(consumer.paused());
        if (paused.equals(wanted)) return;
        paused.removeAll(wanted);
        consumer.resume(paused);
        consumer.pause(wanted);
    }

    private void poll() {
        boolean isIdle = handlers.ask(WorkSchedule::isIdle) && consumer.paused().isEmpty();
        ConsumerRecords<byte[], byte[]> records = consumer.poll(isIdle ? IDLE_POLL : BUSY_POLL);
        for (TopicPartition each : records.partitions()) pass(each, records.records(each), -1);
        passPositions();
        handlers.tell(schedule -> records.nextOffsets().forEach(schedule::learnEpoch));
        handlers.startWhatMay();
    }

    /// Positions move without records too. One that `auto.offset.reset=latest` has given must be committed, or the next
    /// owner would begin at a later end and skip what lies between.
    private void passPositions() {
        var owned = new HashSet<>(consumer.assignment());
        owned.retainAll(handlers.ask(WorkSchedule::assignment));
        for (TopicPartition each : owned) {
            try {
                pass(each, List.of(), consumer.position(each, Duration.ZERO));
            } catch (RetriableException _) {
                // The position is not known yet, and is read again after the next poll.
            }
        }
    }

    private void pass(TopicPartition partition, List<ConsumerRecord<byte[], byte[]>> records, long next) {
        handlers.ask(schedule -> schedule.add(partition, records, next))
                .ifPresent(offset -> consumer.seek(partition, offset));
    }

    private void commitInTime() {
        if (isCommitting || HandlerThreads.nowMs() < commitAtMs) return;
        commitAtMs = HandlerThreads.nowMs() + commitInterval.toMillis();
        Map<TopicPartition, OffsetAndMetadata> news =
                handlers.ask(schedule -> schedule.toCommit(schedule.assignment()));
        news.entrySet().removeIf(each -> each.getValue().equals(sent.get(each.getKey())));
        if (news.isEmpty()) return;
        sent.putAll(news);
        isCommitting = true;
        consumer.commitAsync(news, (_, failure) -> {
            isCommitting = false;
            if (failure == null) return;
            sent.clear();
            if (failure instanceof OffsetMetadataTooLarge && shorten(news)) return;
            if (passes(failure)) LOG.info("An offset commit failed; the next commit will include its offsets: {}",
                    failure.toString());
            else handlers.fail(failure);
        });
    }

    private static boolean passes(Exception failure) {
        return failure instanceof RetriableException || failure instanceof RebalanceInProgressException
                || failure instanceof CommitFailedException;
    }

    /// Lowers the size limit of commit metadata, and returns false if the rejected commit had no metadata.
    private boolean shorten(Map<TopicPartition, OffsetAndMetadata> refused) {
        int chars = refused.values().stream().mapToInt(each -> each.metadata().length()).max().orElse(0);
        int limit = handlers.ask(schedule -> schedule.metadataRefused(chars));
        LOG.warn("The broker rejects commits with {} characters of metadata. With a limit of {} from now on, fewer"
                + " records are processed at once. To avoid this, set the broker's offset.metadata.max.bytes to {}.",
                chars, limit,
                WorkSchedule.METADATA_CHARS_MAX);
        return chars > 0;
    }

    @Override
    public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
        unknown.addAll(partitions);
        consumer.pause(partitions);
    }

    @Override
    public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
        try {
            handlers.drain(partitions, drainTimeout);
            commitForTheLastTime(partitions);
        } finally {
            onPartitionsLost(partitions);
        }
    }

    private void commitForTheLastTime(Collection<TopicPartition> partitions) {
        while (true) {
            Map<TopicPartition, OffsetAndMetadata> last = handlers.ask(schedule -> schedule.toCommit(partitions));
            try {
                if (!last.isEmpty()) consumer.commitSync(last, COORDINATOR_TIMEOUT);
                return;
            } catch (OffsetMetadataTooLarge e) {
                if (!shorten(last)) throw e;
            } catch (RuntimeException e) {
                if (!passes(e)) throw e;
                LOG.warn("The final commit of {} failed, so records processed since the previous commit will be"
                        + " processed again: {}", partitions, e.toString());
                return;
            }
        }
    }

    @Override
    public void onPartitionsLost(Collection<TopicPartition> partitions) {
        Set<TopicPartition> gone = Set.copyOf(partitions);
        handlers.drop(gone);
        unknown.removeAll(gone);
        sent.keySet().removeAll(gone);
    }
}
