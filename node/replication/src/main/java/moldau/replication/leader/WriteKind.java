package moldau.replication.leader;

/// What a sudden change of leader can do to a produced batch.
public enum WriteKind {
    /// It has `acks=all` and a producer id. The producer repeats it, and it is stored once.
    IDEMPOTENT,
    /// With `acks=1` it can be lost after its acknowledgement, and without a producer id it can be stored twice.
    PLAIN,
    /// It has `acks=0`, so it is also lost whenever a broker rejects it.
    UNACKNOWLEDGED
}
