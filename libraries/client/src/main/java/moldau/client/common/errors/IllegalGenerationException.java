package moldau.client.common.errors;

/// The group has gone on to another generation without this member.
public class IllegalGenerationException extends ApplicationRecoverableException {
    private static final long serialVersionUID = 1L;

    public IllegalGenerationException() {
    }

    public IllegalGenerationException(String message) {
        super(message);
    }

    public IllegalGenerationException(Throwable cause) {
        super(cause);
    }

    public IllegalGenerationException(String message, Throwable cause) {
        super(message, cause);
    }
}
