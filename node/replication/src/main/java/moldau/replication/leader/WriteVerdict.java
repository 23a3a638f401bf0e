package moldau.replication.leader;

/// What a leader does with a batch that a producer has sent.
public enum WriteVerdict {
    APPEND,
    /// The batch is not appended, because a change of leader is planned. Its rejection waits for that change, so that
    /// the producer's first retry finds the new leader.
    HOLD,
    /// The batch is rejected, because the leader lets its followers catch up before it gives up a pinned partition.
    HANDING_OVER,
    /// The batch is rejected, because another broker may lead by now, although the metadata here does not say so.
    CUT_OFF
}
