package moldau.client.common.errors;

/// The change was made, and the partition has another leader by it.
public class NewLeaderElectedException extends ApiException {
    private static final long serialVersionUID = 1L;

    public NewLeaderElectedException(String message) {
        super(message);
    }
}
