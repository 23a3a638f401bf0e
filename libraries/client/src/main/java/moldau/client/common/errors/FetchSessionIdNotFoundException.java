package moldau.client.common.errors;

/// The broker has forgotten the fetch session; the client begins a new one.
public class FetchSessionIdNotFoundException extends RetriableException {
    private static final long serialVersionUID = 1L;

    public FetchSessionIdNotFoundException() {
    }

    public FetchSessionIdNotFoundException(String message) {
        super(message);
    }
}
