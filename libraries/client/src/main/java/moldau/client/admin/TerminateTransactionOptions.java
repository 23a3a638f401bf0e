package moldau.client.admin;

/// Options for [Admin#forceTerminateTransaction].
public class TerminateTransactionOptions extends AbstractOptions<TerminateTransactionOptions> {
}
