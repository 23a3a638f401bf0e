package moldau.client.admin;

/// Options for [Admin#describeShareGroups].
public class DescribeShareGroupsOptions extends AbstractOptions<DescribeShareGroupsOptions> {
    private boolean includeAuthorizedOperations;

    /// Sets whether to include the caller's permissions on each group.
    public DescribeShareGroupsOptions includeAuthorizedOperations(boolean includeAuthorizedOperations) {
        this.includeAuthorizedOperations = includeAuthorizedOperations;
        return this;
    }

    public boolean includeAuthorizedOperations() {
        return includeAuthorizedOperations;
    }
}
