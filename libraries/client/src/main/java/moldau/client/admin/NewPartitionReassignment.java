package moldau.client.admin;

import java.util.List;

/// The target of a reassignment.
///
/// @param targetReplicas the brokers of the partition, with the preferred leader first
public record NewPartitionReassignment(List<Integer> targetReplicas) {
    public NewPartitionReassignment {
        if (targetReplicas.isEmpty()) {
            throw new IllegalArgumentException(
                    "A partition needs at least one broker to move to.");
        }
        targetReplicas = List.copyOf(targetReplicas);
    }
}
