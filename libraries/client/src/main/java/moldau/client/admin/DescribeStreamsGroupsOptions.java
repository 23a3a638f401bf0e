package moldau.client.admin;

/// How streams groups are described.
public class DescribeStreamsGroupsOptions extends AbstractOptions<DescribeStreamsGroupsOptions> {
    private boolean includeAuthorizedOperations;
    private boolean includeTopologyDescription;

    /// Whether it is told what the caller may do with each group.
    public DescribeStreamsGroupsOptions includeAuthorizedOperations(boolean includeAuthorizedOperations) {
        this.includeAuthorizedOperations = includeAuthorizedOperations;
        return this;
    }

    public boolean includeAuthorizedOperations() {
        return includeAuthorizedOperations;
    }

    /// Whether the nodes of the topology are wanted too.
    public DescribeStreamsGroupsOptions includeTopologyDescription(boolean includeTopologyDescription) {
        this.includeTopologyDescription = includeTopologyDescription;
        return this;
    }

    public boolean includeTopologyDescription() {
        return includeTopologyDescription;
    }
}
