package moldau.streams.engine.run;

import java.util.Map;
import java.util.TreeMap;
import moldau.streams.engine.store.DiskOffsets;
import moldau.streams.errors.StreamsException;
import moldau.streams.processor.TaskId;

/// State on disk that no thread works on: what an earlier process left, and what went elsewhere. The
/// group hears of it, so that tasks come back to where little has to be read.
final class IdleState {
    private static final String CHANGELOG = "-changelog";

    private final Map<TaskId, Long> offsetSums = new TreeMap<>();

    /// Looks once, before threads open any of it.
    ///
    /// @throws StreamsException if it is of another application: its content would be taken for ours
    IdleState(StateDirectory directory, String applicationId) {
        for (TaskId each : directory.tasks()) {
            long sum = 0;
            for (var changelog : DiskOffsets.of(directory.of(each).toFile()).entrySet()) {
                mustBeOf(applicationId, changelog.getKey().topic(), directory);
                sum += changelog.getValue() + 1;
            }
            if (sum > 0) offsetSums.put(each, sum);
        }
    }

    private static void mustBeOf(String applicationId, String topic, StateDirectory directory) {
        if (!topic.endsWith(CHANGELOG) || topic.startsWith(applicationId + "-")) return;
        throw new StreamsException("The state in " + directory.path() + " is of another application, with the"
                + " topic " + topic + ", and not of " + applicationId + ". Set application.id back to what it was,"
                + " set state.dir to another place, or delete the directory to restore the state of "
                + applicationId + " from its changelogs.");
    }

    /// By task, how far all its changelogs have been applied.
    synchronized Map<TaskId, Long> offsetSums() {
        return new TreeMap<>(offsetSums);
    }

    synchronized void taken(TaskId task) {
        offsetSums.remove(task);
    }

    synchronized void left(TaskId task, long offsetSum) {
        if (offsetSum > 0) offsetSums.put(task, offsetSum);
    }
}
