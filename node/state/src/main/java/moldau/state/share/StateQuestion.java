package moldau.state.share;

/// What a share coordinator is asked about one share partition: by group coordinators and by leaders.
public sealed interface StateQuestion {
    SharePartitionKey key();

    /// Begin anew with `progress`, or where the group's settings say if its start is [ShareProgress#UNKNOWN].
    ///
    /// @param stateEpoch the group's epoch: who still writes in an earlier one is refused from now on
    record Initialize(SharePartitionKey key, int stateEpoch, ShareProgress progress) implements StateQuestion {
        public Initialize(SharePartitionKey key, int stateEpoch, long start) {
            this(key, stateEpoch, ShareProgress.startingAt(start));
        }

        public long start() {
            return progress.start();
        }
    }

    /// A leader takes over; earlier ones are refused from now on. Only a leader that has read may write.
    record Read(SharePartitionKey key, int leaderEpoch) implements StateQuestion {}

    record Write(SharePartitionKey key, int stateEpoch, int leaderEpoch, ShareProgress change)
            implements StateQuestion {}

    /// A look that changes nothing.
    ///
    /// @param includesState whether a coordinator in another broker is to send the state of single records too
    record Summarize(SharePartitionKey key, boolean includesState) implements StateQuestion {
        public Summarize(SharePartitionKey key) {
            this(key, false);
        }
    }

    record Delete(SharePartitionKey key) implements StateQuestion {}
}
