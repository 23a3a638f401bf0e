package moldau.client.admin;

/// Options for [Admin#describeLogDirs].
public class DescribeLogDirsOptions extends AbstractOptions<DescribeLogDirsOptions> {
}
