package moldau.client.admin;

/// Options for [Admin#describeAcls].
public class DescribeAclsOptions extends AbstractOptions<DescribeAclsOptions> {
    @Override
    public DescribeAclsOptions timeoutMs(Integer timeoutMs) {
        return super.timeoutMs(timeoutMs);
    }
}
