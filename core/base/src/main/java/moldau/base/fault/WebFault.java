package moldau.base.fault;

/// An HTTP request has had no usable response. The message holds no credentials.
public final class WebFault extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final Kind kind;

    public enum Kind {
        /// The server has not seen the request.
        NOT_SENT,
        /// The server may have acted on the request.
        NOT_ANSWERED,
        /// Another attempt would fail in the same way.
        FINAL
    }

    public WebFault(Kind kind, String message, Throwable cause) {
        super(message, cause);
        this.kind = kind;
    }

    public Kind kind() {
        return kind;
    }
}
