package moldau.client.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.HashMap;
import java.util.Map;
import moldau.client.engine.admin.ClusterAdmin;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// No client here connects to its address.
class MissingPluginsTest {
    @ParameterizedTest
    @ValueSource(strings = {"ssl.engine.factory.class", "sasl.login.callback.handler.class",
        "sasl.oauthbearer.jwt.retriever.class", "sasl.oauthbearer.jwt.validator.class"})
    void aClientDoesNotStartWithoutItsPlugin(String setting) {
        var settings = new HashMap<>(Map.of("bootstrap.servers", "127.0.0.1:1", "security.protocol", "SASL_SSL",
                "sasl.mechanism", "OAUTHBEARER", "sasl.login.callback.handler.class",
                "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginCallbackHandler"));
        settings.put(setting, "com.example.Missing");

        var refusal = assertThrows(IllegalArgumentException.class, () -> ClusterAdmin.open(settings));

        assertEquals(setting + " names com.example.Missing, which is not on the class path. Add its jar, or remove the"
                + " setting.", refusal.getMessage());
    }

    @Test
    void kafkasOwnFactoryIsBuiltIn() {
        try (var admin = ClusterAdmin.open(Map.of("bootstrap.servers", "127.0.0.1:1", "security.protocol", "SSL",
                "ssl.engine.factory.class", "org.apache.kafka.common.security.ssl.DefaultSslEngineFactory"))) {
            assertFalse(admin.hasFailed());
        }
    }
}
