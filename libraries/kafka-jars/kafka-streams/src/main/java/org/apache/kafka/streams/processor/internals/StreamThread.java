package org.apache.kafka.streams.processor.internals;

/// Only the states of Apache's class. Health checks, such as Kstreamplify's, compare their names with
/// `ThreadMetadata.threadState()`.
public final class StreamThread {
    private StreamThread() {}

    public enum State {
        CREATED,
        STARTING,
        PARTITIONS_REVOKED,
        PARTITIONS_ASSIGNED,
        RUNNING,
        PENDING_SHUTDOWN,
        DEAD;

        public boolean isAlive() {
            return compareTo(CREATED) > 0 && compareTo(PENDING_SHUTDOWN) < 0;
        }
    }
}
