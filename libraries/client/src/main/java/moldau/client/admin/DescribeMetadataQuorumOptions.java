package moldau.client.admin;

/// Options for [Admin#describeMetadataQuorum].
public class DescribeMetadataQuorumOptions extends AbstractOptions<DescribeMetadataQuorumOptions> {
}
