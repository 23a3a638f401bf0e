package moldau.client.admin;

/// How share groups are described.
public class DescribeShareGroupsOptions extends AbstractOptions<DescribeShareGroupsOptions> {
    private boolean includeAuthorizedOperations;

    /// Whether it is told what the caller may do with each group.
    public DescribeShareGroupsOptions includeAuthorizedOperations(boolean includeAuthorizedOperations) {
        this.includeAuthorizedOperations = includeAuthorizedOperations;
        return this;
    }

    public boolean includeAuthorizedOperations() {
        return includeAuthorizedOperations;
    }
}
