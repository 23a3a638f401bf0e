package moldau.client.common.security.auth;

import java.util.List;
import java.util.Map;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.login.AppConfigurationEntry;

/// A program's part in logging in. The client asks the one of `sasl.login.callback.handler.class` for tokens.
public interface AuthenticateCallbackHandler extends CallbackHandler {
    void configure(Map<String, ?> configs, String saslMechanism, List<AppConfigurationEntry> jaasConfigEntries);

    void close();
}
