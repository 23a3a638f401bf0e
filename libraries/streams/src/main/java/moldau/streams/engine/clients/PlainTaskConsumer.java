package moldau.streams.engine.clients;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import moldau.client.RebalanceListener;
import moldau.client.TopicPartition;
import moldau.client.common.Metric;
import moldau.client.common.MetricName;
import moldau.client.consumer.ConsumerGroupMetadata;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.client.engine.consumer.ConsumerMetrics;
import moldau.client.engine.consumer.PlainConsumer;
import moldau.client.engine.group.Assignor;
import moldau.client.engine.group.GroupMember;
import moldau.client.engine.metrics.ClientRegistry;
import moldau.wire.Errors;

/// A [TaskConsumer] backed by a `moldau.client` consumer that runs on the instance's event loop.
record PlainTaskConsumer(PlainConsumer consumer, ClientRegistry registry, ConsumerMetrics counters, GroupMember member)
        implements TaskConsumer {
    @Override
    public void subscribe(Inputs inputs, RebalanceListener listener, Assignor assignor) {
        consumer.subscribe(inputs.topics(), listener, assignor);
    }

    @Override
    public void rejoin() {
        consumer.rejoin();
    }

    @Override
    public boolean isSettled() {
        return consumer.isSettled();
    }

    @Override
    public boolean mayCommit() {
        return member.identity().refusal() == Errors.NONE;
    }

    @Override
    public ConsumerGroupMetadata membership() {
        return consumer.groupMetadata();
    }

    @Override
    public void assign(Collection<TopicPartition> partitions) {
        consumer.assign(partitions);
    }

    @Override
    public Set<TopicPartition> assignment() {
        return consumer.assignment();
    }

    @Override
    public List<PolledRecords> poll(Duration timeout) {
        counters.polls(System.nanoTime());
        return PolledRecords.poll(consumer, timeout);
    }

    @Override
    public void seek(TopicPartition partition, long offset) {
        consumer.seek(partition, offset);
    }

    @Override
    public void seek(TopicPartition partition, OffsetAndMetadata next) {
        consumer.seek(partition, next);
    }

    @Override
    public OffsetAndMetadata next(TopicPartition partition) {
        return consumer.next(partition);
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
        consumer.seekToTime(List.of(partition), timestampMs);
    }

    @Override
    public long position(TopicPartition partition) {
        return consumer.position(partition);
    }

    @Override
    public long lag(TopicPartition partition) {
        return consumer.lag(partition);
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
        consumer.commitOffsets(offsets);
    }

    @Override
    public void commitAsync(Map<TopicPartition, OffsetAndMetadata> offsets) {
        consumer.commitOffsetsAsync(offsets);
    }

    @Override
    public void wakeup() {
        consumer.wakeup();
    }

    @Override
    public Map<MetricName, ? extends Metric> metrics() {
        return registry.view();
    }

    @Override
    public void close() {
        try (registry) {
            consumer.close();
        }
    }

    @Override
    public void closeInGroup() {
        try (registry) {
            consumer.closeInGroup();
        }
    }
}
