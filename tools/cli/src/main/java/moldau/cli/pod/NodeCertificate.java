package moldau.cli.pod;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import moldau.base.Utf8Text;
import moldau.base.failure.InputLimit;
import moldau.base.os.WholeFile;
import moldau.base.tls.Authority;

/// The certificate that all pods show to clients and to each other. A wrong one would only appear as handshakes that
/// fail between the nodes, so it is checked before the node starts.
record NodeCertificate(X509Certificate certificate) {
    private static final int DNS_NAME = 2;
    private static final List<String> SERVER_AND_CLIENT = List.of("1.3.6.1.5.5.7.3.1", "1.3.6.1.5.5.7.3.2");

    static NodeCertificate read(Path file) {
        try {
            return parse(Utf8Text.of(WholeFile.read(file, InputLimit.KEY_FILE)), file.toString());
        } catch (IOException e) {
            throw PodPreparation.invalid(file + " cannot be read: " + e.getMessage());
        }
    }

    /// @param where the source of the text, for an error message
    static NodeCertificate parse(String pem, String where) {
        try {
            return new NodeCertificate(Authority.certificate(pem));
        } catch (GeneralSecurityException e) {
            throw PodPreparation.invalid(where + " is not a certificate in PEM format: " + e.getMessage());
        }
    }

    List<String> dnsNames() {
        try {
            Collection<List<?>> all = certificate.getSubjectAlternativeNames();
            return all == null ? List.of() : all.stream().filter(each -> each.get(0).equals(DNS_NAME))
                    .map(each -> each.get(1).toString().toLowerCase(Locale.ROOT)).toList();
        } catch (CertificateParsingException e) {
            throw PodPreparation.invalid("the names of the TLS certificate cannot be read: " + e.getMessage());
        }
    }

    /// Returns the principal under which nodes know each other.
    String principal() {
        String subject = certificate.getSubjectX500Principal().getName();
        if (subject.isEmpty() || subject.contains(";")) {
            throw PodPreparation.invalid("the TLS certificate needs a subject without a semicolon, such as a common"
                    + " name, by which nodes recognize each other");
        }
        return "User:" + subject;
    }

    /// @throws moldau.base.failure.Failure if nodes or clients would reject the certificate at one of these hosts
    void expectToServe(List<String> hosts) {
        try {
            List<String> usages = certificate.getExtendedKeyUsage();
            if (usages != null && !usages.containsAll(SERVER_AND_CLIENT)) {
                throw PodPreparation.invalid("the TLS certificate must allow both server and client authentication,"
                        + " because nodes also connect to each other with it");
            }
            List<String> names = dnsNames();
            for (String host : hosts) {
                String wildcard = "*" + host.substring(Math.max(0, host.indexOf('.')));
                if (names.contains(host) || names.contains(wildcard)) continue;
                throw PodPreparation.invalid("the TLS certificate is not valid for " + host + ": its DNS names are "
                        + names).hint("add the name", wildcard);
            }
        } catch (CertificateParsingException e) {
            throw PodPreparation.invalid("the TLS certificate cannot be read: " + e.getMessage());
        }
    }
}
