package moldau.streams.engine.run;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import moldau.client.TopicPartition;
import moldau.streams.TaskMetadata;
import moldau.streams.processor.TaskId;

record LocalTask(TaskId taskId, Set<TopicPartition> topicPartitions,
        Map<TopicPartition, Long> committedOffsets, Map<TopicPartition, Long> endOffsets,
        Optional<Long> timeCurrentIdlingStarted) implements TaskMetadata {}
