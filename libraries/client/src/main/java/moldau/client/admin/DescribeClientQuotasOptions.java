package moldau.client.admin;

/// How quotas are looked for.
public class DescribeClientQuotasOptions extends AbstractOptions<DescribeClientQuotasOptions> {
}
