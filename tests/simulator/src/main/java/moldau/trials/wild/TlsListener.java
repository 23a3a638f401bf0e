package moldau.trials.wild;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import moldau.base.Network;
import moldau.base.World;
import moldau.base.settings.SecuritySettings;
import moldau.base.settings.Settings;
import moldau.base.sim.Chance;
import moldau.base.tls.Authority;
import moldau.base.tls.TlsIdentity;
import moldau.base.tls.TlsNetwork;

/// The second listener that brokers have in some seeds. It speaks real TLS, whose signatures differ in length from run
/// to run, so it needs a network on which the size of a message takes no time.
final class TlsListener {
    static final String NAME = "SSL";
    private static final int PORT = 9094;
    private static final int ONE_IN = 6;

    private TlsListener() {}

    /// Made when a run first needs them, and shared by all runs.
    private static final class Certificates {
        static final Authority AUTHORITY = new Authority(wish("CN=Simulated CA", List.of()));
        static final Authority.Issued BROKERS = AUTHORITY.issue(wish("CN=broker", List.of("n1", "n2", "n3")));

        private static Authority.Spec wish(String subject, List<String> hosts) {
            return new Authority.Spec(subject, hosts, Instant.EPOCH, Instant.parse("2200-01-01T00:00:00Z"));
        }
    }

    static boolean isIn(long seed) {
        return new Chance(seed, "tls", 0).below(ONE_IN) == 0;
    }

    /// Adds it to the settings of a broker.
    static void into(Map<String, String> settings) {
        settings.merge("listeners", "," + NAME + "://n" + settings.get("node.id") + ':' + PORT, String::concat);
        settings.merge("listener.security.protocol.map", "," + NAME + ":SSL", String::concat);
        settings.put("ssl.keystore.type", "PEM");
        settings.put("ssl.keystore.key", Certificates.BROKERS.keyPem());
        settings.put("ssl.keystore.certificate.chain", Certificates.BROKERS.certificatePem());
    }

    /// The network of a client that trusts it.
    static Network connecting(World world) {
        Settings settings = Settings.parse(SecuritySettings.TABLE, Map.of(
                "ssl.truststore.type", "PEM", "ssl.truststore.certificates", Certificates.AUTHORITY.pem())).orThrow();
        TlsIdentity identity = TlsIdentity.read(settings, _ -> null, TlsIdentity.ClientCertificate.NONE);
        return new TlsNetwork(world.network(), world.clock(), world.work(), identity, (_, _) -> { });
    }
}
