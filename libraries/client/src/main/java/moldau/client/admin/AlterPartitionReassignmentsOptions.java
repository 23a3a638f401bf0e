package moldau.client.admin;

/// Options for [Admin#alterPartitionReassignments].
public class AlterPartitionReassignmentsOptions extends AbstractOptions<AlterPartitionReassignmentsOptions> {
    private boolean allowReplicationFactorChange = true;

    /// Sets whether a reassignment may change the replication factor.
    public AlterPartitionReassignmentsOptions allowReplicationFactorChange(boolean allowReplicationFactorChange) {
        this.allowReplicationFactorChange = allowReplicationFactorChange;
        return this;
    }

    public boolean allowReplicationFactorChange() {
        return allowReplicationFactorChange;
    }
}
