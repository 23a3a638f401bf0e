package moldau.client.net;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import moldau.base.Endpoint;

/// Expands a bootstrap host name to the canonical names of all its addresses
/// (`client.dns.lookup=resolve_canonical_bootstrap_servers_only`).
final class CanonicalNames {
    private CanonicalNames() {}

    /// Resolves the name with a blocking DNS lookup.
    ///
    /// @throws IllegalArgumentException if the name is unknown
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
