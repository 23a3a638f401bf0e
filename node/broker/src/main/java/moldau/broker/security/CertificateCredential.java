package moldau.broker.security;

import java.security.cert.X509Certificate;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import moldau.base.Clock;
import moldau.broker.connection.Credential;

/// A client's certificate, which TLS checks only in the handshake that begins a session.
///
/// @param mayBeOfNode whether nodes connect to the listener at which it was shown
record CertificateCredential(Clock clock, long endMs, boolean mayBeOfNode) implements Credential {
    static Credential of(SSLSession session, Clock clock, boolean mayBeOfNode) {
        try {
            var certificate = (X509Certificate) session.getPeerCertificates()[0];
            long endMs = certificate.getNotAfter().getTime();
            // A certificate that is itself in the truststore is accepted whatever its dates.
            boolean isTrustedItself = endMs < session.getCreationTime()
                    || certificate.getIssuerX500Principal().equals(certificate.getSubjectX500Principal());
            if (isTrustedItself) return LASTING;
            // Only a resumed session gets in with a certificate that has expired.
            return endMs < clock.wallMs() ? () -> Standing.GONE
                    : new CertificateCredential(clock, endMs, mayBeOfNode);
        } catch (SSLPeerUnverifiedException _) {
            return LASTING;
        }
    }

    @Override
    public Standing standing() {
        return clock.wallMs() <= endMs ? Standing.VALID : Standing.REPLACED;
    }
}
