package moldau.client.common.errors;

/// A fetch session names its topics both by id and by name.
public class FetchSessionTopicIdException extends RetriableException {
    private static final long serialVersionUID = 1L;

    public FetchSessionTopicIdException(String message) {
        super(message);
    }
}
