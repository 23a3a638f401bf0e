package moldau.client.common.security.scram;

import java.util.Map;
import javax.security.auth.Subject;
import javax.security.auth.callback.CallbackHandler;
import moldau.client.common.security.plain.PlainLoginModule;

/// What `sasl.jaas.config` names for SCRAM: a name and a password, or those of a delegation token.
public class ScramLoginModule extends PlainLoginModule {
    public static final String TOKEN_AUTH_CONFIG = "tokenauth";

    @Override
    public void initialize(
            Subject subject, CallbackHandler callbackHandler, Map<String, ?> sharedState, Map<String, ?> options) {
        super.initialize(subject, callbackHandler, sharedState, options);
        if (Boolean.parseBoolean(String.valueOf(options.get(TOKEN_AUTH_CONFIG)))) {
            subject.getPublicCredentials().add(Map.of(TOKEN_AUTH_CONFIG, "true"));
        }
    }
}
