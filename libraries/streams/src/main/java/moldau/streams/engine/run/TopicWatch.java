package moldau.streams.engine.run;

import java.util.List;
import java.util.Map;
import moldau.wire.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Polls metadata to detect that topics were deleted or gained partitions since their partitions were assigned. Fetches
/// reveal neither: a deleted topic just stops returning records.
final class TopicWatch {
    private static final Logger LOG = LoggerFactory.getLogger(TopicWatch.class);
    private static final long EVERY_MS = 3_000;

    private final Application application;
    private final Map<String, Integer> assigned;
    private volatile boolean isChecking;
    private volatile boolean hasChanged;
    private long nextCheckMs;

    /// @param assigned each topic's partition count at the time of the assignment
    TopicWatch(Application application, Map<String, Integer> assigned) {
        this.application = application;
        this.assigned = Map.copyOf(assigned);
        this.nextCheckMs = application.world().clock().nowMs() + EVERY_MS;
    }

    /// Whether a change has been detected. Periodically starts a metadata request in the background, and never blocks.
    boolean hasChanged() {
        long nowMs = application.world().clock().nowMs();
        if (nowMs >= nextCheckMs && !isChecking && !assigned.isEmpty()) {
            nextCheckMs = nowMs + EVERY_MS;
            isChecking = true;
            application.helpers().start("topics-" + application.id(), this::checkTopics);
        }
        return hasChanged;
    }

    private void checkTopics() {
        try {
            for (var topic : application.admin().topics().withBrokers(List.copyOf(assigned.keySet())).topics()) {
                boolean isGone = topic.errorCode() == Errors.UNKNOWN_TOPIC_OR_PARTITION;
                boolean isResized = topic.errorCode() == Errors.NONE
                        && topic.partitions().size() != assigned.get(topic.name());
                if (!isGone && !isResized) continue;
                LOG.info("Topic {} {}, so tasks are reassigned", topic.name(),
                        isGone ? "is gone" : "has " + topic.partitions().size() + " partitions");
                hasChanged = true;
            }
        } catch (RuntimeException silent) {
            LOG.debug("The topics of {} could not be checked", application.id(), silent);
        } finally {
            isChecking = false;
        }
    }
}
