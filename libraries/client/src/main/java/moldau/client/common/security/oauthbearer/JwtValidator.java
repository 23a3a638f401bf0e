package moldau.client.common.security.oauthbearer;

import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import javax.security.auth.login.AppConfigurationEntry;

/// Parses a token, and rejects an invalid one. Name it in `sasl.oauthbearer.jwt.validator.class`.
public interface JwtValidator extends Closeable {
    default void configure(Map<String, ?> configs, String saslMechanism,
            List<AppConfigurationEntry> jaasConfigEntries) {
    }

    OAuthBearerToken validate(String accessToken) throws JwtValidatorException;

    @Override
    default void close() throws IOException {
    }
}
