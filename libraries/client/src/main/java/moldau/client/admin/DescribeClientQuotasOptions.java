package moldau.client.admin;

/// Options for [Admin#describeClientQuotas].
public class DescribeClientQuotasOptions extends AbstractOptions<DescribeClientQuotasOptions> {
}
