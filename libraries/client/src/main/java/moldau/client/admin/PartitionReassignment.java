package moldau.client.admin;

import java.util.List;

/// A move that is under way.
///
/// @param replicas all brokers that have the partition now or are to have it
public record PartitionReassignment(
        List<Integer> replicas, List<Integer> addingReplicas, List<Integer> removingReplicas) {}
