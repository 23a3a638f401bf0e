package moldau.client.admin;

/// Options for [Admin#abortTransaction].
public class AbortTransactionOptions extends AbstractOptions<AbortTransactionOptions> {
}
