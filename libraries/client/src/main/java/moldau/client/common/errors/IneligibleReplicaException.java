package moldau.client.common.errors;

/// A replica may not join those in sync.
public class IneligibleReplicaException extends ApiException {
    private static final long serialVersionUID = 1L;

    public IneligibleReplicaException(String message) {
        super(message);
    }
}
