package moldau.replication.leader;

import java.util.List;
import moldau.wire.Uuid;

/// The event loop around a [LeaderAuthority]. It finds partitions, and carries out what is decided for their writes.
public interface LeaderHost<P extends LedPartition> {
    /// Returns null unless this event loop leads the partition.
    P led(Uuid topicId, int index);

    /// Returns all partitions that this event loop leads.
    List<P> allLed();

    /// Returns 0 for a topic that does not exist.
    int partitionCount(Uuid topicId);

    /// Until when a large response may explain the silence of a follower.
    long receivesUntilMs(int follower);

    /// Writes the buffered appends, so that the log end offsets include them.
    void writeGathered();

    /// Acknowledges the writes with `acks=1` that wait for the followers.
    void acknowledgeAlone(P partition);

    /// Tells the producers that wait to look for another leader.
    void sendProducersAway(P partition);

    /// These partitions get another leader although their followers have not caught up.
    void drainTimedOut(List<P> partitions);

    /// These partitions accept all writes again although they may still get another leader.
    void electionTimedOut(List<P> partitions);
}
