package moldau.client.admin;

/// How what a producer has open is ended.
public class TerminateTransactionOptions extends AbstractOptions<TerminateTransactionOptions> {
}
