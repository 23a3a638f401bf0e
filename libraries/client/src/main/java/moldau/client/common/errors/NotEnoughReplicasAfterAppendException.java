package moldau.client.common.errors;

/// The records were written, but by then too few replicas were in sync.
public class NotEnoughReplicasAfterAppendException extends RetriableException {
    private static final long serialVersionUID = 1L;

    public NotEnoughReplicasAfterAppendException(String message) {
        super(message);
    }
}
