package moldau.streams.engine.run;

import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import moldau.client.TopicPartition;
import moldau.streams.TaskMetadata;
import moldau.streams.processor.TaskId;

/// A live view of a task's offsets. The task's thread updates it, and any thread may read it.
final class TaskProgress implements TaskMetadata {
    private static final long NONE = -1;

    private final TaskId id;
    private final Set<TopicPartition> inputs;
    private final Map<TopicPartition, Long> committed = new ConcurrentHashMap<>();
    private final Map<TopicPartition, Long> received = new ConcurrentHashMap<>();
    private volatile long idleSinceMs = NONE;

    TaskProgress(TaskId id, Set<TopicPartition> inputs) {
        this.id = id;
        this.inputs = Set.copyOf(inputs);
        for (TopicPartition each : inputs) {
            committed.put(each, NONE);
            received.put(each, NONE);
        }
    }

    void committed(TopicPartition input, long next) {
        committed.replace(input, next);
    }

    void received(TopicPartition input, long last) {
        received.replace(input, last);
    }

    void idle(boolean isIdle, long nowMs) {
        if (isIdle != (idleSinceMs != NONE)) idleSinceMs = isIdle ? nowMs : NONE;
    }

    @Override
    public TaskId taskId() {
        return id;
    }

    @Override
    public Set<TopicPartition> topicPartitions() {
        return inputs;
    }

    @Override
    public Map<TopicPartition, Long> committedOffsets() {
        return Collections.unmodifiableMap(committed);
    }

    @Override
    public Map<TopicPartition, Long> endOffsets() {
        return Collections.unmodifiableMap(received);
    }

    @Override
    public Optional<Long> timeCurrentIdlingStarted() {
        long sinceMs = idleSinceMs;
        return sinceMs == NONE ? Optional.empty() : Optional.of(sinceMs);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof TaskProgress that && id.equals(that.id) && inputs.equals(that.inputs);
    }

    @Override
    public int hashCode() {
        return id.hashCode();
    }

    @Override
    public String toString() {
        return "task " + id + ", committed " + new TreeMap<>(committed);
    }
}
