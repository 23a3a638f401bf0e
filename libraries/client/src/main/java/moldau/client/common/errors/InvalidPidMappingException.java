package moldau.client.common.errors;

/// The producer id does not belong to the transactional id that was named with it.
public class InvalidPidMappingException extends ApplicationRecoverableException {
    private static final long serialVersionUID = 1L;

    public InvalidPidMappingException(String message) {
        super(message);
    }
}
