package moldau.client.net;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.function.UnaryOperator;
import javax.security.auth.Subject;
import javax.security.auth.callback.CallbackHandler;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;
import moldau.base.fault.Malformed;
import moldau.wire.sasl.Mechanism;

/// A SASL mechanism of a Java security provider, which a JAAS module usually registers when it is loaded.
///
/// @param service the name of the brokers' service, which some mechanisms include in what they sign
/// @param settings all settings of the client
record ProvidedMechanism(String name, String service, Map<String, Object> settings, Subject subject,
        CallbackHandler handler) implements Mechanism {
    /// Throws [IllegalArgumentException] if no provider has the mechanism.
    ProvidedMechanism {
        boolean isProvided = Collections.list(Sasl.getSaslClientFactories()).stream()
                .anyMatch(factory -> List.of(factory.getMechanismNames(settings)).contains(name));
        if (!isProvided) {
            throw new IllegalArgumentException("No Java security provider has the sasl.mechanism " + name
                    + ". Check its spelling, and the login module in sasl.jaas.config.");
        }
    }

    @Override
    public UnaryOperator<byte[]> begin(String host) {
        return new Authentication(host);
    }

    /// Returns only the name, because the settings contain secrets.
    @Override
    public String toString() {
        return name;
    }

    private final class Authentication implements UnaryOperator<byte[]> {
        private final String host;
        private SaslClient client;

        Authentication(String host) {
            this.host = host;
        }

        @Override
        public byte[] apply(byte[] challenge) {
            try {
                return Subject.callAs(subject, () -> answer(challenge));
            } catch (CompletionException failed) {
                throw new Malformed(name + " failed: " + reasons(failed.getCause()));
            } catch (Throwable failed) {
                throw new Malformed(name + " failed: " + failed);
            }
        }

        private byte[] answer(byte[] challenge) throws SaslException {
            if (client == null) {
                client = Sasl.createSaslClient(new String[] {name}, null, service, host, settings, handler);
                if (client == null) throw new SaslException("its provider does not accept the client's settings");
                if (!client.hasInitialResponse()) return new byte[0];
            }
            byte[] answer = client.isComplete() ? null : client.evaluateChallenge(challenge);
            if (answer != null) return answer;
            // To stop here would skip the part in which the broker proves who it is.
            if (!client.isComplete()) return new byte[0];
            client.dispose();
            return null;
        }
    }

    /// Providers often wrap the message that tells what is wrong, such as missing credentials.
    private static String reasons(Throwable failure) {
        String own = failure.getMessage() == null ? failure.getClass().getName() : failure.getMessage();
        Throwable cause = failure.getCause();
        return cause == null ? own : own + " (" + cause + ")";
    }
}
