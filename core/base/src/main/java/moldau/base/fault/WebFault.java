package moldau.base.fault;

/// An HTTP request has had no usable response. The message holds no header and no body.
public final class WebFault extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final Kind kind;
    private final String reason;

    public enum Kind {
        /// The server has not seen the request.
        NOT_SENT,
        /// The server may have acted on the request.
        NOT_ANSWERED,
        /// Another attempt would fail in the same way.
        FINAL
    }

    public WebFault(Kind kind, String message, Throwable cause) {
        this(kind, message, message, cause);
    }

    public WebFault(Kind kind, String message, String reason, Throwable cause) {
        super(message, cause);
        this.kind = kind;
        this.reason = reason;
    }

    /// Says what went wrong without the URL, which is a secret in the case of a webhook.
    public String reason() {
        return reason;
    }

    public Kind kind() {
        return kind;
    }
}
