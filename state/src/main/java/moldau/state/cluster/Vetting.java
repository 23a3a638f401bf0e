package moldau.state.cluster;

import java.util.List;
import java.util.Map;

/// Who has the last word on a change that the controller would make: the asker's quota, the operator's policies.
/// Asked for each part of a request that has passed all other checks, also if the request only validates.
public interface Vetting {
    /// Objects to nothing.
    Vetting NONE = new Vetting() {};

    /// A topic as it would be made.
    ///
    /// @param assignments the brokers of each partition if the asker chose them; null if the controller did
    /// @param configs its own
    record Draft(
            String name, int partitions, short replication, List<List<Integer>> assignments,
            Map<String, String> configs) {}

    default Problem topic(Draft draft) {
        return Problem.NONE;
    }

    /// So many partitions would be made or deleted.
    default Problem partitions(int count) {
        return Problem.NONE;
    }

    /// @param named the keys that the request names, with the values that they would have; null for none
    default Problem configs(ConfigResource resource, Map<String, String> named) {
        return Problem.NONE;
    }
}
