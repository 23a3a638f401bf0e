package moldau.cli.pod;

import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import moldau.base.tls.Authority;
import moldau.base.tls.Authority.Issued;
import moldau.base.tls.Authority.Spec;
import moldau.cli.local.ClientFiles;
import moldau.cli.local.NewUser;

/// Decides what the generated Secrets of a release hold. A credential that exists is kept, so every upgrade, rollback
/// and reinstallation can ask for all of them again.
///
/// @param name the beginning of the Secrets' names
record ReleaseSecrets(String name, Store store) {
    /// Every client would have to trust a new CA at once, so it is made to outlast the cluster.
    private static final Duration AUTHORITY_LIFE = Duration.ofDays(36_500);
    /// Only an upgrade renews the certificate, and a cluster must not stop because nobody has touched it.
    private static final Duration CERTIFICATE_LIFE = Duration.ofDays(3_650);
    private static final Duration RENEWAL_BEFORE_THE_END = CERTIFICATE_LIFE.dividedBy(2);
    private static final Duration CLOCK_DIFFERENCE = Duration.ofDays(1);

    private static final String CA_CERTIFICATE = "ca.crt";
    private static final String CA_KEY = "ca.key";

    /// Where the Secrets are.
    interface Store {
        /// Lets `change` edit the keys of a Secret, of which a missing one has none, and stores them if they differ.
        ///
        /// @return the keys afterwards
        Map<String, String> edit(String secret, Consumer<Map<String, String>> change);
    }

    /// The CA's key has a Secret of its own, which no pod mounts.
    ///
    /// @return the certificate of the CA
    String provideCertificate(List<String> hosts, Instant now) {
        return store.edit(name + "-certificate", keys -> {
            if (isFit(keys.get("tls.crt"), hosts, now)) return;
            Authority authority = authority(!keys.isEmpty(), now);
            Issued issued = authority.issue(spec("CN=" + name, hosts, now, CERTIFICATE_LIFE));
            keys.putAll(Map.of("tls.crt", issued.certificatePem(), "tls.key", issued.keyPem(),
                    CA_CERTIFICATE, authority.pem()));
        }).get(CA_CERTIFICATE);
    }

    private boolean isFit(String pem, List<String> hosts, Instant now) {
        if (pem == null) return false;
        var present = NodeCertificate.parse(pem, "tls.crt in the Secret " + name + "-certificate");
        return present.dnsNames().containsAll(hosts)
                && present.certificate().getNotAfter().toInstant().isAfter(now.plus(RENEWAL_BEFORE_THE_END));
    }

    /// @param isTrusted whether nodes and clients already have a CA, which a new one must not replace
    private Authority authority(boolean isTrusted, Instant now) {
        String secret = name + "-authority";
        Map<String, String> stored = store.edit(secret, keys -> {
            if (!keys.isEmpty() || isTrusted) return;
            var created = new Authority(spec("CN=Moldau CA", List.of(), now, AUTHORITY_LIFE));
            keys.putAll(Map.of(CA_CERTIFICATE, created.pem(), CA_KEY, created.keyPem()));
        });
        try {
            return Authority.read(stored.getOrDefault(CA_CERTIFICATE, ""), stored.getOrDefault(CA_KEY, ""));
        } catch (GeneralSecurityException e) {
            throw PodPreparation.invalid("the nodes need a new certificate, but the Secret " + secret + " has no CA in "
                    + CA_CERTIFICATE + " and " + CA_KEY + ": " + e.getMessage())
                    .hint("restore it, or for a new CA uninstall the release and delete the Secrets",
                            secret + " " + name + "-certificate");
        }
    }

    private static Spec spec(String subject, List<String> hosts, Instant now, Duration life) {
        return new Spec(subject, hosts, now.minus(CLOCK_DIFFERENCE), now.plus(life));
    }

    /// The file for clients follows the password, which the user may have chosen.
    ///
    /// @param authority the certificate of the CA; null if it is not generated, and so not known here
    void provideAdmin(String address, String authority) {
        store.edit(name + "-admin", keys -> {
            String password = keys.computeIfAbsent("password", _ -> NewUser.randomPassword()).lines().findFirst()
                    .filter(line -> !line.isBlank()).orElseThrow(() -> PodPreparation.invalid(
                            "the user admin has an empty password in the Secret " + name + "-admin"));
            if (authority == null) return;
            var file = new StringBuilder();
            new TreeMap<>(Map.of("bootstrap.servers", address, "security.protocol", "SASL_SSL",
                    "ssl.truststore.type", "PEM", "ssl.truststore.certificates", authority,
                    "sasl.mechanism", NewUser.MECHANISM, "sasl.jaas.config", ClientFiles.login("admin", password)))
                    .forEach((key, value) -> file.append(key).append('=').append(NewUser.escaped(value)).append('\n'));
            keys.put("client.properties", file.toString());
        });
    }

    /// The writers of tables have a token of their own, because the nodes' metrics name all topics.
    void provideMetricsTokens() {
        providePasswords(name + "-metrics", List.of("token", "writers-token"));
    }

    void provideWriters(List<String> writers) {
        providePasswords(name + "-writers", writers);
    }

    private void providePasswords(String secret, List<String> names) {
        store.edit(secret, keys -> names.forEach(each -> keys.computeIfAbsent(each, _ -> NewUser.randomPassword())));
    }
}
