package moldau.client.common.security.oauthbearer;

import java.util.Objects;
import javax.security.auth.callback.Callback;

/// Asks a handler whether a token is valid.
public class OAuthBearerValidatorCallback implements Callback {
    private final String tokenValue;
    private OAuthBearerToken token;
    private String errorStatus;
    private String errorScope;
    private String errorOpenIDConfiguration;

    public OAuthBearerValidatorCallback(String tokenValue) {
        if (tokenValue.isEmpty()) throw new IllegalArgumentException("The token cannot be empty.");
        this.tokenValue = tokenValue;
    }

    public String tokenValue() {
        return tokenValue;
    }

    public OAuthBearerToken token() {
        return token;
    }

    public String errorStatus() {
        return errorStatus;
    }

    public String errorScope() {
        return errorScope;
    }

    public String errorOpenIDConfiguration() {
        return errorOpenIDConfiguration;
    }

    public void token(OAuthBearerToken token) {
        this.token = Objects.requireNonNull(token);
        errorStatus = null;
        errorScope = null;
        errorOpenIDConfiguration = null;
    }

    /// Reports an OAuth error (RFC 6749, RFC 7628). Only the first parameter is required.
    public void error(String errorStatus, String errorScope, String errorOpenIDConfiguration) {
        if (errorStatus.isEmpty()) throw new IllegalArgumentException("An error needs a code, such as invalid_token.");
        this.errorStatus = errorStatus;
        this.errorScope = errorScope;
        this.errorOpenIDConfiguration = errorOpenIDConfiguration;
        token = null;
    }
}
