package moldau.client.consumer;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;
import moldau.client.TopicPartition;
import moldau.client.common.KafkaException;
import moldau.client.common.Metric;
import moldau.client.common.MetricName;
import moldau.client.common.PartitionInfo;
import moldau.client.common.Uuid;
import moldau.client.common.errors.TimeoutException;
import moldau.client.common.errors.WakeupException;
import moldau.client.common.metrics.KafkaMetric;

/// A consumer for tests, without a cluster. The test assigns its partitions and adds its records. Only one thread may
/// use it, but any thread may call [#wakeup].
public class MockConsumer<K, V> implements Consumer<K, V> {
    private final String offsetReset;
    private final Map<String, List<PartitionInfo>> partitions = new HashMap<>();
    private final Map<TopicPartition, Long> beginnings = new HashMap<>();
    private final Map<TopicPartition, Long> ends = new HashMap<>();
    private final Map<TopicPartition, Long> durations = new HashMap<>();
    private final Map<TopicPartition, OffsetAndMetadata> committed = new HashMap<>();
    private final Map<TopicPartition, List<ConsumerRecord<K, V>>> records = new LinkedHashMap<>();
    private final Map<TopicPartition, Long> positions = new HashMap<>();
    private final Set<TopicPartition> assigned = new HashSet<>();
    private final Set<TopicPartition> paused = new HashSet<>();
    private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
    /// The pending reset (`earliest` or `latest`) of each partition. It is resolved lazily, because the test may set
    /// the offsets after the seek.
    private final Map<TopicPartition, String> resets = new HashMap<>();
    private final List<KafkaMetric> addedMetrics = new ArrayList<>();
    private Set<String> topics = Set.of();
    private Selection.By by = Selection.By.NOTHING;
    private ConsumerRebalanceListener listener;
    private KafkaException pollException;
    private KafkaException offsetsException;
    private Uuid clientInstanceId;
    private Duration lastPollTimeout;
    private long maxPollRecords = Long.MAX_VALUE;
    private int timeouts;
    private boolean shouldRebalance;
    private boolean closed;
    private volatile boolean woken;

    /// Creates a consumer without partitions.
    ///
    /// @param offsetResetStrategy `earliest`, `latest`, `none`, or a duration such as `by_duration:PT1H`
    public MockConsumer(String offsetResetStrategy) {
        this.offsetReset = offsetResetStrategy;
    }

    /// @deprecated Pass a value of `auto.offset.reset` as a string.
    @Deprecated
    public MockConsumer(OffsetResetStrategy offsetResetStrategy) {
        this(offsetResetStrategy.toString());
    }

    private void check() {
        if (closed) throw new IllegalStateException("The consumer is closed. Create a new one.");
    }

    @Override
    public synchronized Set<TopicPartition> assignment() {
        return Set.copyOf(assigned);
    }

    /// Simulates a rebalance that assigns these partitions.
    public synchronized void rebalance(Collection<TopicPartition> newAssignment) {
        var added = new ArrayList<>(newAssignment);
        added.removeAll(assigned);
        var removed = new ArrayList<>(assigned);
        removed.removeAll(newAssignment);
        if (listener != null && !removed.isEmpty()) listener.onPartitionsRevoked(removed);
        records.clear();
        hold(newAssignment);
        if (listener != null) listener.onPartitionsAssigned(added);
    }

    /// Simulates the loss of these partitions, without a revocation.
    public synchronized void losePartitions(Collection<TopicPartition> lost) {
        var left = new ArrayList<>(assigned);
        left.removeAll(lost);
        if (listener != null) listener.onPartitionsLost(lost);
        hold(left);
    }

    private void hold(Collection<TopicPartition> now) {
        assigned.clear();
        assigned.addAll(now);
        positions.keySet().retainAll(assigned);
        resets.keySet().retainAll(assigned);
        paused.retainAll(assigned);
        records.keySet().retainAll(assigned);
    }

    @Override
    public synchronized Set<String> subscription() {
        return topics;
    }

    @Override
    public synchronized void subscribe(Collection<String> topics) {
        become(Selection.By.TOPICS, null);
        this.topics = Set.copyOf(topics);
    }

    @Override
    public synchronized void subscribe(Collection<String> topics, ConsumerRebalanceListener callback) {
        become(Selection.By.TOPICS, ListenerAdapter.needed(callback));
        this.topics = Set.copyOf(topics);
    }

    private void become(Selection.By wanted, ConsumerRebalanceListener callback) {
        check();
        if (by != Selection.By.NOTHING && by != wanted) throw Selection.mixed();
        by = wanted;
        listener = callback;
    }

    /// Subscribes to the topics that match, and assigns all their partitions.
    @Override
    public synchronized void subscribe(Pattern pattern) {
        become(Selection.By.PATTERN, null);
        topics = Set.copyOf(partitions.keySet().stream().filter(pattern.asMatchPredicate()).toList());
        hold(topics.stream().flatMap(topic -> partitions.get(topic).stream()
                .map(each -> new TopicPartition(topic, each.partition()))).toList());
    }

    @Override
    public synchronized void subscribe(Pattern pattern, ConsumerRebalanceListener callback) {
        ListenerAdapter.needed(callback);
        subscribe(pattern);
        listener = callback;
    }

    @Override
    public void subscribe(SubscriptionPattern pattern, ConsumerRebalanceListener callback) {
        matching(pattern, ListenerAdapter.needed(callback));
    }

    @Override
    public void subscribe(SubscriptionPattern pattern) {
        matching(pattern, null);
    }

    private synchronized void matching(SubscriptionPattern pattern, ConsumerRebalanceListener callback) {
        Selection.checkPattern(pattern == null ? null : pattern.pattern());
        become(Selection.By.EXPRESSION, callback);
        topics = Set.copyOf(partitions.keySet().stream().filter(each -> each.matches(pattern.pattern())).toList());
    }

    @Override
    public synchronized void assign(Collection<TopicPartition> partitions) {
        become(Selection.By.PARTITIONS, null);
        if (partitions.isEmpty()) by = Selection.By.NOTHING;
        hold(partitions);
    }

    @Override
    public synchronized void unsubscribe() {
        check();
        committed.clear();
        topics = Set.of();
        by = Selection.By.NOTHING;
        hold(List.of());
    }

    @Override
    public synchronized ConsumerRecords<K, V> poll(Duration timeout) {
        check();
        lastPollTimeout = timeout;
        Runnable task = tasks.poll();
        if (task != null) task.run();
        if (woken) {
            woken = false;
            throw new WakeupException();
        }
        if (pollException != null) {
            KafkaException thrown = pollException;
            pollException = null;
            throw thrown;
        }
        var taken = new LinkedHashMap<TopicPartition, List<ConsumerRecord<K, V>>>();
        var next = new LinkedHashMap<TopicPartition, OffsetAndMetadata>();
        long left = maxPollRecords;
        for (TopicPartition each : assigned) {
            if (paused.contains(each)) continue;
            List<ConsumerRecord<K, V>> its = take(each, left);
            if (its.isEmpty()) continue;
            left -= its.size();
            taken.put(each, its);
            next.put(each, new OffsetAndMetadata(positions.get(each), its.getLast().leaderEpoch(), ""));
        }
        return new ConsumerRecords<>(taken, next);
    }

    private List<ConsumerRecord<K, V>> take(TopicPartition partition, long countMax) {
        long position = found(partition);
        var taken = new ArrayList<ConsumerRecord<K, V>>();
        var here = records.getOrDefault(partition, new ArrayList<>()).iterator();
        if (here.hasNext() && position < beginnings.getOrDefault(partition, position)) {
            throw new OffsetOutOfRangeException(Map.of(partition, position));
        }
        while (here.hasNext() && taken.size() < countMax) {
            ConsumerRecord<K, V> each = here.next();
            if (each.offset() < position) continue;
            // A polled record is removed, so a test has to add it again after a seek.
            here.remove();
            taken.add(each);
            position = each.offset() + 1;
        }
        positions.put(partition, position);
        return taken;
    }

    /// Returns a partition's position, falling back to its committed offset and then to the reset strategy.
    private long found(TopicPartition partition) {
        Long known = positions.get(partition);
        if (known != null) return known;
        OffsetAndMetadata last = committed.get(partition);
        if (last != null && !resets.containsKey(partition)) return last.offset();
        return switch (resets.getOrDefault(partition, offsetReset).split(":")[0]) {
            case "earliest" -> needed(beginnings, partition, "beginning");
            case "latest" -> needed(ends, partition, "end");
            case "by_duration" -> needed(durations, partition, "duration");
            default -> throw new NoOffsetForPartitionException(partition);
        };
    }

    private static long needed(Map<TopicPartition, Long> offsets, TopicPartition partition, String what) {
        Long offset = offsets.get(partition);
        if (offset == null) {
            throw new IllegalStateException("The mock knows no " + what + " offset of " + partition
                    + ": the test has to update it first.");
        }
        return offset;
    }

    /// Adds a record for a later poll.
    ///
    /// @throws IllegalStateException if its partition is not assigned
    public synchronized void addRecord(ConsumerRecord<K, V> record) {
        check();
        var partition = new TopicPartition(record.topic(), record.partition());
        mustBeAssigned(partition);
        records.computeIfAbsent(partition, _ -> new ArrayList<>()).add(record);
        ends.merge(partition, record.offset() + 1, Math::max);
    }

    public synchronized void setMaxPollRecords(long maxPollRecords) {
        if (maxPollRecords < 1) throw new IllegalArgumentException("A poll returns at least one record.");
        this.maxPollRecords = maxPollRecords;
    }

    /// Sets the exception that the next poll throws.
    public synchronized void setPollException(KafkaException exception) {
        pollException = exception;
    }

    /// Sets the exception that offset lookups throw.
    public synchronized void setOffsetsException(KafkaException exception) {
        offsetsException = exception;
    }

    @Override
    public synchronized void commitAsync(
            Map<TopicPartition, OffsetAndMetadata> offsets, OffsetCommitCallback callback) {
        check();
        committed.putAll(offsets);
        if (callback != null) callback.onComplete(offsets, null);
    }

    @Override
    public synchronized void commitSync(Map<TopicPartition, OffsetAndMetadata> offsets) {
        commitAsync(offsets, null);
    }

    @Override
    public synchronized void commitAsync() {
        commitAsync(null);
    }

    @Override
    public synchronized void commitAsync(OffsetCommitCallback callback) {
        var now = new HashMap<TopicPartition, OffsetAndMetadata>();
        positions.forEach((partition, offset) -> now.put(partition, new OffsetAndMetadata(offset)));
        commitAsync(now, callback);
    }

    @Override
    public synchronized void commitSync() {
        commitAsync(null);
    }

    @Override
    public synchronized void commitSync(Duration timeout) {
        commitSync();
    }

    @Override
    public void commitSync(Map<TopicPartition, OffsetAndMetadata> offsets, Duration timeout) {
        commitSync(offsets);
    }

    @Override
    public synchronized void seek(TopicPartition partition, long offset) {
        check();
        if (offset < 0) throw new IllegalArgumentException("An offset cannot be negative: " + offset);
        mustBeAssigned(partition);
        positions.put(partition, offset);
    }

    private void mustBeAssigned(TopicPartition partition) {
        if (assigned.contains(partition)) return;
        throw new IllegalStateException(partition + " is not assigned: the test has to assign or rebalance first.");
    }

    @Override
    public void seek(TopicPartition partition, OffsetAndMetadata offsetAndMetadata) {
        seek(partition, offsetAndMetadata.offset());
    }

    @Override
    public synchronized Map<TopicPartition, OffsetAndMetadata> committed(Set<TopicPartition> partitions) {
        check();
        var found = new HashMap<TopicPartition, OffsetAndMetadata>();
        for (TopicPartition each : partitions) if (committed.containsKey(each)) found.put(each, committed.get(each));
        return found;
    }

    @Override
    public synchronized Map<TopicPartition, OffsetAndMetadata> committed(
            Set<TopicPartition> partitions, Duration timeout) {
        return committed(partitions);
    }

    @Override
    public synchronized long position(TopicPartition partition) {
        check();
        mustBeAssigned(partition);
        return positions.computeIfAbsent(partition, this::found);
    }

    @Override
    public synchronized long position(TopicPartition partition, Duration timeout) {
        return position(partition);
    }

    @Override
    public synchronized void seekToBeginning(Collection<TopicPartition> partitions) {
        reset(partitions, "earliest");
    }

    private void reset(Collection<TopicPartition> partitions, String where) {
        check();
        for (TopicPartition each : partitions.isEmpty() ? assignment() : partitions) {
            mustBeAssigned(each);
            positions.remove(each);
            resets.put(each, where);
        }
    }

    public synchronized void updateBeginningOffsets(Map<TopicPartition, Long> newOffsets) {
        beginnings.putAll(newOffsets);
    }

    @Override
    public synchronized void seekToEnd(Collection<TopicPartition> partitions) {
        for (TopicPartition each : partitions.isEmpty() ? assignment() : partitions) {
            // A known end offset is used at once, because records added later move the end and must still be read.
            if (ends.containsKey(each)) seek(each, ends.get(each));
            else reset(List.of(each), "latest");
        }
    }

    public synchronized void updateEndOffsets(Map<TopicPartition, Long> newOffsets) {
        ends.putAll(newOffsets);
    }

    public synchronized void updateDurationOffsets(Map<TopicPartition, Long> newOffsets) {
        durations.putAll(newOffsets);
    }

    public void disableTelemetry() {
        clientInstanceId = null;
    }

    /// Makes [#clientInstanceId] time out.
    ///
    /// @param injectTimeoutExceptionCounter the number of calls that fail, or -1 for all
    public void injectTimeoutException(int injectTimeoutExceptionCounter) {
        timeouts = injectTimeoutExceptionCounter;
    }

    public void setClientInstanceId(Uuid clientInstanceId) {
        this.clientInstanceId = clientInstanceId;
    }

    @Override
    public Uuid clientInstanceId(Duration timeout) {
        if (clientInstanceId == null) throw new IllegalStateException();
        if (timeouts == 0) return clientInstanceId;
        if (timeouts > 0) timeouts--;
        throw new TimeoutException();
    }

    @Override
    public synchronized Map<MetricName, ? extends Metric> metrics() {
        check();
        return Map.of();
    }

    @Override
    public synchronized void registerMetricForSubscription(KafkaMetric metric) {
        addedMetrics.add(metric);
    }

    @Override
    public synchronized void unregisterMetricFromSubscription(KafkaMetric metric) {
        addedMetrics.remove(metric);
    }

    public synchronized List<KafkaMetric> addedMetrics() {
        return List.copyOf(addedMetrics);
    }

    @Override
    public synchronized List<PartitionInfo> partitionsFor(String topic) {
        check();
        return partitions.getOrDefault(topic, List.of());
    }

    @Override
    public synchronized Map<String, List<PartitionInfo>> listTopics() {
        check();
        return Map.copyOf(partitions);
    }

    public synchronized void updatePartitions(String topic, List<PartitionInfo> partitions) {
        check();
        this.partitions.put(topic, partitions);
    }

    @Override
    public synchronized void pause(Collection<TopicPartition> partitions) {
        partitions.forEach(this::mustBeAssigned);
        paused.addAll(partitions);
    }

    @Override
    public synchronized void resume(Collection<TopicPartition> partitions) {
        partitions.forEach(this::mustBeAssigned);
        paused.removeAll(partitions);
    }

    /// Always throws `UnsupportedOperationException`, because this mock does not search by time.
    @Override
    public synchronized Map<TopicPartition, OffsetAndTimestamp> offsetsForTimes(
            Map<TopicPartition, Long> timestampsToSearch) {
        throw new UnsupportedOperationException("A mock does not look records up by time");
    }

    @Override
    public synchronized Map<TopicPartition, Long> beginningOffsets(Collection<TopicPartition> partitions) {
        return offsets(beginnings, partitions, "beginning");
    }

    private Map<TopicPartition, Long> offsets(
            Map<TopicPartition, Long> known, Collection<TopicPartition> partitions, String what) {
        if (offsetsException != null) {
            KafkaException thrown = offsetsException;
            offsetsException = null;
            throw thrown;
        }
        var found = new HashMap<TopicPartition, Long>();
        for (TopicPartition each : partitions) found.put(each, needed(known, each, what));
        return found;
    }

    @Override
    public synchronized Map<TopicPartition, Long> endOffsets(Collection<TopicPartition> partitions) {
        return offsets(ends, partitions, "end");
    }

    @Override
    public void close() {
        close(Duration.ZERO);
    }

    @Override
    public synchronized void close(Duration timeout) {
        closed = true;
    }

    @Override
    public void close(CloseOptions option) {
        close();
    }

    public synchronized boolean closed() {
        return closed;
    }

    @Override
    public void wakeup() {
        woken = true;
    }

    /// Adds a task to a queue, from which each poll runs one.
    public synchronized void schedulePollTask(Runnable task) {
        tasks.add(task);
    }

    public synchronized void scheduleNopPollTask() {
        schedulePollTask(() -> { });
    }

    @Override
    public synchronized Set<TopicPartition> paused() {
        return Set.copyOf(paused);
    }

    @Override
    public List<PartitionInfo> partitionsFor(String topic, Duration timeout) {
        return partitionsFor(topic);
    }

    @Override
    public Map<String, List<PartitionInfo>> listTopics(Duration timeout) {
        return listTopics();
    }

    @Override
    public Map<TopicPartition, OffsetAndTimestamp> offsetsForTimes(
            Map<TopicPartition, Long> timestampsToSearch, Duration timeout) {
        return offsetsForTimes(timestampsToSearch);
    }

    @Override
    public Map<TopicPartition, Long> beginningOffsets(Collection<TopicPartition> partitions, Duration timeout) {
        return beginningOffsets(partitions);
    }

    @Override
    public Map<TopicPartition, Long> endOffsets(Collection<TopicPartition> partitions, Duration timeout) {
        return endOffsets(partitions);
    }

    @Override
    public synchronized OptionalLong currentLag(TopicPartition topicPartition) {
        Long end = ends.get(topicPartition);
        return end == null ? OptionalLong.empty() : OptionalLong.of(end - position(topicPartition));
    }

    @Override
    public ConsumerGroupMetadata groupMetadata() {
        return new ConsumerGroupMetadata("dummy.group.id", 1, "1", Optional.empty());
    }

    @Override
    public void enforceRebalance() {
        enforceRebalance(null);
    }

    @Override
    public void enforceRebalance(String reason) {
        shouldRebalance = true;
    }

    public boolean shouldRebalance() {
        return shouldRebalance;
    }

    public void resetShouldRebalance() {
        shouldRebalance = false;
    }

    public Duration lastPollTimeout() {
        return lastPollTimeout;
    }
}
