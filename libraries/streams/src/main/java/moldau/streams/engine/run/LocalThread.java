package moldau.streams.engine.run;

import java.util.Set;
import moldau.streams.TaskMetadata;
import moldau.streams.ThreadMetadata;

record LocalThread(String threadName, String threadState, Set<TaskMetadata> activeTasks,
        Set<TaskMetadata> standbyTasks, String consumerClientId, String restoreConsumerClientId,
        Set<String> producerClientIds, String adminClientId) implements ThreadMetadata {}
