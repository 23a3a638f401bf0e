package moldau.client.admin;

import java.util.List;

/// The new number of partitions of a topic.
public class NewPartitions {
    private final int totalCount;
    private final List<List<Integer>> assignments;

    private NewPartitions(int totalCount, List<List<Integer>> assignments) {
        this.totalCount = totalCount;
        this.assignments = assignments;
    }

    public static NewPartitions increaseTo(int totalCount) {
        return new NewPartitions(totalCount, null);
    }

    /// Raises the number of partitions to `totalCount`.
    ///
    /// @param newAssignments the brokers of each new partition
    public static NewPartitions increaseTo(int totalCount, List<List<Integer>> newAssignments) {
        return new NewPartitions(totalCount, newAssignments);
    }

    public int totalCount() {
        return totalCount;
    }

    /// Returns the brokers of each new partition, or null if the cluster chooses them.
    public List<List<Integer>> assignments() {
        return assignments;
    }

    @Override
    public String toString() {
        return "(totalCount=" + totalCount + ", newAssignments=" + assignments + ")";
    }
}
