package moldau.client.common.errors;

/// The subscription's pattern is not a regular expression.
public class InvalidRegularExpression extends ApiException {
    private static final long serialVersionUID = 1L;

    public InvalidRegularExpression(String message) {
        super(message);
    }
}
