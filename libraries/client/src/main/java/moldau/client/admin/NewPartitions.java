package moldau.client.admin;

import java.util.List;

/// How many partitions a topic is to have.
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

    /// @param newAssignments brokers of each partition that is added
    public static NewPartitions increaseTo(int totalCount, List<List<Integer>> newAssignments) {
        return new NewPartitions(totalCount, newAssignments);
    }

    public int totalCount() {
        return totalCount;
    }

    /// Null if the cluster is to choose.
    public List<List<Integer>> assignments() {
        return assignments;
    }

    @Override
    public String toString() {
        return "(totalCount=" + totalCount + ", newAssignments=" + assignments + ")";
    }
}
