package moldau.client.admin;

/// Options for [Admin#alterUserScramCredentials].
public class AlterUserScramCredentialsOptions extends AbstractOptions<AlterUserScramCredentialsOptions> {
}
