package moldau.streams.engine.task;

import java.io.File;
import java.util.Map;
import moldau.streams.StreamsConfig;
import moldau.streams.engine.metrics.InstanceMetrics;
import moldau.streams.engine.store.Cache;
import moldau.streams.processor.StateStore;

/// What tasks get from whoever runs them.
///
/// @param output takes what tasks send
/// @param cache the thread's memory for changes held back
/// @param directory the application's state directory; a task's own is below
/// @param globalStores stores that every instance has in full, by name
public record Surroundings(StreamsConfig config, TaskOutput output, Cache cache, File directory,
        Map<String, StateStore> globalStores, InstanceMetrics metrics) {
    public Surroundings withOutput(TaskOutput other) {
        return new Surroundings(config, other, cache, directory, globalStores, metrics);
    }
}
