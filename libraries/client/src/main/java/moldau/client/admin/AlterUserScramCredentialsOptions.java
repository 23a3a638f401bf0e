package moldau.client.admin;

/// How log-ins are changed.
public class AlterUserScramCredentialsOptions extends AbstractOptions<AlterUserScramCredentialsOptions> {
}
