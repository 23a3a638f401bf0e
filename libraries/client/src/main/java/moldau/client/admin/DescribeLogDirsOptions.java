package moldau.client.admin;

/// How directories are described.
public class DescribeLogDirsOptions extends AbstractOptions<DescribeLogDirsOptions> {
}
