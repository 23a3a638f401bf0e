package moldau.client.admin;

/// How replicas are looked for in directories.
public class DescribeReplicaLogDirsOptions extends AbstractOptions<DescribeReplicaLogDirsOptions> {
}
