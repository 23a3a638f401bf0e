package moldau.client.admin;

import java.util.List;

/// A reassignment that is in progress.
///
/// @param replicas the current and the future replicas together
public record PartitionReassignment(
        List<Integer> replicas, List<Integer> addingReplicas, List<Integer> removingReplicas) {}
