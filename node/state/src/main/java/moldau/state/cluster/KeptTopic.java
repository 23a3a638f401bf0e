package moldau.state.cluster;

import moldau.wire.Uuid;

/// A deleted topic that can still be undeleted. [KeptTopics] stores it.
///
/// @param untilWallMs when the controller deletes the topic for good
/// @param nextLeaderEpoch higher than every leader epoch of the topic so far, and the epoch in which it comes back. It
///     also tells one deletion of a topic from the next.
/// @param brokerEpochMax a broker with a higher epoch has restarted since the deletion
public record KeptTopic(
        Uuid id, String name, long deletedWallMs, long untilWallMs, int partitionCount, int nextLeaderEpoch,
        long brokerEpochMax) {

    /// What a broker has reported about its replicas of a kept topic.
    public enum Replicas {
        /// The broker has reported nothing.
        UNKNOWN,
        /// All replicas are flushed to disk, so no later crash can shorten them.
        FLUSHED,
        /// One of them may lack records.
        DOUBTFUL,
        /// The broker has restarted and has not found them all.
        LOST
    }

    /// How a transaction ended whose marker could not be written, because its topic was deleted.
    ///
    /// @param beforeLeaderEpoch the transaction wrote its first record in an earlier leader epoch
    public record Outcome(int beforeLeaderEpoch, short producerEpoch, boolean isCommitted) {}

    String encode() {
        return name + " " + deletedWallMs + " " + untilWallMs + " " + partitionCount + " " + nextLeaderEpoch + " "
                + brokerEpochMax;
    }

    static KeptTopic decode(Uuid id, String text) {
        String[] fields = text.split(" ");
        return new KeptTopic(id, fields[0], Long.parseLong(fields[1]), Long.parseLong(fields[2]),
                Integer.parseInt(fields[3]), Integer.parseInt(fields[4]), Long.parseLong(fields[5]));
    }
}
