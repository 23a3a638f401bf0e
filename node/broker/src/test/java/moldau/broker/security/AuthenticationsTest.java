package moldau.broker.security;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.File;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.base.Endpoint;
import moldau.base.Kerberos;
import moldau.base.Network.Connection;
import moldau.base.fault.Malformed;
import moldau.base.sim.Universe;
import moldau.base.sim.Weather;
import moldau.broker.config.NodeSettings;
import moldau.broker.connection.Principal;
import moldau.broker.plugin.NodePlugins;
import moldau.wire.sasl.JaasFile;
import org.junit.jupiter.api.Test;

/// Clients and files that Apache Kafka accepts give the same principals here.
class AuthenticationsTest {
    /// Returns an object whose methods answer by their names.
    private static <T> T standIn(Class<T> type, Map<String, Object> answers) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type},
                (_, method, _) -> answers.get(method.getName())));
    }

    /// kafka-python and aiokafka send the broker's service name as their authorization id.
    @Test
    void aKerberosClientIsWhoItsTicketSays() {
        var talk = standIn(Kerberos.GssExchange.class, Map.of("answer", new byte[0], "isOver", true,
                "peer", "ann@EXAMPLE.ORG", "actsFor", "kafka@b1.example.org"));
        var exchange = new Exchange.ByTicket(() -> talk, new KerberosNames("EXAMPLE.ORG", List.of("DEFAULT")));

        var proved = assertInstanceOf(Exchange.Result.Proved.class, exchange.next(new byte[0]));
        assertEquals("User:ann", proved.principal().toString());
    }

    @Test
    void aCertificateNeedsNoRuleWhereSaslNamesTheClient() {
        var settings = new HashMap<>(Map.of("node.id", "1", "process.roles", "broker",
                "listeners", "SSL://n1:9092,SASL_SSL://n1:9094", "inter.broker.listener.name", "SSL",
                "controller.listener.names", "CONTROLLER", "controller.quorum.voters", "2@n2:9093",
                "listener.security.protocol.map", "SSL:SSL,SASL_SSL:SASL_SSL,CONTROLLER:SSL",
                "sasl.enabled.mechanisms", "SCRAM-SHA-512", "ssl.principal.mapping.rules", "RULE:^CN=(node)$/$1/"));
        var all = new Authentications(new Universe(1, Weather.CALM).host("n1").boot(),
                ((NodeSettings.Read.Good) NodeSettings.read(settings)).node(), NodePlugins.NONE);
        var client = standIn(Connection.class, Map.of("certifiedName", "CN=ward", "peer", new Endpoint("ward", 1)));

        assertEquals(Principal.ANONYMOUS, all.of("SASL_SSL").recognized(client));
        assertThrows(Malformed.class, () -> all.of("SSL").recognized(client));
    }

    @Test
    void aJaasFileMayReferToSystemProperties() {
        byte[] file = """
                KafkaServer { a.PlainLoginModule required user_ann="${jaas.test}${/}x" user_bob="a$b${c"; };
                Other { a.PlainLoginModule required user_ann="${jaas.canary}"; };
                """.getBytes(UTF_8);
        System.setProperty("java.security.auth.login.config", "jaas.conf");
        System.setProperty("jaas.test", "$1");
        try {
            assertEquals(Map.of("user_ann", "$1" + File.separator + "x", "user_bob", "a$b${c"),
                    JaasFile.find(_ -> file, List.of("KafkaServer"), "PlainLoginModule").options());
            var unset = assertThrows(IllegalArgumentException.class,
                    () -> JaasFile.find(_ -> file, List.of("Other"), "PlainLoginModule"));
            assertFalse(unset.getMessage().contains("canary"), unset.getMessage());
        } finally {
            System.clearProperty("java.security.auth.login.config");
            System.clearProperty("jaas.test");
        }
    }
}
