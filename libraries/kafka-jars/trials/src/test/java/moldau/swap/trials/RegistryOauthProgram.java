package moldau.swap.trials;

import java.util.Map;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.security.oauthbearer.JwtRetriever;
import org.apache.kafka.common.security.oauthbearer.internals.secured.ClientSecretRequestFormatter;
import org.apache.kafka.common.security.oauthbearer.internals.secured.ConfigurationUtils;
import org.apache.kafka.common.security.oauthbearer.internals.secured.HttpJwtRetriever;

/// Uses Apache's internal OAuth classes in the order in which a registry client's provider of tokens does.
final class RegistryOauthProgram {
    private RegistryOauthProgram() {}

    static void main() {
        System.out.println("the provider is loaded");
        try {
            retriever(new ConfigurationUtils(Map.of("id", "shop")));
        } catch (ConfigException refused) {
            System.out.println(refused.getMessage());
        }
    }

    /// The JVM verifies this method when it loads the class, even if nobody calls it.
    private static JwtRetriever retriever(ConfigurationUtils settings) {
        return new HttpJwtRetriever(
                new ClientSecretRequestFormatter(settings.validateString("id"), "dummy", null, false));
    }
}
