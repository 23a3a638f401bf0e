package moldau.replay;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.wire.Errors;

/// Sends records in batches, each between its claim and its confirmation in the [ReplayJournal].
///
/// Those two cost several requests, so batches grow while the cluster takes them quickly. Over a slow link or under a
/// quota they stay small enough to be written before their claim expires.
final class ReplaySender {
    /// A batch that took less than this lets the next be twice as large, and a slower one halves it.
    private static final Duration QUICK = ReplayJournal.SENDING_MAX.dividedBy(10);

    final ReplayTally tally = new ReplayTally();

    private final ClusterAdmin admin;
    private final Producer producer;
    private final ReplayJournal journal;
    private final long batchBytesMax;
    private final List<BatchPart> batch = new ArrayList<>();
    /// How many parts a batch may have now.
    private int partsMax = 1;
    private long batchBytes;
    private long sent;

    /// @param batchBytesMax how much heap the records of a batch may take
    ReplaySender(ClusterAdmin admin, Producer producer, ReplayJournal journal, long batchBytesMax) {
        this.admin = admin;
        this.producer = producer;
        this.journal = journal;
        this.batchBytesMax = batchBytesMax;
    }

    /// Returns how many records the brokers have acknowledged.
    long sent() {
        return sent;
    }

    void add(ReplayRecord record, Event event) {
        if (batch.isEmpty() || batch.getLast().isFull()) batch.add(new BatchPart());
        batch.getLast().add(record.sentTo(event.topic()), event);
        batchBytes += ReplayRecord.heapBytes(record.content());
        boolean isFull = batch.size() == partsMax && batch.getLast().isFull()
                || batchBytes >= Math.min(batchBytesMax, (long) partsMax * Replay.BATCH_BYTES);
        if (isFull) flush();
    }

    void flush() {
        if (batch.isEmpty()) return;
        var targets = new HashSet<TopicPartition>();
        for (BatchPart each : batch) targets.addAll(each.targets());
        Map<TopicPartition, Long> ends = admin.offsets().at(targets, AdminOffsets.LATEST);
        // The wall clock also counts the time for which this machine was asleep.
        long beganMs = System.currentTimeMillis();
        List<String> keys = journal.claim(producer, batch.stream().map(each -> each.claim(ends)).toList());
        for (BatchPart each : batch) each.send(producer, beganMs + ReplayJournal.SENDING_MAX.toMillis());
        producer.sendNow();
        confirm(keys);
        if (!batch.stream().allMatch(BatchPart::isHandedOver)) {
            throw new ReplayFailure("The cluster took too long to accept a batch.");
        }
        if (System.currentTimeMillis() - beganMs >= QUICK.toMillis()) partsMax = Math.max(1, partsMax / 2);
        else if (batchBytes < batchBytesMax) partsMax *= 2;
        batch.clear();
        batchBytes = 0;
    }

    private void confirm(List<String> keys) {
        var entries = new ArrayList<JournalEntry>();
        var failures = new ArrayList<RuntimeException>();
        for (BatchPart each : batch) {
            RecordRuns written = each.awaitWritten((record, failure) -> {
                if (isTooLarge(failure)) tally.add(ReplayTally.Remark.TOO_LARGE, record.partition(), record.offset());
                else failures.add(failure);
            });
            sent += written.count();
            entries.add(JournalEntry.sent(written));
        }
        // Confirm only if every failure was a definite rejection. Otherwise a record may have been written, and the
        // next replay resolves the claim.
        if (failures.stream().allMatch(ReplaySender::isRejection)) journal.write(producer, keys, entries);
        if (!failures.isEmpty()) throw failures.getFirst();
    }

    private static boolean isTooLarge(Throwable failure) {
        return failure instanceof Refused e
                && (e.code() == Errors.MESSAGE_TOO_LARGE || e.code() == Errors.RECORD_LIST_TOO_LARGE);
    }

    private static boolean isRejection(Throwable failure) {
        return failure instanceof Refused e && (e.code() == Errors.TOPIC_AUTHORIZATION_FAILED
                || e.code() == Errors.INVALID_RECORD || e.code() == Errors.INVALID_TIMESTAMP);
    }
}
