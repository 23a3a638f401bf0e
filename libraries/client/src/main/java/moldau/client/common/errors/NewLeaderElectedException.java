package moldau.client.common.errors;

/// The change succeeded, and gave the partition a new leader.
public class NewLeaderElectedException extends ApiException {
    private static final long serialVersionUID = 1L;

    public NewLeaderElectedException(String message) {
        super(message);
    }
}
