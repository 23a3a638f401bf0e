package moldau.streams.engine.http;

/// An answer that is none, in words for who asked.
final class QueryRefusal extends RuntimeException {
    private static final long serialVersionUID = 1;

    final int status;

    /// @param status of HTTP
    QueryRefusal(int status, String message) {
        super(message, null, false, false);
        this.status = status;
    }
}
