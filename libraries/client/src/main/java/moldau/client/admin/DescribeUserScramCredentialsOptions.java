package moldau.client.admin;

/// Options for [Admin#describeUserScramCredentials].
public class DescribeUserScramCredentialsOptions extends AbstractOptions<DescribeUserScramCredentialsOptions> {
}
