package moldau.client.admin;

/// How rules are asked for.
public class DescribeAclsOptions extends AbstractOptions<DescribeAclsOptions> {
    @Override
    public DescribeAclsOptions timeoutMs(Integer timeoutMs) {
        return super.timeoutMs(timeoutMs);
    }
}
