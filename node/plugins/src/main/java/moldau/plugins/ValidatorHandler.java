package moldau.plugins;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.JwtValidator;
import org.apache.kafka.common.security.oauthbearer.JwtValidatorException;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerExtensionsValidatorCallback;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallback;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Makes a server callback handler of the class in `sasl.oauthbearer.jwt.validator.class`.
record ValidatorHandler(JwtValidator validator) implements AuthenticateCallbackHandler {
    private static final Logger LOG = LoggerFactory.getLogger(ValidatorHandler.class);

    @Override
    public void configure(Map<String, ?> settings, String mechanism, List<AppConfigurationEntry> entries) {
        validator.configure(settings, mechanism, entries);
    }

    @Override
    public void handle(Callback[] callbacks) throws UnsupportedCallbackException {
        for (Callback each : callbacks) {
            switch (each) {
                case OAuthBearerValidatorCallback asked -> validate(asked);
                case OAuthBearerExtensionsValidatorCallback asked ->
                        asked.inputExtensions().map().keySet().forEach(asked::valid);
                default -> throw new UnsupportedCallbackException(each);
            }
        }
    }

    private void validate(OAuthBearerValidatorCallback asked) {
        try {
            asked.token(validator.validate(asked.tokenValue()));
        } catch (JwtValidatorException refusal) {
            LOG.debug("{} has refused a token", validator.getClass().getName(), refusal);
            asked.error("invalid_token", null, null);
        }
    }

    @Override
    public void close() {
        try {
            validator.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
