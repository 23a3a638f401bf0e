package moldau.replay;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.Receipt;
import moldau.client.TopicPartition;

/// The records of a replay's batch that share one [JournalEntry], and what becomes of them.
final class BatchPart {
    private final List<Outgoing> outgoing = new ArrayList<>();
    private final RecordRuns sources = new RecordRuns();
    private final Set<TopicPartition> targets = new HashSet<>();
    /// The records that have no result yet, and that may still be handed to the producer.
    private final AtomicInteger unanswered = new AtomicInteger();
    private final CompletableFuture<Void> answered = new CompletableFuture<>();
    private volatile boolean hasFailure;
    private int handedOver;
    private long heapBytes;

    private final class Outgoing implements Receipt {
        private final Event event;
        /// Null unless the record has failed.
        private RuntimeException failure;

        Outgoing(Event event) {
            this.event = event;
        }

        @Override
        public void written(TopicPartition partition, long offset, long timestampMs) {
            countAnswers(1);
        }

        @Override
        public void refused(RuntimeException why) {
            failure = why;
            hasFailure = true;
            countAnswers(1);
        }
    }

    void add(ReplayRecord record, Event event) {
        Event last = outgoing.isEmpty() ? null : outgoing.getLast().event;
        if (last == null || last.partition() != event.partition() || !last.topic().equals(event.topic())) {
            targets.add(new TopicPartition(event.topic(), event.partition()));
        }
        outgoing.add(new Outgoing(event));
        sources.add(record.sentTo(event.topic()));
        heapBytes += ReplayRecord.heapBytes(record.content());
    }

    boolean isFull() {
        return outgoing.size() == JournalEntry.RECORDS_MAX || heapBytes >= Replay.BATCH_BYTES;
    }

    long heapBytes() {
        return heapBytes;
    }

    Set<TopicPartition> targets() {
        return targets;
    }

    /// @param ends has the end offset of each of the [#targets], and perhaps of others
    JournalEntry claim(Map<TopicPartition, Long> ends) {
        var own = new HashMap<TopicPartition, Long>();
        for (TopicPartition each : targets) own.put(each, ends.get(each));
        return new JournalEntry(sources, own);
    }

    /// Hands the records to the producer, but none after the deadline of the wall clock.
    void send(Producer producer, long deadlineMs) {
        unanswered.set(outgoing.size());
        while (!isHandedOver() && System.currentTimeMillis() <= deadlineMs) {
            Outgoing next = outgoing.get(handedOver++);
            producer.send(next.event, next);
        }
        countAnswers(outgoing.size() - handedOver);
    }

    boolean isHandedOver() {
        return handedOver == outgoing.size();
    }

    private void countAnswers(int count) {
        if (unanswered.addAndGet(-count) == 0) answered.complete(null);
    }

    /// Waits for the results of [#send].
    void awaitAnswers() {
        answered.join();
    }

    /// Waits for the results of [#send], and returns the records that were written.
    ///
    /// @param failures is told each record that has failed, and why
    RecordRuns awaitWritten(BiConsumer<RecordSet.Member, RuntimeException> failures) {
        awaitAnswers();
        if (isHandedOver() && !hasFailure) return sources;
        var written = new RecordRuns();
        List<RecordSet.Member> all = sources.members();
        for (int i = 0; i < handedOver; i++) {
            if (outgoing.get(i).failure instanceof RuntimeException why) failures.accept(all.get(i), why);
            else written.add(all.get(i));
        }
        return written;
    }
}
