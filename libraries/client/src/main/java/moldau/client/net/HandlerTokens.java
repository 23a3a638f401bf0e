package moldau.client.net;

import java.util.Map;
import javax.security.auth.Subject;
import javax.security.auth.login.LoginException;
import moldau.base.fault.Malformed;
import moldau.client.common.security.auth.AuthenticateCallbackHandler;
import moldau.client.common.security.auth.SaslExtensions;
import moldau.client.common.security.oauthbearer.OAuthBearerLoginModule;
import moldau.client.common.security.oauthbearer.OAuthBearerToken;
import moldau.client.common.utils.Time;
import moldau.wire.sasl.BackgroundRenewal;
import moldau.wire.sasl.Bearer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Gets OAuth tokens from a program's login callback handler. All connections share a token for most of its lifetime.
final class HandlerTokens implements Bearer.Supplier, BackgroundRenewal.Source {
    private static final Logger LOG = LoggerFactory.getLogger(HandlerTokens.class);

    private final AuthenticateCallbackHandler handler;
    private final double usedShare;
    private byte[] message;
    private long staleAtMs;
    private long expiresAtMs;

    /// @param usedShare the fraction of a token's lifetime after which it is renewed
    HandlerTokens(AuthenticateCallbackHandler handler, double usedShare) {
        this.handler = handler;
        this.usedShare = usedShare;
    }

    @Override
    public synchronized byte[] firstMessage() {
        long nowMs = nowMs();
        if (nowMs < staleAtMs) return message.clone();
        try {
            logIn(nowMs);
        } catch (LoginException none) {
            failed(none.getMessage());
        } catch (Throwable thrown) {
            failed(handler.getClass().getName() + " failed: " + thrown);
        }
        return message.clone();
    }

    @Override
    public synchronized BackgroundRenewal.Token fetch() {
        byte[] current = firstMessage();
        return new BackgroundRenewal.Token(current, staleAtMs, expiresAtMs);
    }

    @Override
    public long nowMs() {
        return Time.SYSTEM.milliseconds();
    }

    /// Programs end on a failed authentication, so a short outage of the identity provider must not cause one.
    private void failed(String why) {
        if (nowMs() >= expiresAtMs) throw new Malformed(why);
        LOG.warn("The token could not be renewed, so the current one is used until it expires: {}", why);
    }

    /// Gets a token and reads its fields. They are read here, where the caller catches failures, because the token's
    /// class is plug-in code too.
    private void logIn(long nowMs) throws LoginException {
        var subject = new Subject();
        var module = new OAuthBearerLoginModule();
        module.initialize(subject, handler, Map.of(), Map.of());
        module.login();
        module.commit();
        OAuthBearerToken token = subject.getPrivateCredentials(OAuthBearerToken.class).iterator().next();
        message = Bearer.message(token.value(),
                subject.getPublicCredentials(SaslExtensions.class).iterator().next().map());
        expiresAtMs = token.lifetimeMs();
        staleAtMs = nowMs + (long) ((expiresAtMs - nowMs) * usedShare);
    }
}
