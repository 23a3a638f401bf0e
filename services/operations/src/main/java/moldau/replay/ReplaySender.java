package moldau.replay;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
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
/// quota, the parts of a batch that could not be written before their claim expires are claimed again with the next.
final class ReplaySender {
    /// A batch that took less than this lets the next be twice as large, and a slower one halves it.
    private static final Duration QUICK = ReplayJournal.SENDING_MAX.dividedBy(10);
    /// After this time, a batch leaves its other parts to the next.
    private static final Duration LATE = ReplayJournal.SENDING_MAX.dividedBy(4);

    final ReplayTally tally = new ReplayTally();

    private final ClusterAdmin admin;
    private final Producer producer;
    private final ReplayJournal journal;
    private final long batchBytesMax;
    /// The parts that are not sent yet, in their order.
    private final List<BatchPart> waiting = new ArrayList<>();
    /// How many parts a batch may have now.
    private int partsMax = 1;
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
        if (waiting.isEmpty() || waiting.getLast().isFull()) waiting.add(new BatchPart());
        waiting.getLast().add(record, event);
        if (!waiting.getLast().isFull()) return;
        // The next part must fit too, and is taken to be as large as this one.
        if (waiting.size() >= partsMax || heapBytes(waiting) + waiting.getLast().heapBytes() > batchBytesMax) {
            sendBatch();
        }
    }

    /// Sends the records that still wait, but only one more batch of them if the replay is stopped.
    void flush(BooleanSupplier isStopped) {
        while (!waiting.isEmpty()) {
            sendBatch();
            if (isStopped.getAsBoolean()) return;
        }
    }

    private void sendBatch() {
        List<BatchPart> batch = List.copyOf(waiting.subList(0, Math.min(partsMax, waiting.size())));
        var targets = new HashSet<TopicPartition>();
        for (BatchPart each : batch) targets.addAll(each.targets());
        Map<TopicPartition, Long> ends = admin.offsets().at(targets, AdminOffsets.LATEST);
        // The wall clock also counts the time for which this machine was asleep.
        long beganMs = System.currentTimeMillis();
        List<String> keys = journal.claim(producer, batch.stream().map(each -> each.claim(ends)).toList());
        List<BatchPart> begun = sendInPortions(batch, beganMs);
        confirm(keys, begun);
        if (!begun.stream().allMatch(BatchPart::isHandedOver)) {
            throw new ReplayFailure("The cluster took too long to accept a batch.");
        }
        waiting.subList(0, begun.size()).clear();
        if (System.currentTimeMillis() - beganMs >= QUICK.toMillis()) partsMax = Math.max(1, partsMax / 2);
        else if (batch.size() == partsMax) partsMax *= 2;
    }

    /// A quota lets a burst pass before it slows a client down, so the speed so far says little about the next records.
    /// Each portion is therefore awaited, and is small enough to be written slowly within the producer's timeout.
    ///
    /// @return the first parts of the batch, for which there was time
    private List<BatchPart> sendInPortions(List<BatchPart> batch, long beganMs) {
        int next = 0;
        do {
            List<BatchPart> portion = firstPortion(batch.subList(next, batch.size()));
            for (BatchPart each : portion) each.send(producer, beganMs + ReplayJournal.SENDING_MAX.toMillis());
            producer.sendNow();
            portion.forEach(BatchPart::awaitAnswers);
            next += portion.size();
        } while (next < batch.size() && System.currentTimeMillis() - beganMs < LATE.toMillis());
        return batch.subList(0, next);
    }

    private static List<BatchPart> firstPortion(List<BatchPart> parts) {
        int count = 1;
        while (count < parts.size() && heapBytes(parts.subList(0, count + 1)) <= Replay.BATCH_BYTES) count++;
        return parts.subList(0, count);
    }

    private static long heapBytes(List<BatchPart> parts) {
        return parts.stream().mapToLong(BatchPart::heapBytes).sum();
    }

    /// @param begun the parts of the first keys. The claims of the other keys are given up.
    private void confirm(List<String> keys, List<BatchPart> begun) {
        var entries = new ArrayList<JournalEntry>();
        var failures = new ArrayList<RuntimeException>();
        for (BatchPart each : begun) {
            RecordRuns written = each.awaitWritten((record, failure) -> {
                if (isTooLarge(failure)) tally.add(ReplayTally.Remark.TOO_LARGE, record.partition(), record.offset());
                else failures.add(failure);
            });
            sent += written.count();
            entries.add(JournalEntry.sent(written));
        }
        while (entries.size() < keys.size()) entries.add(JournalEntry.sent(new RecordRuns()));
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
