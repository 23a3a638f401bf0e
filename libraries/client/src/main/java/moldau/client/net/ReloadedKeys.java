package moldau.client.net;

import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import javax.net.ssl.SSLEngine;
import moldau.base.Endpoint;
import moldau.base.World;
import moldau.base.fault.DiskFault;
import moldau.base.settings.Settings;
import moldau.base.tls.TlsEngines;
import moldau.base.tls.TlsIdentity;
import org.slf4j.LoggerFactory;

/// The keys and trusted certificates of a client in a node's process. The node's files are replaced while it runs, and
/// nobody could restart such a client, so each new connection uses the files as they are then.
final class ReloadedKeys implements TlsEngines {
    private final World world;
    private final Settings settings;
    private TlsIdentity identity;
    /// The content of each file that the identity was made from.
    private Map<String, byte[]> files;

    /// @throws IllegalArgumentException if the keys cannot be used
    ReloadedKeys(World world, Settings settings) {
        this.world = world;
        this.settings = settings;
        read(noting -> TlsIdentity.read(settings, noting, TlsIdentity.ClientCertificate.NONE));
    }

    private void read(Function<Function<String, byte[]>, TlsIdentity> reader) {
        var seen = new HashMap<String, byte[]>();
        identity = reader.apply(file -> seen.computeIfAbsent(file, world::file));
        files = seen;
    }

    @Override
    public synchronized SSLEngine connecting(Endpoint to) {
        try {
            if (files.entrySet().stream().anyMatch(it -> !Arrays.equals(it.getValue(), world.file(it.getKey())))) {
                read(noting -> identity.renewed(settings, noting, Instant.ofEpochMilli(world.clock().wallMs())));
            }
        } catch (IllegalArgumentException | DiskFault e) {
            // The listener reads the same files, and logs the error once.
            LoggerFactory.getLogger(ReloadedKeys.class).debug("The previous TLS keys stay in use: {}", e.getMessage());
        }
        return identity.connecting(to);
    }

    @Override
    public SSLEngine accepting(Endpoint peer) {
        throw new AssertionError("a client does not listen");
    }
}
