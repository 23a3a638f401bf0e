package moldau.trials.security;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.DefaultJwtValidator;
import org.apache.kafka.common.security.oauthbearer.JwtValidator;
import org.apache.kafka.common.security.oauthbearer.JwtValidatorException;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerToken;
import org.apache.kafka.common.security.plain.PlainAuthenticateCallback;
import org.apache.kafka.common.security.scram.ScramCredentialCallback;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;

/// Login plug-ins as a company writes them for Apache Kafka. They run in a node's process.
public final class CompanyPlugins {
    private CompanyPlugins() {}

    /// Stands in for LDAP: a password is the user's name and the option `suffix`. The user `slow` creates the file in
    /// the option `gate`, and waits until that is deleted. It is not thread-safe, which Apache Kafka allows.
    public static final class Directory implements AuthenticateCallbackHandler {
        private Map<String, ?> options;
        private String user;

        @Override
        public void configure(Map<String, ?> settings, String mechanism, List<AppConfigurationEntry> entries) {
            options = entries.getFirst().getOptions();
        }

        @Override
        public void handle(Callback[] callbacks) throws IOException {
            user = ((NameCallback) callbacks[0]).getDefaultName();
            if (user.equals("broken")) throw new IOException("the directory is down");
            if (user.equals("slow")) {
                Path gate = Files.createFile(Path.of((String) options.get("gate")));
                while (Files.exists(gate)) LockSupport.parkNanos(10_000_000);
            }
            String password = user + options.get("suffix");
            if (callbacks[1] instanceof PlainAuthenticateCallback plain) {
                plain.authenticated(password.equals(new String(plain.password())));
                return;
            }
            try {
                ((ScramCredentialCallback) callbacks[1]).scramCredential(
                        new ScramFormatter(ScramMechanism.SCRAM_SHA_256).generateCredential(password, 4_096));
            } catch (NoSuchAlgorithmException e) {
                throw new IOException(e);
            }
        }

        @Override
        public void close() {}
    }

    /// Leaves the signature to Apache Kafka's validator, and refuses the user `fired`.
    public static final class StaffOnly implements JwtValidator {
        private final JwtValidator usual = new DefaultJwtValidator();

        @Override
        public void configure(Map<String, ?> settings, String mechanism, List<AppConfigurationEntry> entries) {
            usual.configure(settings, mechanism, entries);
        }

        @Override
        public OAuthBearerToken validate(String text) {
            OAuthBearerToken token = usual.validate(text);
            if (token.principalName().equals("fired")) throw new JwtValidatorException("no longer of the staff");
            return token;
        }
    }
}
