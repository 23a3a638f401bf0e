package moldau.client.common.security.oauthbearer;

import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import javax.security.auth.Subject;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.login.LoginException;
import javax.security.auth.spi.LoginModule;
import moldau.client.common.security.auth.AuthenticateCallbackHandler;
import moldau.client.common.security.auth.SaslExtensions;
import moldau.client.common.security.auth.SaslExtensionsCallback;

/// What `sasl.jaas.config` names for OAUTHBEARER. It asks its handler for a token and extensions, and puts them into
/// the subject.
public class OAuthBearerLoginModule implements LoginModule {
    public static final String OAUTHBEARER_MECHANISM = "OAUTHBEARER";

    private Subject subject;
    private CallbackHandler handler;
    private OAuthBearerToken token;
    private SaslExtensions extensions;
    private boolean isCommitted;

    @Override
    public void initialize(
            Subject subject, CallbackHandler callbackHandler, Map<String, ?> sharedState, Map<String, ?> options) {
        if (!(Objects.requireNonNull(callbackHandler) instanceof AuthenticateCallbackHandler)) {
            throw new IllegalArgumentException(callbackHandler.getClass() + " is no AuthenticateCallbackHandler.");
        }
        this.subject = Objects.requireNonNull(subject);
        this.handler = callbackHandler;
    }

    @Override
    public boolean login() throws LoginException {
        if (token != null) throw new IllegalStateException("This module has a token: log out first.");
        var asked = new OAuthBearerTokenCallback();
        try {
            handler.handle(new Callback[] {asked});
            if (asked.token() == null) {
                throw new LoginException(handler.getClass().getName() + " has no token: " + asked.errorCode() + ", "
                        + asked.errorDescription());
            }
            extensions = requestExtensions();
        } catch (IOException | UnsupportedCallbackException failed) {
            throw (LoginException) new LoginException(handler.getClass().getName() + " failed: "
                    + failed).initCause(failed);
        }
        token = asked.token();
        return true;
    }

    private SaslExtensions requestExtensions() throws IOException {
        var asked = new SaslExtensionsCallback();
        try {
            handler.handle(new Callback[] {asked});
        } catch (UnsupportedCallbackException _) {
            // Most handlers do not support extensions.
        }
        return asked.extensions();
    }

    @Override
    public boolean commit() {
        if (token == null || isCommitted) return false;
        subject.getPrivateCredentials().add(token);
        subject.getPublicCredentials().add(extensions);
        isCommitted = true;
        return true;
    }

    @Override
    public boolean abort() {
        if (token == null || isCommitted) return false;
        token = null;
        return true;
    }

    @Override
    public boolean logout() {
        if (token == null) return false;
        if (!isCommitted) throw new IllegalStateException("A login is in progress: commit or abort it first.");
        subject.getPrivateCredentials().removeIf(each -> each == token);
        subject.getPublicCredentials().removeIf(each -> each == extensions);
        token = null;
        isCommitted = false;
        return true;
    }
}
