package moldau.replication.leader;

import moldau.replication.isr.Leading;
import moldau.wire.Uuid;

/// What [LeaderAuthority] reads of a partition that this broker leads, or has led.
public interface LedPartition {
    Uuid topicId();

    int index();

    boolean isLeader();

    /// The leader's state in the current epoch, if [#isLeader].
    Leading leading();
}
