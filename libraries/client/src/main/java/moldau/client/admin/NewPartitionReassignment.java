package moldau.client.admin;

import java.util.List;

/// @param targetReplicas the brokers that are to have a partition, the preferred leader first
public record NewPartitionReassignment(List<Integer> targetReplicas) {
    public NewPartitionReassignment {
        if (targetReplicas.isEmpty()) {
            throw new IllegalArgumentException(
                    "A partition needs at least one broker to move to.");
        }
        targetReplicas = List.copyOf(targetReplicas);
    }
}
