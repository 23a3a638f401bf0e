package moldau.trials.security;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionException;
import javax.security.auth.callback.Callback;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerTokenCallback;
import org.apache.kafka.common.security.oauthbearer.internals.secured.BasicOAuthBearerToken;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.apache.kafka.common.security.scram.ScramLoginModule;

/// Logs in with Apache Kafka's client. The outcome is `out`, `in`, or `admin` for a user who may also list ACLs.
public final class KafkaLogin {
    static final String OAUTH = OAuthBearerLoginModule.class.getName() + " required ";
    static final String PLAIN = PlainLoginModule.class.getName() + " required ";
    static final String SCRAM = ScramLoginModule.class.getName() + " required ";

    private KafkaLogin() {}

    /// Presents the option `token` without looking into it.
    public static final class GivenToken implements AuthenticateCallbackHandler {
        private String token;

        @Override
        public void configure(Map<String, ?> settings, String mechanism, List<AppConfigurationEntry> entries) {
            token = (String) entries.getFirst().getOptions().get("token");
        }

        @Override
        public void handle(Callback[] callbacks) {
            if (!(callbacks[0] instanceof OAuthBearerTokenCallback asked)) return;
            asked.token(new BasicOAuthBearerToken(token, Set.of(), System.currentTimeMillis() + 600_000, "any", null));
        }

        @Override
        public void close() {}
    }

    static String withToken(String address, String token, String clientId) {
        return outcome(address, Map.of("sasl.mechanism", "OAUTHBEARER", "client.id", clientId,
                "sasl.login.callback.handler.class", GivenToken.class.getName(),
                "sasl.jaas.config", OAUTH + "token=\"" + token + "\";"));
    }

    static String withPassword(String address, String mechanism, String user, String password) {
        String module = mechanism.equals("PLAIN") ? PLAIN : SCRAM;
        return outcome(address, Map.of("sasl.mechanism", mechanism,
                "sasl.jaas.config", module + "username='%s' password='%s';".formatted(user, password)));
    }

    private static String outcome(String address, Map<String, String> login) {
        var settings = new HashMap<String, Object>(login);
        settings.putAll(Map.of("bootstrap.servers", address, "security.protocol", "SASL_PLAINTEXT"));
        try (Admin admin = Admin.create(settings)) {
            admin.describeAcls(AclBindingFilter.ANY).values().toCompletionStage().toCompletableFuture().join();
            return "admin";
        } catch (CompletionException e) {
            if (e.getCause() instanceof SaslAuthenticationException) return "out";
            if (e.getCause() instanceof ClusterAuthorizationException) return "in";
            throw e;
        }
    }
}
