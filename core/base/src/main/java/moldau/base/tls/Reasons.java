package moldau.base.tls;

import java.security.cert.CertPathBuilderException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;

/// Explains a failed TLS handshake to the operator. The exceptions of `SSLEngine` are nested and terse.
final class Reasons {
    private Reasons() {}

    static String of(Throwable failure) {
        Throwable last = failure;
        while (last.getCause() != null) last = last.getCause();
        String said = last.getMessage() == null ? last.getClass().getSimpleName() : last.getMessage();
        return switch (last) {
            case CertificateExpiredException _ -> "its certificate has expired (" + said + ")";
            case CertificateNotYetValidException _ -> "its certificate is not valid yet (" + said + ")";
            case CertPathBuilderException _ ->
                    "its certificate was not issued by a CA in the local truststore (" + said + ")";
            default -> said.endsWith("Empty client certificate chain")
                    ? "it presented no certificate from a CA in the local truststore" : alert(said);
        };
    }

    /// Explains a fatal TLS alert from the peer. Any other message is returned unchanged.
    private static String alert(String said) {
        int begin = said.indexOf("Received fatal alert: ");
        if (begin < 0) return said;
        String alert = said.substring(begin + "Received fatal alert: ".length());
        return switch (alert) {
            case "bad_certificate", "certificate_required", "certificate_unknown", "unknown_ca",
                "certificate_expired", "unsupported_certificate" ->
                    "it rejected the local certificate, or requires one (" + alert + ")";
            case "protocol_version" -> "it supports none of the enabled TLS versions (" + alert + ")";
            case "handshake_failure" -> "there is no cipher suite in common, or it requires a client certificate ("
                    + alert + ")";
            default -> "it refused the handshake (" + alert + ")";
        };
    }
}
