package moldau.plugins;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import moldau.base.fault.Malformed;
import moldau.base.settings.SecurityKeys;
import moldau.swap.client.net.DetachedLogin;
import moldau.wire.sasl.Credentials;
import moldau.wire.sasl.Mechanism;
import org.apache.kafka.common.security.oauthbearer.ClientJwtValidator;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginCallbackHandler;

/// A login of this node elsewhere, with the classes of a plug-in: a login callback handler, a JWT retriever, or a JAAS
/// module with its own mechanism. Our client does the work, as it would in an application.
final class AdaptedMechanism implements Mechanism {
    private final Plugin<?> plugin;
    private final Map<String, String> settings;
    private final Set<AdaptedMechanism> open;
    /// Null until a connection needs it, because making it may block.
    private DetachedLogin login;

    /// @param open the set of open mechanisms, from which this one removes itself when it is closed
    AdaptedMechanism(Plugin<?> plugin, Map<String, String> client, Set<AdaptedMechanism> open) {
        this.plugin = plugin;
        this.settings = new HashMap<>(client);
        this.open = open;
        if (name().equals(Credentials.OAUTHBEARER)) {
            settings.putIfAbsent(SecurityKeys.SASL_LOGIN_CALLBACK_HANDLER_CLASS,
                    OAuthBearerLoginCallbackHandler.class.getName());
        }
        // The listener's validator is for the tokens of others. The node only reads when its own token expires.
        settings.put(SecurityKeys.SASL_OAUTHBEARER_JWT_VALIDATOR_CLASS, ClientJwtValidator.class.getName());
        // Security providers would change how the whole process checks certificates.
        settings.remove(SecurityKeys.SECURITY_PROVIDERS);
    }

    @Override
    public String name() {
        return settings.getOrDefault(SecurityKeys.SASL_MECHANISM, Credentials.GSSAPI);
    }

    @Override
    public UnaryOperator<byte[]> begin(String host) {
        var exchange = new AtomicReference<UnaryOperator<byte[]>>();
        return challenge -> plugin.call("login", () -> {
            if (exchange.get() == null) exchange.set(login().begin(host));
            return exchange.get().apply(challenge);
        }, _ -> {
            // A mirror's status shows this text, and the plug-in's own words may quote its credentials.
            throw new Malformed("the login plug-in failed; the node's log says why");
        });
    }

    private synchronized DetachedLogin login() {
        if (!open.contains(this)) throw new IllegalStateException("the login is no longer in use");
        if (login == null) login = new DetachedLogin(settings);
        return login;
    }

    @Override
    public void release() {
        close();
    }

    CompletableFuture<?> close() {
        open.remove(this);
        return plugin.later("close", this::logOut, null);
    }

    private synchronized Void logOut() {
        if (login != null) login.close();
        login = null;
        return null;
    }
}
