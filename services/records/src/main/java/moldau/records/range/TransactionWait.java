package moldau.records.range;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.consumer.PlainConsumer;
import moldau.client.engine.stored.StoredBatches;
import moldau.wire.Uuid;
import moldau.wire.batch.Batch;
import moldau.wire.batch.ControlType;
import moldau.wire.batch.Records;

/// Decides what a read to the current end does at an open transaction, which hides everything behind its first record.
///
/// | the transaction | the read |
/// |---|---|
/// | ends | goes on |
/// | hides no committed record | is whole, and ends there |
/// | hides committed records | waits for a while, and then fails |
public final class TransactionWait {
    /// A producer hears that its commit has succeeded a moment before the partitions do.
    private static final long MARKER_MS = 2_000;

    private final PlainConsumer consumer;
    private final ClusterAdmin admin;
    private final long waitMsMax;
    private final Consumer<String> notice;
    private final Map<TopicPartition, Stop> stops = new HashMap<>();

    /// @param offset the transaction's first
    private record Stop(long offset, long sinceMs, boolean hidesCommitted) {}

    /// @param notice is told what is waited for, and which uncommitted records are left out
    public TransactionWait(PlainConsumer consumer, ClusterAdmin admin, long waitMsMax, Consumer<String> notice) {
        this.consumer = consumer;
        this.admin = admin;
        this.waitMsMax = waitMsMax;
        this.notice = notice;
    }

    /// Begins the wait in all these partitions at once, for a caller that reads one after the other.
    public void beginIn(Collection<TopicPartition> partitions) {
        long nowMs = admin.links().nowMs();
        consumer.endOffsets(partitions).forEach((each, stable) -> stops.put(each, new Stop(stable, nowMs, false)));
    }

    /// Looks at the partitions in which the consumer has not come to its end, after a poll without records.
    ///
    /// @param ends none above its high watermark; one is lowered if nothing committed is left before it
    /// @throws Failure if committed records have stayed hidden for too long
    public void check(Map<TopicPartition, Long> ends) {
        List<TopicPartition> unfinished = consumer.assignment().stream()
                .filter(each -> consumer.position(each) < ends.getOrDefault(each, 0L)).toList();
        if (unfinished.isEmpty()) return;
        consumer.endOffsets(unfinished).forEach((each, stable) -> {
            if (consumer.position(each) >= stable && isWholeAt(each, stable, ends.get(each))) {
                ends.put(each, consumer.position(each));
            }
        });
    }

    private boolean isWholeAt(TopicPartition partition, long stable, long end) {
        long nowMs = admin.links().nowMs();
        Stop stop = stops.compute(partition,
                (_, last) -> last != null && last.offset == stable ? last : new Stop(stable, nowMs, false));
        long waitedMs = nowMs - stop.sinceMs;
        if (waitedMs < MARKER_MS) return false;
        if (stop.hidesCommitted) {
            if (waitedMs >= waitMsMax) throw failure(partition, stable, waitedMs);
            return false;
        }
        long position = consumer.position(partition);
        if (!hasCommitted(partition, position, end)) {
            notice.accept(partition + ": offsets " + position + " to " + (end - 1)
                    + " are left out, because their transactions are open or aborted");
            return true;
        }
        notice.accept(partition + ": waiting for the open transaction at offset " + stable
                + ", which hides committed records");
        stops.put(partition, new Stop(stable, stop.sinceMs, true));
        return false;
    }

    /// Whether a record in `[from, end)` is committed. Its transaction's marker may lie beyond that range.
    private boolean hasCommitted(TopicPartition partition, long from, long end) {
        long written = admin.offsets().at(List.of(partition), AdminOffsets.LATEST).get(partition);
        Supplier<Batch> batches = new StoredBatches(admin, partition, Uuid.ZERO).between(from, written);
        var undecided = new HashSet<Long>();
        try (var records = new Records()) {
            for (Batch batch = batches.get(); batch != null; batch = batches.get()) {
                if (batch.isControl()) {
                    if (undecided.remove(batch.producerId()) && isCommit(batch, records)) return true;
                } else if (batch.baseOffset() < end) {
                    if (!batch.isTransactional()) return true;
                    undecided.add(batch.producerId());
                }
            }
        }
        return false;
    }

    private static boolean isCommit(Batch marker, Records records) {
        records.over(marker);
        return records.next() && ControlType.of(records.key()) == ControlType.COMMIT;
    }

    private static Failure failure(TopicPartition partition, long stable, long waitedMs) {
        return Failure.of(Exit.FAILED, "M-2043 OPEN_TRANSACTION", "the output lacks committed records of " + partition
                        + ": they lie behind the transaction at offset " + stable + ", which is still open after "
                        + waitedMs / 1_000 + " s")
                .hint("to see whose it is", "moldau topic describe " + partition.topic())
                .hint("to wait longer", "-X default.api.timeout.ms=900000")
                .hint("to read uncommitted records too", "-X isolation.level=read_uncommitted");
    }
}
