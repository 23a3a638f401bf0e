package moldau.client.common.errors;

/// The group does not know this member, which has left or has timed out.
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
