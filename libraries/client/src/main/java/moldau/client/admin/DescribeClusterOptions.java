package moldau.client.admin;

/// Options for [Admin#describeCluster].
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

    /// Sets whether to include fenced brokers.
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
