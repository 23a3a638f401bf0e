package moldau.client.common.errors;

/// The group does not know this member: it left or was taken for dead.
public class UnknownMemberIdException extends ApplicationRecoverableException {
    private static final long serialVersionUID = 1L;

    public UnknownMemberIdException() {
    }

    public UnknownMemberIdException(String message) {
        super(message);
    }

    public UnknownMemberIdException(Throwable cause) {
        super(cause);
    }

    public UnknownMemberIdException(String message, Throwable cause) {
        super(message, cause);
    }
}
