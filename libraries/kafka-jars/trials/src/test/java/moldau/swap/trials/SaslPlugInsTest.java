package moldau.swap.trials;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import javax.security.auth.Subject;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.callback.PasswordCallback;
import javax.security.auth.spi.LoginModule;
import javax.security.sasl.AuthorizeCallback;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;
import moldau.client.common.KafkaException;
import moldau.client.common.errors.AuthenticationException;
import moldau.client.common.serialization.StringSerializer;
import moldau.client.producer.KafkaProducer;
import moldau.client.producer.ProducerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The client with SASL mechanisms and JAAS login modules that are not Kafka's.
class SaslPlugInsTest {
    private static final String MODULE = "moldau.swap.trials.SaslPlugInsTest$VaultModule";

    @TempDir
    private Path folder;

    /// In both of the JDK's mechanisms the server speaks first, and in DIGEST-MD5 it also has the last word.
    @ParameterizedTest
    @ValueSource(strings = {"CRAM-MD5", "DIGEST-MD5", "PLAIN"})
    void aLoginModuleProvidesThePassword(String mechanism) throws Exception {
        try (var proxy = new SaslProxy(folder, () -> mechanism.equals("PLAIN") ? new Plain() : ofJdk(mechanism))) {
            assertEquals(0, send(proxy.address(), mechanism, MODULE + " required key=right;"));
            var refused = assertThrows(ExecutionException.class,
                    () -> send(proxy.address(), mechanism, MODULE + " required key=wrong;"));
            assertInstanceOf(AuthenticationException.class, refused.getCause());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "AWS_MSK_IAM, no.such.Module, needs no.such.Module on the class path",
        "NO_SUCH, " + MODULE + ", No Java security provider has the sasl.mechanism NO_SUCH",
        "CRAM-MD5, java.lang.String, has to implement javax.security.auth.spi.LoginModule",
        "CRAM-MD5, com.sun.security.auth.module.JndiLoginModule, is not allowed",
        "PLAIN, com.sun.security.auth.module.LdapLoginModule, is not allowed"})
    void wrongSettingsAreRefusedWhenTheClientIsCreated(String mechanism, String module, String message) {
        assertRefused(mechanism, module + " required;", message);
    }

    @Test
    void aMechanismOfAPlugInNeedsALoginModule() {
        assertRefused("AWS_MSK_IAM", null, "needs a login module in sasl.jaas.config");
    }

    private static void assertRefused(String mechanism, String jaas, String message) {
        var refused = assertThrows(KafkaException.class, () -> producer("127.0.0.1:9", mechanism, jaas).close());
        assertTrue(refused.getMessage().contains(message), refused.getMessage());
    }

    private static long send(String address, String mechanism, String jaas) throws Exception {
        try (var producer = producer(address, mechanism, jaas)) {
            return producer.send(new ProducerRecord<>("orders", "one")).get().offset();
        }
    }

    private static KafkaProducer<String, String> producer(String address, String mechanism, String jaas) {
        var settings = new HashMap<String, Object>(Map.of("bootstrap.servers", address,
                "security.protocol", "SASL_PLAINTEXT", "sasl.mechanism", mechanism));
        if (jaas != null) settings.put("sasl.jaas.config", jaas);
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    private static SaslProxy.Authenticator ofJdk(String mechanism) throws SaslException {
        SaslServer server = Sasl.createSaslServer(mechanism, "kafka", "127.0.0.1", Map.of(), callbacks -> {
            for (Callback each : callbacks) {
                if (each instanceof PasswordCallback password) password.setPassword("right-secret".toCharArray());
                if (each instanceof AuthorizeCallback user) user.setAuthorized(user.getAuthorizationID().equals("ann"));
            }
        });
        return new SaslProxy.Authenticator() {
            @Override
            public byte[] answer(byte[] message) throws SaslException {
                return server.evaluateResponse(message);
            }

            @Override
            public boolean isComplete() {
                return server.isComplete();
            }
        };
    }

    private static final class Plain implements SaslProxy.Authenticator {
        private boolean isComplete;

        @Override
        public byte[] answer(byte[] message) throws SaslException {
            isComplete = new String(message, UTF_8).equals("\0ann\0right-secret");
            if (!isComplete) throw new SaslException();
            return null;
        }

        @Override
        public boolean isComplete() {
            return isComplete;
        }
    }

    /// Derives the password from its option `key`, as a module that asks a secret store would.
    public static final class VaultModule implements LoginModule {
        @Override
        public void initialize(Subject subject, CallbackHandler handler, Map<String, ?> state, Map<String, ?> options) {
            subject.getPublicCredentials().add("ann");
            subject.getPrivateCredentials().add(options.get("key") + "-secret");
        }

        @Override
        public boolean login() {
            return true;
        }

        @Override
        public boolean commit() {
            return true;
        }

        @Override
        public boolean abort() {
            return false;
        }

        @Override
        public boolean logout() {
            return true;
        }
    }
}
