package moldau.broker.config;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.base.settings.PropertiesText;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.ConfigResource;
import org.junit.jupiter.api.Test;

/// A lock that is asked for and not there keeps a node from starting, however it is asked for.
class ProtectionTest {
    private static final String NODE = """
            process.roles=broker,controller
            node.id=1
            controller.listener.names=CONTROLLER
            controller.quorum.bootstrap.servers=127.0.0.1:9093
            """;

    @Test
    void certificatesOfClientsCannotBeAskedFor() {
        String listeners = "listeners=PLAINTEXT://:9092,CONTROLLER://:9093\n";

        for (String key : List.of("ssl.client.auth", "listener.name.plaintext.ssl.client.auth")) {
            assertTrue(refused(NODE + listeners + key + "=required")
                    .startsWith(key + " requires a client certificate, but none of the listeners "
                            + "that it applies to uses TLS"));
        }
    }

    @Test
    void aPlugInThatGuardsAListenerIsRefusedUnlessItIsApaches() {
        String node = NODE + "listeners=PLAINTEXT://:9092,CONTROLLER://:9093\n";
        String handler = "listener.name.external.oauthbearer.sasl.server.callback.handler.class";

        for (String key : List.of(handler, "sasl.server.callback.handler.class", "ssl.engine.factory.class",
                "sasl.oauthbearer.jwt.validator.class", "principal.builder.class", "security.providers")) {
            assertTrue(refused(node + key + "=a.B").startsWith(key + " names a plug-in that decides which"));
        }
        assertTrue(refused(node + handler + "=org.apache.kafka.common.security.ldap.Handler").contains("plug-in"));
        for (String key : List.of("sasl.server.callback.handler.class", handler.replace("oauthbearer", "gssapi"),
                handler.replace("external", "EXTERNAL"))) {
            assertTrue(refused(node + "moldau.plugins=jars\n" + key + "=a.B").contains("would not be asked"), key);
        }
        NodeSettings good = Nodes.read(PropertiesText.parse(node + handler
                + "=org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallbackHandler"));
        assertDoesNotThrow(() -> SettingsRefused.unlessProtected(good));
    }

    @Test
    void rulesAreKeptByTheStandardAuthorizerOnly() {
        String node = NODE + "listeners=PLAINTEXT://:9092,CONTROLLER://:9093\nauthorizer.class.name=";
        String standard = "org.apache.kafka.metadata.authorizer.StandardAuthorizer";

        assertTrue(refused(node + "a.B").startsWith(
                "authorizer.class.name names an authorizer plug-in (a.B). Moldau loads plug-ins only if"));
        assertTrue(refused(node + standard + "\nsuper.users=User:a; b")
                .startsWith("super.users contains b, which is not a principal"));
        NodeSettings good = Nodes.read(PropertiesText.parse(node + standard + "\nsuper.users=User:CN=a,O=b;User:c"));
        assertDoesNotThrow(() -> SettingsRefused.unlessProtected(good));
        assertEquals(List.of("User:CN=a,O=b", "User:c"), AccessSettings.superUsers(good.settings()));
        NodeSettings many = Nodes.read(PropertiesText.parse(node + standard + "\nsuper.users=Group:ops;User:*;User:c"));
        assertEquals(2, Protection.warnings(many.settings()).size());
    }

    @Test
    void variablesOfAContainerAskForItAsWell() {
        Map<String, String> given = new HashMap<>(PropertiesText.parse(NODE));
        given.putAll(EnvironmentSettings.read(Map.of(
                "KAFKA_ADVERTISED_LISTENERS", "SASL_SSL://h:9092",
                "KAFKA_CFG_LISTENERS", "SASL_SSL://:9092,CONTROLLER://:9093",
                "KAFKA_LISTENER_SECURITY_PROTOCOL_MAP", "CONTROLLER:PLAINTEXT,SASL_SSL:SASL_SSL",
                "KAFKA_INTER_BROKER_LISTENER_NAME", "SASL_SSL",
                "KAFKA_AUTHORIZER_CLASS_NAME", "a.B")));

        var refused = assertThrows(SettingsRefused.class,
                () -> SettingsRefused.unlessProtected(Nodes.read(given)));

        assertEquals(1, refused.complaints().size());
    }

    @Test
    void whatIsPlainAndOpenOnPurposeStarts() {
        assertDoesNotThrow(() -> SettingsRefused.unlessProtected(Nodes.development(Map.of())));
        NodeSettings plain = Nodes.read(PropertiesText.parse(NODE + """
                listeners=IN://:9092,SSL://:9094,CONTROLLER://:9093
                inter.broker.listener.name=IN
                listener.security.protocol.map=IN:PLAINTEXT,SSL:PLAINTEXT,CONTROLLER:PLAINTEXT,X:SSL
                authorizer.class.name=
                ssl.client.auth=none
                ssl.keystore.location=/k
                """));
        assertDoesNotThrow(() -> SettingsRefused.unlessProtected(plain));
    }

    @Test
    void certificatesMayBeAskedForWhereOneListenerSpeaksTls() {
        NodeSettings node = Nodes.read(PropertiesText.parse(NODE + """
                listeners=PLAINTEXT://:9092,OUT://:9094,CONTROLLER://:9093
                listener.security.protocol.map=PLAINTEXT:PLAINTEXT,OUT:SSL,CONTROLLER:PLAINTEXT
                ssl.client.auth=required
                """));
        assertDoesNotThrow(() -> SettingsRefused.unlessProtected(node));
    }

    @Test
    void aRunningNodeTakesNoSuchChange() {
        NodeSettings node = Nodes.development(Map.of());
        var rules = new NodeConfigRules(node);

        for (Map<String, String> change : List.of(
                Map.of("listeners", "SSL://h:9094"),
                Map.of("listener.security.protocol.map", "PLAINTEXT:SSL"),
                Map.of("ssl.client.auth", "required"),
                Map.of("listener.name.plaintext.ssl.client.auth", "required"))) {
            assertEquals(42, rules.check(ClusterImage.EMPTY, ConfigResource.broker(1), Map.of(), change).code(),
                    change.toString());
        }
    }

    private static String refused(String text) {
        NodeSettings node = Nodes.read(PropertiesText.parse(text));
        var refused = assertThrows(SettingsRefused.class, () ->
                SettingsRefused.unlessProtected(node));
        assertEquals(1, refused.complaints().size(), refused.getMessage());
        return refused.getMessage();
    }
}
