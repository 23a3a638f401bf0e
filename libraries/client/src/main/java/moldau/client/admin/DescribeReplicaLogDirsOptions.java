package moldau.client.admin;

/// Options for [Admin#describeReplicaLogDirs].
public class DescribeReplicaLogDirsOptions extends AbstractOptions<DescribeReplicaLogDirsOptions> {
}
