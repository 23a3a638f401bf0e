package moldau.client.admin;

/// How log-ins are asked for.
public class DescribeUserScramCredentialsOptions extends AbstractOptions<DescribeUserScramCredentialsOptions> {
}
