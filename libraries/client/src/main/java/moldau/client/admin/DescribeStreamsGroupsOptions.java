package moldau.client.admin;

/// Options for [Admin#describeStreamsGroups].
public class DescribeStreamsGroupsOptions extends AbstractOptions<DescribeStreamsGroupsOptions> {
    private boolean includeAuthorizedOperations;
    private boolean includeTopologyDescription;

    /// Sets whether to include the caller's permissions on each group.
    public DescribeStreamsGroupsOptions includeAuthorizedOperations(boolean includeAuthorizedOperations) {
        this.includeAuthorizedOperations = includeAuthorizedOperations;
        return this;
    }

    public boolean includeAuthorizedOperations() {
        return includeAuthorizedOperations;
    }

    /// Sets whether to include the nodes of the topology.
    public DescribeStreamsGroupsOptions includeTopologyDescription(boolean includeTopologyDescription) {
        this.includeTopologyDescription = includeTopologyDescription;
        return this;
    }

    public boolean includeTopologyDescription() {
        return includeTopologyDescription;
    }
}
