package moldau.client.common.errors;

/// The member's epoch is not the current one; it learns that with its next heartbeat.
public class StaleMemberEpochException extends ApiException {
    private static final long serialVersionUID = 1L;

    public StaleMemberEpochException(String message) {
        super(message);
    }
}
