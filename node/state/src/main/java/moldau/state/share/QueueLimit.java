package moldau.state.share;

/// Why a share partition holds back records that could be delivered. Its first unfinished record is never held
/// back, so a partition at a limit still drains.
public enum QueueLimit {
    /// The node's [QueueMemory] is used up.
    MEMORY,
    /// Finished and waiting records alternate so often that the share coordinator could not store more of them.
    STATE_SIZE,
    /// Too many records wait for another delivery or for their dead letters.
    RETRIES
}
