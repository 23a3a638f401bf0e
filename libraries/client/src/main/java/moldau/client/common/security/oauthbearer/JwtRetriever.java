package moldau.client.common.security.oauthbearer;

import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import javax.security.auth.login.AppConfigurationEntry;

/// Where [OAuthBearerLoginCallbackHandler] gets its tokens, named by `sasl.oauthbearer.jwt.retriever.class`.
public interface JwtRetriever extends Closeable {
    default void configure(Map<String, ?> configs, String saslMechanism,
            List<AppConfigurationEntry> jaasConfigEntries) {
    }

    /// Returns a token. It may block.
    String retrieve() throws JwtRetrieverException;

    @Override
    default void close() throws IOException {
    }
}
