package moldau.client.common.errors;

/// The broker no longer knows the producer: its records have been deleted.
public class UnknownProducerIdException extends OutOfOrderSequenceException {
    private static final long serialVersionUID = 1L;

    public UnknownProducerIdException(String message) {
        super(message);
    }
}
