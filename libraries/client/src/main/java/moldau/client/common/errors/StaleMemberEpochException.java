package moldau.client.common.errors;

/// The member's epoch is out of date. Its next heartbeat updates it.
public class StaleMemberEpochException extends ApiException {
    private static final long serialVersionUID = 1L;

    public StaleMemberEpochException(String message) {
        super(message);
    }
}
