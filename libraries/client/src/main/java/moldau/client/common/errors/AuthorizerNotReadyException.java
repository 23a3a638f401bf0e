package moldau.client.common.errors;

/// The authorizer has not read its rules yet.
public class AuthorizerNotReadyException extends RetriableException {
    private static final long serialVersionUID = 1L;

    public AuthorizerNotReadyException() {
    }
}
