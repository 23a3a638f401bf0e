package moldau.client.common.errors;

/// Another producer with the same transactional id has taken over from this one.
public class ProducerFencedException extends ApplicationRecoverableException {
    private static final long serialVersionUID = 1L;

    public ProducerFencedException(String message) {
        super(message);
    }
}
