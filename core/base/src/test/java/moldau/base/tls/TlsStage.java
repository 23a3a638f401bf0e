package moldau.base.tls;

import java.util.Map;
import java.util.function.BooleanSupplier;
import moldau.base.Clock;
import moldau.base.Disk;
import moldau.base.LogDir;
import moldau.base.Loops;
import moldau.base.Network;
import moldau.base.Random;
import moldau.base.Stage;
import moldau.base.Witness;
import moldau.base.Work;
import moldau.base.World;
import moldau.base.settings.SecuritySettings;
import moldau.base.settings.Settings;

/// Another stage whose network is encrypted, with one certificate for all.
public final class TlsStage implements Stage {
    private final Stage stage;
    private final World world;

    public TlsStage(Stage stage, String host) {
        this.stage = stage;
        this.world = new Encrypted(stage.world(), network(stage.world(), identity(host)));
    }

    static TlsIdentity identity(String host) {
        var authority = new Authority("CN=Test CA");
        Authority.Issued own = authority.issue(Authority.Spec.of("CN=node", host));
        Settings settings = Settings.parse(SecuritySettings.TABLE, Map.of(
                "ssl.keystore.type", "PEM",
                "ssl.keystore.key", own.keyPem(),
                "ssl.keystore.certificate.chain", own.certificatePem(),
                "ssl.truststore.type", "PEM",
                "ssl.truststore.certificates", authority.pem())).orThrow();
        return TlsIdentity.read(settings, _ -> null, TlsIdentity.ClientCertificate.REQUIRED);
    }

    static Network network(World world, TlsIdentity identity) {
        return new TlsNetwork(world.network(), world.clock(), world.work(), identity, (_, _) -> {});
    }

    private record Encrypted(World world, Network network) implements World {
        @Override
        public Clock clock() {
            return world.clock();
        }

        @Override
        public Loops loops() {
            return world.loops();
        }

        @Override
        public Disk disk(LogDir dir) {
            return world.disk(dir);
        }

        @Override
        public byte[] file(String path) {
            return world.file(path);
        }

        @Override
        public Random random() {
            return world.random();
        }

        @Override
        public Work work() {
            return world.work();
        }

        @Override
        public Witness witness() {
            return world.witness();
        }
    }

    @Override
    public World world() {
        return world;
    }

    @Override
    public LogDir emptyDir() {
        return stage.emptyDir();
    }

    @Override
    public void until(BooleanSupplier condition) {
        stage.until(condition);
    }

    @Override
    public void close() {
        stage.close();
    }
}
