package moldau.client.common.errors;

/// The group could not be deleted.
public class GroupDeletionFailedException extends ApiException {
    private static final long serialVersionUID = 1L;

    public GroupDeletionFailedException(String message) {
        super(message);
    }
}
