package moldau.client.common.security.auth;

import java.util.List;
import java.util.Map;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.login.AppConfigurationEntry;

/// Handles the callbacks of authentication. The client gets its tokens from the handler in
/// `sasl.login.callback.handler.class`.
public interface AuthenticateCallbackHandler extends CallbackHandler {
    void configure(Map<String, ?> configs, String saslMechanism, List<AppConfigurationEntry> jaasConfigEntries);

    void close();
}
