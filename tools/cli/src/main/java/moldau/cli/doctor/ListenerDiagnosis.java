package moldau.cli.doctor;

import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import moldau.base.Endpoint;
import moldau.cli.doctor.ListenerProbe.Service;
import moldau.client.Refused;
import moldau.wire.Errors;

/// Explains why a client failed at an address that accepts connections, by comparing the client's settings with what
/// a [ListenerProbe] found there.
///
/// @param settings of the client
/// @param failure what the client was told
/// @param addressFix what to do if the address itself is wrong
record ListenerDiagnosis(String step, Endpoint at, Map<String, String> settings, ListenerProbe listener,
        RuntimeException failure, String addressFix) {
    static String protocol(Map<String, String> settings) {
        return settings.getOrDefault("security.protocol", "PLAINTEXT").strip().toUpperCase(Locale.ROOT);
    }

    CheckResult result() {
        Service service = listener.service();
        if (service == Service.HTTP || service == Service.OTHER) {
            return failed(at + (service == Service.HTTP ? " is an HTTP server, not a Kafka listener."
                    : " responds, but not in Kafka's protocol."), addressFix);
        }
        if (service == Service.CONTROLLER) {
            return failed(at + " is the listener of a controller, which does not serve clients.",
                    "Use a listener that is not in controller.listener.names. " + addressFix);
        }
        if (service != Service.BROKER && !listener.usesTls()) {
            return failed(at + " accepts connections, but " + (service == Service.SILENT ? "does not respond."
                    : "closes them at once."), "Check that a running broker is behind this port, and not only a proxy"
                    + " or a container's published port. In a container, listeners must bind to 0.0.0.0 instead of"
                    + " localhost. " + addressFix);
        }
        CheckResult found = wrongProtocol();
        if (found == null && listener.usesTls()) found = tls();
        if (found == null) found = sasl();
        return found != null ? found
                : failed("The request to " + at + " failed: " + failure.getMessage(), "See the broker's log.");
    }

    private CheckResult wrongProtocol() {
        String own = protocol(settings);
        List<String> mechanisms = listener.mechanisms();
        boolean usesSasl = mechanisms == null ? own.startsWith("SASL") : !mechanisms.isEmpty();
        String wanted = (usesSasl ? "SASL_" : "") + (listener.usesTls() ? "SSL" : "PLAINTEXT");
        if (wanted.equals(own)) return null;
        String credentials = !usesSasl || own.startsWith("SASL") ? "" : " Also set sasl.mechanism to "
                + String.join(" or ", mechanisms) + ", and put the credentials in sasl.jaas.config.";
        return failed("The listener at " + at + " uses " + wanted + ", but the client uses " + own + ".",
                "Set security.protocol=" + wanted + " on the client." + credentials);
    }

    /// The JDK reports what is wrong with a certificate only in words, so some cases are recognized by those.
    private CheckResult tls() {
        boolean isHandshake = failure instanceof Refused refused && refused.isByTls();
        String words = String.valueOf(failure.getMessage());
        X509Certificate shown = listener.certificate();
        if (isHandshake && shown != null) {
            Instant from = shown.getNotBefore().toInstant();
            Instant until = shown.getNotAfter().toInstant();
            if (Instant.now().isAfter(until) || Instant.now().isBefore(from)) {
                return failed("The certificate of " + at + (Instant.now().isAfter(until) ? " expired at " + until
                        : " is not valid before " + from) + ".",
                        "Renew the certificate in the broker's ssl.keystore.location, or correct the clock.");
            }
            if (words.contains("not issued by a CA") || words.contains("trustAnchors")) {
                return failed("The client does not trust the certificate of " + at + ", which was issued by "
                        + shown.getIssuerX500Principal() + ".", "Add that CA's certificate to the client's"
                        + " ssl.truststore.location. The broker's keystore must include any intermediate CAs.");
            }
            if (words.contains("subject alternative") || words.contains("No name matching")) {
                return failed("The certificate of " + at + " is for " + names(shown) + ", not for " + at.host() + ".",
                        "Use a name of the certificate in bootstrap.servers and advertised.listeners, or issue a"
                        + " certificate with " + at.host() + " as a subject alternative name.");
            }
        }
        boolean isDenied = failure instanceof Refused && !isHandshake;
        if (listener.requiresCertificate() && !isDenied) {
            boolean hasKey = settings.containsKey("ssl.keystore.location") || settings.containsKey("ssl.keystore.key");
            return hasKey
                    ? failed("The listener at " + at + " requires a client certificate, and did not accept this"
                            + " client's: " + words, "Check that the certificate has not expired and that its CA is"
                            + " in the broker's ssl.truststore.location. If the listener also uses SASL, set"
                            + " security.protocol=SASL_SSL.")
                    : failed("The listener at " + at + " requires a client certificate (ssl.client.auth=required),"
                            + " and the client has none.", "Set ssl.keystore.location on the client.");
        }
        return !isHandshake ? null : failed("The TLS handshake failed: " + words, "Compare ssl.enabled.protocols and"
                + " ssl.cipher.suites of the client and the broker, and check the client's ssl.truststore.location.");
    }

    private static String names(X509Certificate certificate) {
        try {
            var names = Objects.requireNonNullElse(certificate.getSubjectAlternativeNames(), List.<List<?>>of())
                    .stream().map(each -> each.get(1)).filter(String.class::isInstance).map(String::valueOf).toList();
            if (!names.isEmpty()) return String.join(", ", names);
        } catch (CertificateParsingException _) {
            // The subject still says whose certificate it is.
        }
        return certificate.getSubjectX500Principal().toString();
    }

    private CheckResult sasl() {
        if (!protocol(settings).startsWith("SASL")) return null;
        String own = settings.getOrDefault("sasl.mechanism", "GSSAPI").strip();
        List<String> offered = listener.mechanisms();
        if (offered != null && !offered.contains(own)) {
            return failed("The listener at " + at + " does not offer the SASL mechanism " + own + ".",
                    "Set sasl.mechanism to " + String.join(" or ", offered) + " on the client, or add " + own
                    + " to the broker's sasl.enabled.mechanisms.");
        }
        if (!(failure instanceof Refused refused) || refused.code() != Errors.SASL_AUTHENTICATION_FAILED) return null;
        return failed("Authentication with " + own + " failed at " + at + ": " + refused.words(),
                "Check the credentials in the client's sasl.jaas.config." + (own.startsWith("SCRAM")
                        ? " The user must have a password for " + own + ": each SCRAM mechanism keeps its own." : ""));
    }

    private CheckResult failed(String text, String fix) {
        return CheckResult.failed(step, text, fix);
    }
}
