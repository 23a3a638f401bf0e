package moldau.streams.engine.run;

/// What a thread is about, in the words of its metadata.
enum ThreadState {
    CREATED,
    STARTING,
    PARTITIONS_REVOKED,
    PARTITIONS_ASSIGNED,
    RUNNING,
    PENDING_SHUTDOWN,
    DEAD
}
