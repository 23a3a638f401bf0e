package moldau.client.common.errors;

/// A replica is not allowed to join the in-sync replicas.
public class IneligibleReplicaException extends ApiException {
    private static final long serialVersionUID = 1L;

    public IneligibleReplicaException(String message) {
        super(message);
    }
}
