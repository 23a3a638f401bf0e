package moldau.plugins;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.login.AppConfigurationEntry;
import moldau.base.fault.Malformed;
import moldau.base.settings.Secret;
import moldau.base.settings.Settings;
import moldau.broker.config.ListenerJaas;
import moldau.broker.plugin.LoginHandler;
import moldau.broker.plugin.LoginUndecided;
import moldau.state.cluster.Scram;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.auth.SaslExtensions;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerExtensionsValidatorCallback;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerToken;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallback;
import org.apache.kafka.common.security.plain.PlainAuthenticateCallback;
import org.apache.kafka.common.security.scram.ScramCredentialCallback;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// `sasl.server.callback.handler.class`, of one listener and mechanism. Apache Kafka makes a handler for each network
/// thread, so handlers need not be thread-safe. Here too, each instance serves one call at a time.
final class AdaptedLoginHandler implements LoginHandler {
    private static final Logger LOG = LoggerFactory.getLogger(AdaptedLoginHandler.class);
    /// Under this name, principal builders ask for the token.
    private static final String TOKEN = "OAUTHBEARER.token";

    private interface Question<A> {
        /// Returns null for a refusal.
        A ask(AuthenticateCallbackHandler handler) throws IOException, UnsupportedCallbackException;
    }

    private final Plugin<?> plugin;
    private final List<AuthenticateCallbackHandler> all = new CopyOnWriteArrayList<>();
    private final BlockingQueue<AuthenticateCallbackHandler> idle = new ArrayBlockingQueue<>(CALLS_MAX, true);

    AdaptedLoginHandler(Plugin<?> plugin) {
        this.plugin = plugin;
    }

    /// @param its the settings of the listener's mechanism
    /// @throws moldau.broker.config.SettingsRefused if the plug-in cannot be made or configured
    void start(Callable<AuthenticateCallbackHandler> maker, Settings its, ListenerJaas jaas) {
        List<AppConfigurationEntry> entries = jaas.all().stream().map(each -> new AppConfigurationEntry(
                each.module(), AppConfigurationEntry.LoginModuleControlFlag.REQUIRED, each.options())).toList();
        Map<String, Object> values = HandlerSettings.of(its, jaas.mechanism(), plugin);
        while (all.size() < CALLS_MAX) {
            AuthenticateCallbackHandler handler = plugin.begin("its constructor", maker);
            plugin.begin("configure", () -> {
                handler.configure(new HashMap<>(values), jaas.mechanism(), entries);
                return null;
            });
            all.add(handler);
            idle.add(handler);
        }
    }

    @Override
    public boolean accepts(String user, Secret password) {
        return callHandler(handler -> {
            var verdict = new PlainAuthenticateCallback(password.reveal().toCharArray());
            handler.handle(new Callback[] {new NameCallback("username", user), verdict});
            return verdict.authenticated();
        }).orElse(false);
    }

    @Override
    public Scram credential(String user) {
        return callHandler(handler -> {
            var asked = new ScramCredentialCallback();
            handler.handle(new Callback[] {new NameCallback("username", user), asked});
            return asked.scramCredential();
        }).map(it -> new Scram(it.salt(), it.storedKey(), it.serverKey(), it.iterations())).orElse(null);
    }

    @Override
    public Accepted validate(String token, Map<String, String> extensions) {
        if (token.isEmpty()) throw new Malformed("the token is empty");
        return callHandler(handler -> validate(handler, token, extensions))
                .orElseThrow(() -> new Malformed("the listener's plug-in has refused the token"));
    }

    private static Accepted validate(AuthenticateCallbackHandler handler, String text, Map<String, String> extensions)
            throws IOException, UnsupportedCallbackException {
        var ofToken = new OAuthBearerValidatorCallback(text);
        handler.handle(new Callback[] {ofToken});
        OAuthBearerToken token = ofToken.token();
        if (token == null) return null;
        var ofExtensions = new OAuthBearerExtensionsValidatorCallback(token, new SaslExtensions(extensions));
        try {
            handler.handle(new Callback[] {ofExtensions});
        } catch (UnsupportedCallbackException _) {
            // A handler need not know about extensions, which are then ignored.
        }
        if (!ofExtensions.invalidExtensions().isEmpty()) return null;
        var negotiated = new HashMap<String, Object>(ofExtensions.validatedExtensions());
        negotiated.put(TOKEN, token);
        return new Accepted(Objects.requireNonNull(token.principalName(), "the token has no principal"),
                token.lifetimeMs(), negotiated);
    }

    /// Calls an idle handler. Its exception messages may quote credentials, so neither the client nor the audit log
    /// gets them.
    private <A> Optional<A> callHandler(Question<A> question) {
        AuthenticateCallbackHandler handler = borrow();
        try {
            return plugin.call("handle", () -> {
                try {
                    return Optional.ofNullable(question.ask(handler));
                } catch (AuthenticationException refusal) {
                    LOG.debug("{} has refused a login", plugin, refusal);
                    return Optional.empty();
                }
            }, _ -> {
                throw new Malformed("the listener's plug-in could not check the credentials; see the node's log");
            });
        } finally {
            idle.add(handler);
        }
    }

    private AuthenticateCallbackHandler borrow() {
        try {
            AuthenticateCallbackHandler handler = idle.poll(Plugin.PATIENCE_MS, TimeUnit.MILLISECONDS);
            if (handler != null) return handler;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        throw new LoginUndecided("the listener's plug-in is busy with other logins");
    }

    CompletableFuture<?> close() {
        return CompletableFuture.allOf(all.stream().map(each -> plugin.later("close", () -> {
            each.close();
            return null;
        }, null)).toArray(CompletableFuture<?>[]::new));
    }
}
