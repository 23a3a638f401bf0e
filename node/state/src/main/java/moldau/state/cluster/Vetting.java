package moldau.state.cluster;

import java.util.List;
import java.util.Map;

/// The final check of a change that the controller is about to make: the client's mutation quota, the policy plug-ins
/// and host name resolution. It runs for each part of a request that has passed all other checks, even with
/// `validateOnly`.
@FunctionalInterface
public interface Vetting {
    /// Accepts every change.
    Vetting NONE = _ -> Problem.NONE;

    Problem vet(Change change);

    sealed interface Change {}

    /// The creation of a topic.
    ///
    /// @param assignments the replicas of each partition if the client chose them; null if the controller did
    /// @param configs the topic-level configs
    record OfTopic(
            String name, int partitions, short replication, List<List<Integer>> assignments,
            Map<String, String> configs) implements Change {}

    /// The creation or deletion of this many partitions.
    record OfPartitions(int count) implements Change {}

    /// @param named the keys that the request names, with the values that they would have; null for none
    record OfConfigs(ConfigResource resource, Map<String, String> named) implements Change {}

    /// A host would get a quota.
    ///
    /// @param name an address, or a name
    record OfHost(String name) implements Change {}
}
