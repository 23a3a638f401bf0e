package moldau.client.common.security.oauthbearer;

import java.util.Objects;
import javax.security.auth.callback.Callback;

/// Asks a handler for a token.
public class OAuthBearerTokenCallback implements Callback {
    private OAuthBearerToken token;
    private String errorCode;
    private String errorDescription;
    private String errorUri;

    public OAuthBearerToken token() {
        return token;
    }

    public String errorCode() {
        return errorCode;
    }

    public String errorDescription() {
        return errorDescription;
    }

    public String errorUri() {
        return errorUri;
    }

    public void token(OAuthBearerToken token) {
        this.token = Objects.requireNonNull(token);
        errorCode = null;
        errorDescription = null;
        errorUri = null;
    }

    /// Reports an OAuth error (RFC 6749, RFC 7628). Only the first parameter is required.
    public void error(String errorCode, String errorDescription, String errorUri) {
        if (errorCode.isEmpty()) throw new IllegalArgumentException("An error needs a code, such as invalid_token.");
        this.errorCode = errorCode;
        this.errorDescription = errorDescription;
        this.errorUri = errorUri;
        token = null;
    }
}
