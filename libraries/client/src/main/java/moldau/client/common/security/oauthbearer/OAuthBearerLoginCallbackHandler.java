package moldau.client.common.security.oauthbearer;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.login.AppConfigurationEntry;
import moldau.base.settings.SecuritySettings;
import moldau.base.settings.Setting;
import moldau.client.common.config.ConfigException;
import moldau.client.common.config.ConfigVariables;
import moldau.client.common.config.NamedClass;
import moldau.client.common.security.auth.AuthenticateCallbackHandler;
import moldau.client.common.security.auth.SaslExtensions;
import moldau.client.common.security.auth.SaslExtensionsCallback;

/// Gets tokens from a [JwtRetriever], and extensions from the JAAS options that start with `extension_`.
public class OAuthBearerLoginCallbackHandler implements AuthenticateCallbackHandler {
    public static final String CLIENT_ID_CONFIG = "clientId";
    public static final String CLIENT_SECRET_CONFIG = "clientSecret";
    public static final String SCOPE_CONFIG = "scope";
    public static final String CLIENT_ID_DOC = "The OAuth client id.";
    public static final String CLIENT_SECRET_DOC = "The OAuth client secret.";
    public static final String SCOPE_DOC = "The scope to request for tokens.";

    private JwtRetriever retriever;
    private JwtValidator validator;
    private final Map<String, String> extensions = new HashMap<>();

    @Override
    public void configure(Map<String, ?> configs, String saslMechanism, List<AppConfigurationEntry> jaasConfigEntries) {
        validator = made(configs, SecuritySettings.SASL_OAUTHBEARER_JWT_VALIDATOR_CLASS, JwtValidator.class);
        validator.configure(configs, saslMechanism, jaasConfigEntries);
        retriever = made(configs, SecuritySettings.SASL_OAUTHBEARER_JWT_RETRIEVER_CLASS, JwtRetriever.class);
        retriever.configure(configs, saslMechanism, jaasConfigEntries);
        for (AppConfigurationEntry entry : jaasConfigEntries) {
            ConfigVariables.under("extension_", entry.getOptions()).forEach((name, value) -> {
                if (!name.matches("[A-Za-z]+") || name.equals("auth")) {
                    throw new ConfigException("An extension's name must consist of letters and cannot be auth, but is "
                            + name + ".");
                }
                extensions.put(name, value.toString());
            });
        }
    }

    private static <T> T made(Map<String, ?> configs, Setting<String> setting, Class<T> kind) {
        Object named = Objects.requireNonNullElse(configs.get(setting.key()), setting.preset());
        return kind.isInstance(named) ? kind.cast(named) : NamedClass.instance(NamedClass.of(setting.key(), named,
                kind));
    }

    @Override
    public void handle(Callback[] callbacks) throws IOException, UnsupportedCallbackException {
        if (retriever == null) throw new IllegalStateException("Call configure() before asking for a token.");
        for (Callback callback : callbacks) {
            switch (callback) {
                case OAuthBearerTokenCallback asked -> answer(asked);
                case SaslExtensionsCallback asked -> asked.extensions(new SaslExtensions(extensions));
                default -> throw new UnsupportedCallbackException(callback);
            }
        }
    }

    private void answer(OAuthBearerTokenCallback asked) {
        try {
            asked.token(validator.validate(retriever.retrieve()));
        } catch (JwtValidatorException useless) {
            asked.error("invalid_token", useless.getMessage(), null);
        }
    }

    @Override
    public void close() {
        NamedClass.closeQuietly(retriever);
        NamedClass.closeQuietly(validator);
    }
}
