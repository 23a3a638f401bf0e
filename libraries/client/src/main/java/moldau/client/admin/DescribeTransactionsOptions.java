package moldau.client.admin;

/// Options for [Admin#describeTransactions].
public class DescribeTransactionsOptions extends AbstractOptions<DescribeTransactionsOptions> {
}
