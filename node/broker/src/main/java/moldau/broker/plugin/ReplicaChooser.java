package moldau.broker.plugin;

import java.util.List;
import moldau.broker.connection.Request;
import moldau.state.cluster.BrokerImage;

/// Says which replica a consumer had better read from (KIP-392). On any loop.
public interface ReplicaChooser {
    /// @param behindMs since it last had all that the leader has
    record Candidate(BrokerImage broker, long endOffset, long behindMs) {}

    /// @param rack the consumer's; may be empty
    /// @param candidates the leader, then those in sync that have what the consumer reads next
    /// @return the id of one of them; the leader's where it fails
    int choose(Request fetch, String rack, String topic, int partition, List<Candidate> candidates);
}
