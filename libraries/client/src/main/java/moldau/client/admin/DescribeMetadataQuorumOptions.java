package moldau.client.admin;

/// How the quorum is described.
public class DescribeMetadataQuorumOptions extends AbstractOptions<DescribeMetadataQuorumOptions> {
}
