package moldau.streams.engine.http;

/// A failed query, with the HTTP status and the message for the client.
final class QueryRefusal extends RuntimeException {
    private static final long serialVersionUID = 1;

    final int status;

    /// @param status the HTTP status code
    QueryRefusal(int status, String message) {
        super(message, null, false, false);
        this.status = status;
    }
}
