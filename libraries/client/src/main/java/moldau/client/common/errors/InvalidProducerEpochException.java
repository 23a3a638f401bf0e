package moldau.client.common.errors;

/// The producer's epoch is older than the one that the broker knows.
public class InvalidProducerEpochException extends ApplicationRecoverableException {
    private static final long serialVersionUID = 1L;

    public InvalidProducerEpochException(String message) {
        super(message);
    }
}
