package moldau.streams.engine.task;

import java.io.File;
import java.util.Map;
import moldau.streams.StreamsConfig;
import moldau.streams.engine.metrics.InstanceMetrics;
import moldau.streams.engine.store.Cache;
import moldau.streams.processor.StateStore;

/// The environment that a thread or the test driver provides to its tasks.
///
/// @param output receives the records that tasks send
/// @param cache the thread's cache budget
/// @param directory the application's state directory, which contains the tasks' directories
/// @param globalStores the global stores by name
public record TaskEnvironment(StreamsConfig config, TaskOutput output, Cache cache, File directory,
        Map<String, StateStore> globalStores, InstanceMetrics metrics) {
    public TaskEnvironment withOutput(TaskOutput other) {
        return new TaskEnvironment(config, other, cache, directory, globalStores, metrics);
    }
}
