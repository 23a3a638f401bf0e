package moldau.client.common.errors;

/// The client sent more metrics than the broker takes.
public class TelemetryTooLargeException extends ApiException {
    private static final long serialVersionUID = 1L;

    public TelemetryTooLargeException(String message) {
        super(message);
    }
}
