package moldau.streams.engine.run;

/// The state of a stream thread, as `ThreadMetadata` reports it.
enum ThreadState {
    CREATED,
    STARTING,
    PARTITIONS_REVOKED,
    PARTITIONS_ASSIGNED,
    RUNNING,
    PENDING_SHUTDOWN,
    DEAD
}
