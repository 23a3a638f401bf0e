package moldau.client.net;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import moldau.base.Endpoint;

/// One name that stands for many brokers, as the names that their addresses have
/// (`client.dns.lookup=resolve_canonical_bootstrap_servers_only`).
final class CanonicalNames {
    private CanonicalNames() {}

    /// Blocks for the name service.
    ///
    /// @throws IllegalArgumentException if it does not know the name
    static List<Endpoint> of(Endpoint alias) {
        try {
            var found = new ArrayList<Endpoint>();
            for (InetAddress each : InetAddress.getAllByName(alias.host())) {
                var name = new Endpoint(each.getCanonicalHostName(), alias.port());
                if (!found.contains(name)) found.add(name);
            }
            return found;
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException("bootstrap.servers: the name " + alias.host() + " cannot be resolved");
        }
    }
}
