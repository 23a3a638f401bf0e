package moldau.client.admin;

/// How the cluster is described.
public class DescribeClusterOptions extends AbstractOptions<DescribeClusterOptions> {
    private boolean includeAuthorizedOperations;
    private boolean includeFencedBrokers;

    public DescribeClusterOptions includeAuthorizedOperations(boolean includeAuthorizedOperations) {
        this.includeAuthorizedOperations = includeAuthorizedOperations;
        return this;
    }

    public boolean includeAuthorizedOperations() {
        return includeAuthorizedOperations;
    }

    /// Whether brokers that are registered and away are named, too.
    public DescribeClusterOptions includeFencedBrokers(boolean includeFencedBrokers) {
        this.includeFencedBrokers = includeFencedBrokers;
        return this;
    }

    public boolean includeFencedBrokers() {
        return includeFencedBrokers;
    }

    @Override
    public DescribeClusterOptions timeoutMs(Integer timeoutMs) {
        return super.timeoutMs(timeoutMs);
    }
}
