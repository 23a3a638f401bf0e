package moldau.streams.engine.clients;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import moldau.client.RebalanceListener;
import moldau.client.TopicPartition;
import moldau.client.common.Metric;
import moldau.client.common.MetricName;
import moldau.client.consumer.CloseOptions;
import moldau.client.consumer.Consumer;
import moldau.client.consumer.ConsumerGroupMetadata;
import moldau.client.consumer.ConsumerRebalanceListener;
import moldau.client.consumer.ConsumerRecord;
import moldau.client.consumer.ConsumerRecords;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.client.consumer.OffsetAndTimestamp;
import moldau.client.engine.TracingAgent;
import moldau.client.engine.group.Assignor;

/// A [TaskConsumer] backed by a Kafka `Consumer` from the application's `KafkaClientSupplier`.
///
/// @param assignor the holder through which the consumer's [SuppliedAssignor] reaches the thread's assignor
/// @param polledUpTo the positions that polls have reported, because no other call tells their leader epochs
record SuppliedTaskConsumer(Consumer<byte[], byte[]> consumer, AtomicReference<Assignor> assignor,
        Map<TopicPartition, OffsetAndMetadata> polledUpTo) implements TaskConsumer {
    SuppliedTaskConsumer(Consumer<byte[], byte[]> consumer, AtomicReference<Assignor> assignor) {
        this(consumer, assignor, new HashMap<>());
    }

    private record Forwarder(RebalanceListener listener) implements ConsumerRebalanceListener {
        @Override
        public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
            listener.revoked(partitions);
        }

        @Override
        public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
            listener.assigned(partitions);
        }

        @Override
        public void onPartitionsLost(Collection<TopicPartition> partitions) {
            listener.lost(partitions);
        }
    }

    @Override
    public void subscribe(Inputs inputs, RebalanceListener listener, Assignor ours) {
        assignor.set(ours);
        if (inputs.pattern() == null) consumer.subscribe(inputs.topics().get(), new Forwarder(listener));
        else consumer.subscribe(inputs.pattern(), new Forwarder(listener));
    }

    @Override
    public void rejoin() {
        consumer.enforceRebalance();
    }

    @Override
    public boolean isSettled() {
        // Kafka's Consumer interface does not reveal a rebalance in progress. The commit fails instead.
        return true;
    }

    @Override
    public boolean mayCommit() {
        return true;
    }

    @Override
    public ConsumerGroupMetadata membership() {
        return consumer.groupMetadata();
    }

    @Override
    public void assign(Collection<TopicPartition> partitions) {
        consumer.assign(List.copyOf(partitions));
    }

    @Override
    public Set<TopicPartition> assignment() {
        return consumer.assignment();
    }

    @Override
    public List<PolledRecords> poll(Duration timeout) {
        ConsumerRecords<byte[], byte[]> came = consumer.poll(timeout);
        polledUpTo.putAll(came.nextOffsets());
        List<PolledRecords> all = new ArrayList<>();
        for (TopicPartition each : came.partitions()) {
            List<ConsumerRecord<byte[], byte[]>> records = came.records(each);
            if (!records.isEmpty()) all.add(new PolledRecords(each, taken(records)));
        }
        return all;
    }

    /// A tracing interceptor makes a span for each record that an iterator returns, so we iterate exactly once. The
    /// agent does the same, but it also traces the processing of the record, and would count the record twice.
    private static <R> List<R> taken(List<R> polled) {
        if (TracingAgent.IS_PRESENT) return List.copyOf(polled);
        List<R> all = new ArrayList<>(polled.size());
        for (R each : polled) all.add(each);
        return all;
    }

    @Override
    public void seek(TopicPartition partition, long offset) {
        consumer.seek(partition, offset);
    }

    @Override
    public void seek(TopicPartition partition, OffsetAndMetadata next) {
        polledUpTo.remove(partition);
        consumer.seek(partition, next);
    }

    @Override
    public OffsetAndMetadata next(TopicPartition partition) {
        return polledUpTo.get(partition);
    }

    @Override
    public void seekToBeginning(TopicPartition partition) {
        consumer.seekToBeginning(List.of(partition));
    }

    @Override
    public void seekToEnd(TopicPartition partition) {
        consumer.seekToEnd(List.of(partition));
    }

    @Override
    public void seekToTime(TopicPartition partition, long timestampMs) {
        OffsetAndTimestamp found = consumer.offsetsForTimes(Map.of(partition, timestampMs)).get(partition);
        if (found == null) seekToEnd(partition);
        else seek(partition, found.offset());
    }

    @Override
    public long position(TopicPartition partition) {
        return consumer.position(partition);
    }

    @Override
    public long lag(TopicPartition partition) {
        return consumer.currentLag(partition).orElse(-1);
    }

    @Override
    public Map<TopicPartition, Long> endOffsets(Collection<TopicPartition> partitions) {
        return consumer.endOffsets(partitions);
    }

    @Override
    public void pause(Collection<TopicPartition> partitions) {
        consumer.pause(partitions);
    }

    @Override
    public void resume(Collection<TopicPartition> partitions) {
        consumer.resume(partitions);
    }

    @Override
    public void commit(Map<TopicPartition, OffsetAndMetadata> offsets) {
        consumer.commitSync(offsets);
    }

    @Override
    public void commitAsync(Map<TopicPartition, OffsetAndMetadata> offsets) {
        consumer.commitAsync(offsets, (_, _) -> { });
    }

    @Override
    public void wakeup() {
        // Consumer.wakeup() is not called, because it could abort the final commit instead of a poll. A poll returns
        // within poll.ms anyway.
    }

    @Override
    public Map<MetricName, ? extends Metric> metrics() {
        return consumer.metrics();
    }

    @Override
    public void close() {
        consumer.close();
    }

    @Override
    public void closeInGroup() {
        consumer.close(CloseOptions.groupMembershipOperation(CloseOptions.GroupMembershipOperation.REMAIN_IN_GROUP));
    }
}
