package moldau.state.cluster;

import java.util.List;
import java.util.Map;

/// Who has the last word on a change that the controller would make: the asker's quota, the operator's policies, the
/// name service. Asked for each part of a request that has passed all other checks, also if the request only validates.
@FunctionalInterface
public interface Vetting {
    /// Objects to nothing.
    Vetting NONE = _ -> Problem.NONE;

    Problem vet(Change change);

    sealed interface Change {}

    /// A topic would be made.
    ///
    /// @param assignments the brokers of each partition if the asker chose them; null if the controller did
    /// @param configs its own
    record OfTopic(
            String name, int partitions, short replication, List<List<Integer>> assignments,
            Map<String, String> configs) implements Change {}

    /// So many partitions would be made or deleted.
    record OfPartitions(int count) implements Change {}

    /// @param named the keys that the request names, with the values that they would have; null for none
    record OfConfigs(ConfigResource resource, Map<String, String> named) implements Change {}

    /// A host would get a quota.
    ///
    /// @param name an address, or a name
    record OfHost(String name) implements Change {}
}
