package moldau.replay;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.Refused;
import moldau.client.Sent;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.wire.Errors;

/// Sends records in batches, each between its claim and its confirmation in the [ReplayJournal].
final class ReplaySender {
    static final int BATCH_BYTES = 1 << 20;

    final ReplayTally tally = new ReplayTally();

    private final ClusterAdmin admin;
    private final Producer producer;
    private final ReplayJournal journal;
    private final Map<RecordSet.Member, Event> batch = new LinkedHashMap<>();
    private long batchBytes;
    private long sent;

    ReplaySender(ClusterAdmin admin, Producer producer, ReplayJournal journal) {
        this.admin = admin;
        this.producer = producer;
        this.journal = journal;
    }

    /// Returns how many records the brokers have acknowledged.
    long sent() {
        return sent;
    }

    void add(ReplayRecord record, Event event) {
        batch.put(record.sentTo(event.topic()), event);
        batchBytes += ReplayRecord.heapBytes(record.content());
        if (batch.size() == JournalEntry.RECORDS_MAX || batchBytes >= BATCH_BYTES) flush();
    }

    void flush() {
        if (batch.isEmpty()) return;
        var targets = new HashSet<TopicPartition>();
        for (Event each : batch.values()) targets.add(new TopicPartition(each.topic(), each.partition()));
        var claim = new JournalEntry(List.copyOf(batch.keySet()), admin.offsets().at(targets, AdminOffsets.LATEST));
        // The wall clock also counts the time for which this machine was asleep.
        long deadlineMs = System.currentTimeMillis() + ReplayJournal.SENDING_MAX.toMillis();
        String key = journal.claim(producer, claim);
        var results = new LinkedHashMap<RecordSet.Member, CompletableFuture<Sent>>();
        for (var each : batch.entrySet()) {
            if (System.currentTimeMillis() > deadlineMs) break;
            results.put(each.getKey(), producer.send(each.getValue()));
        }
        producer.sendNow();
        confirm(key, results);
        if (results.size() < batch.size()) throw new ReplayFailure("The cluster took too long to accept a batch.");
        batch.clear();
        batchBytes = 0;
    }

    private void confirm(String key, Map<RecordSet.Member, CompletableFuture<Sent>> results) {
        var written = new ArrayList<RecordSet.Member>();
        var failures = new ArrayList<Throwable>();
        results.forEach((record, result) -> {
            Throwable failure = result.handle((_, thrown) -> thrown).join();
            if (failure == null) written.add(record);
            else if (isTooLarge(failure)) tally.add(ReplayTally.Remark.TOO_LARGE, record.partition(), record.offset());
            else failures.add(failure);
        });
        sent += written.size();
        // Confirm only if every failure was a definite rejection. Otherwise a record may have been written, and the
        // next replay resolves the claim.
        if (failures.stream().allMatch(ReplaySender::isRejection)) journal.confirm(producer, key, written);
        if (failures.isEmpty()) return;
        throw failures.getFirst() instanceof RuntimeException e ? e : new CompletionException(failures.getFirst());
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
