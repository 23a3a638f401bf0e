package moldau.client.admin;

/// How a transaction that hangs is ended.
public class AbortTransactionOptions extends AbstractOptions<AbortTransactionOptions> {
}
