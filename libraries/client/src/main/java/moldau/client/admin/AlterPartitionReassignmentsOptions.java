package moldau.client.admin;

/// How partitions are moved.
public class AlterPartitionReassignmentsOptions extends AbstractOptions<AlterPartitionReassignmentsOptions> {
    private boolean allowReplicationFactorChange = true;

    /// Whether a partition may get another number of replicas.
    public AlterPartitionReassignmentsOptions allowReplicationFactorChange(boolean allowReplicationFactorChange) {
        this.allowReplicationFactorChange = allowReplicationFactorChange;
        return this;
    }

    public boolean allowReplicationFactorChange() {
        return allowReplicationFactorChange;
    }
}
