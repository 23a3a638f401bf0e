package moldau.state.share;

/// What a share coordinator is asked about one share partition: by group coordinators and by leaders.
public sealed interface StateQuestion {
    SharePartitionKey key();

    /// Begin anew at `start`, or where the group's settings say if that is [ShareProgress#UNKNOWN].
    ///
    /// @param stateEpoch the group's epoch: who still writes in an earlier one is refused from now on
    record Initialize(SharePartitionKey key, int stateEpoch, long start) implements StateQuestion {}

    /// A leader takes over; earlier ones are refused from now on. Only a leader that has read may write.
    record Read(SharePartitionKey key, int leaderEpoch) implements StateQuestion {}

    record Write(SharePartitionKey key, int stateEpoch, int leaderEpoch, ShareProgress change)
            implements StateQuestion {}

    /// A look that changes nothing.
    record Summarize(SharePartitionKey key) implements StateQuestion {}

    record Delete(SharePartitionKey key) implements StateQuestion {}
}
