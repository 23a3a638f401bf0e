package moldau.analytics.collect;

import java.math.BigInteger;
import java.net.InetAddress;
import java.util.List;

/// The reverse proxies whose headers are believed. A proxy on this machine is always one of them.
public final class TrustedProxies {
    public static final String FORWARDED_FOR = "X-Forwarded-For";

    private record Network(byte[] address, int prefixBits) {
        boolean contains(byte[] other) {
            return other.length == address.length && new BigInteger(1, address).xor(new BigInteger(1, other))
                    .bitLength() <= address.length * Byte.SIZE - prefixBits;
        }
    }

    private final List<Network> networks;

    /// @param networks addresses, or networks such as `10.0.0.0/8`
    /// @throws IllegalArgumentException if one is neither
    public TrustedProxies(List<String> networks) {
        this.networks = networks.stream().map(TrustedProxies::network).toList();
    }

    private static Network network(String text) {
        String[] parts = text.strip().split("/", 2);
        InetAddress address = literal(parts[0]);
        if (address != null && (parts.length == 1 || parts[1].matches("\\d{1,3}"))) {
            int bits = address.getAddress().length * Byte.SIZE;
            int prefixBits = parts.length == 1 ? bits : Integer.parseInt(parts[1]);
            if (prefixBits <= bits) return new Network(address.getAddress(), prefixBits);
        }
        throw new IllegalArgumentException("a trusted proxy is an IP address or a network such as 10.0.0.0/8, not '"
                + text + "'");
    }

    /// Parses an IP address, with or without a port, and never asks DNS.
    ///
    /// @return null if the text is no IP address
    static InetAddress literal(String text) {
        int colon = text.lastIndexOf(':');
        boolean hasPort = colon > 0 && (text.charAt(colon - 1) == ']' || text.indexOf(':') == colon);
        try {
            return InetAddress.ofLiteral(hasPort ? text.substring(0, colon) : text);
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    boolean trusts(String address) {
        InetAddress parsed = literal(address);
        return parsed != null && (parsed.isLoopbackAddress()
                || networks.stream().anyMatch(network -> network.contains(parsed.getAddress())));
    }

    /// Returns the address of the client. Each proxy appends its own peer to `X-Forwarded-For`, so the list is read
    /// from its end. Whatever stands before the first address that is not trusted may be invented.
    public String client(String peer, List<String> forwardedFor) {
        String client = peer;
        for (int i = forwardedFor.size() - 1; i >= 0 && trusts(client); i--) client = forwardedFor.get(i);
        return client;
    }
}
