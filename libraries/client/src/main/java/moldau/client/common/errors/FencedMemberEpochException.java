package moldau.client.common.errors;

/// The member's epoch is out of date, so the member has to rejoin its group.
public class FencedMemberEpochException extends ApiException {
    private static final long serialVersionUID = 1L;

    public FencedMemberEpochException(String message) {
        super(message);
    }
}
