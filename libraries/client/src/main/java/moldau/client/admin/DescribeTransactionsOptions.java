package moldau.client.admin;

/// How transactions are asked for.
public class DescribeTransactionsOptions extends AbstractOptions<DescribeTransactionsOptions> {
}
