package moldau.analytics.collect;

import java.net.InetAddress;
import java.util.List;

/// The reverse proxies whose headers are believed. A proxy on this machine is always one of them.
public final class TrustedProxies {
    public static final String FORWARDED_FOR = "X-Forwarded-For";

    private final Networks networks;

    /// @param networks addresses, or networks such as `10.0.0.0/8`
    /// @throws IllegalArgumentException if one is neither
    public TrustedProxies(List<String> networks) {
        this.networks = new Networks(networks, "a trusted proxy");
    }

    boolean trusts(String address) {
        InetAddress parsed = Networks.literal(address);
        return parsed != null && parsed.isLoopbackAddress() || networks.contains(parsed);
    }

    /// Returns the address of the client. Each proxy appends its own peer to `X-Forwarded-For`, so the list is read
    /// from its end. Whatever stands before the first address that is not trusted may be invented.
    public String client(String peer, List<String> forwardedFor) {
        String client = peer;
        for (int i = forwardedFor.size() - 1; i >= 0 && trusts(client); i--) client = forwardedFor.get(i);
        return client;
    }
}
