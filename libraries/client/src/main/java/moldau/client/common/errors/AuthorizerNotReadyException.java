package moldau.client.common.errors;

/// The authorizer has not loaded its ACLs yet.
public class AuthorizerNotReadyException extends RetriableException {
    private static final long serialVersionUID = 1L;

    public AuthorizerNotReadyException() {
    }
}
