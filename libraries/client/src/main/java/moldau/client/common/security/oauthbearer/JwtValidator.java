package moldau.client.common.security.oauthbearer;

import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import javax.security.auth.login.AppConfigurationEntry;

/// Reads a token, and refuses one that is of no use. Named by `sasl.oauthbearer.jwt.validator.class`.
public interface JwtValidator extends Closeable {
    default void configure(Map<String, ?> configs, String saslMechanism,
            List<AppConfigurationEntry> jaasConfigEntries) {
    }

    OAuthBearerToken validate(String accessToken) throws JwtValidatorException;

    @Override
    default void close() throws IOException {
    }
}
