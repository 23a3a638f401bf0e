package moldau.client.common.errors;

/// The coordinator has moved on from the member's epoch; the member has to join again.
public class FencedMemberEpochException extends ApiException {
    private static final long serialVersionUID = 1L;

    public FencedMemberEpochException(String message) {
        super(message);
    }
}
